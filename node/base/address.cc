#include "node/base/address.h"

#include <array>
#include <charconv>

#include <arpa/inet.h>

namespace failsim::node {
namespace {

bool is_address(const std::string& text, int family) {
  std::array<unsigned char, 16> bytes;
  return ::inet_pton(family, text.c_str(), bytes.data()) == 1;
}

}  // namespace

std::string Endpoint::text() const {
  const bool is_v6 = address.find(':') != std::string::npos;
  return (is_v6 ? "[" + address + "]" : address) + ":" + std::to_string(port);
}

std::optional<Endpoint> parse_endpoint(const std::string& text, std::uint16_t usual_port) {
  Endpoint endpoint{text, usual_port};
  const std::size_t colon = text.rfind(':');
  const bool is_bracketed = text.starts_with('[');
  // The colons of a bare address of IPv6 are its own.
  if (colon != std::string::npos && (is_bracketed || text.find(':') == colon)) {
    if (text.back() != ']') {
      const std::string port = text.substr(colon + 1);
      endpoint.address = text.substr(0, colon);
      const char* const end = port.data() + port.size();
      const auto [rest, error] = std::from_chars(port.data(), end, endpoint.port);
      if (error != std::errc() || rest != end) return std::nullopt;
    }
    if (is_bracketed) {
      if (!endpoint.address.ends_with(']')) return std::nullopt;
      endpoint.address = endpoint.address.substr(1, endpoint.address.size() - 2);
    }
  }
  const bool is_known = is_address(endpoint.address, AF_INET6) ||
                        (!is_bracketed && is_address(endpoint.address, AF_INET));
  if (!is_known || endpoint.port == 0) return std::nullopt;
  return endpoint;
}

}  // namespace failsim::node
