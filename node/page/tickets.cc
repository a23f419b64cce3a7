#include "node/page/tickets.h"

#include <algorithm>
#include <random>

#include <boost/algorithm/hex.hpp>

#include "node/guard/proof.h"
#include "node/http/checks.h"

namespace failsim::node {
namespace {

constexpr std::size_t kKeysKept = 256;

std::string drawn_bytes(std::size_t count) {
  std::random_device device;
  std::string bytes(count, 0);
  for (char& byte : bytes) byte = static_cast<char>(device());
  return bytes;
}

// What seals the tickets to one process, and nothing else.
Secret seal_for(const Secret& secret, NodeId node, Incarnation incarnation) {
  return {secret.key + "ticket " + std::to_string(node) + " " + std::to_string(incarnation)};
}

}  // namespace

// A browser sends nothing of what follows the "#".
std::string link_to(const std::string& address, std::uint16_t port, const std::string& ticket) {
  return "http://" + address + ":" + std::to_string(port) + "/#ticket=" + ticket;
}

Tickets::Tickets(const Secret& secret, NodeId self, Incarnation incarnation)
    : secret_(secret), own_seal_(seal_for(secret, self, incarnation)) {}

std::string Tickets::issue(NodeId node, Incarnation incarnation, Time now) const {
  return boost::algorithm::hex_lower(
      sealed(seal_for(secret_, node, incarnation), drawn_bytes(4), now));
}

std::optional<std::string> Tickets::redeem(const std::string& ticket, Time now) {
  const bool is_hex =
      ticket.size() % 2 == 0 && ticket.find_first_not_of("0123456789abcdef") == std::string::npos;
  if (!is_hex) return std::nullopt;
  const std::string bytes = boost::algorithm::unhex(ticket);
  const auto opened = unsealed(own_seal_, bytes);
  if (!opened || now - opened->sent > kTicketLife) return std::nullopt;
  std::erase_if(used_, [now](const auto& used) { return now - used.second > kTicketLife; });
  if (!used_.emplace(ticket, opened->sent).second) return std::nullopt;
  if (keys_.size() == kKeysKept) keys_.pop_front();
  return keys_.emplace_back(boost::algorithm::hex_lower(drawn_bytes(32)));
}

bool Tickets::admits(std::string_view authorization) const {
  return std::any_of(keys_.begin(), keys_.end(),
                     [&](const std::string& key) { return is_bearer_of(key, authorization); });
}

}  // namespace failsim::node
