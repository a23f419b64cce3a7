// How a browser gets in without the cluster's token: a ticket is changed for a key, once.
//
// Both are good at one process only. So a stranger who listens at the address of a dead node learns
// nothing of use from a page that asks there.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/ids.h"
#include "cluster/time.h"
#include "node/guard/secret.h"

namespace failsim::node {

inline constexpr Duration kTicketLife = 600 * kSecond;

// What opens the page of the interface at this address and port.
std::string link_to(const std::string& address, std::uint16_t port, const std::string& ticket);

class Tickets {
 public:
  Tickets(const Secret& secret, NodeId self, Incarnation incarnation);

  // For any process of the cluster; `now` is by a clock that all of them have.
  std::string issue(NodeId node, Incarnation incarnation, Time now) const;
  // A key; nothing if the ticket is false, old, used, or for another process.
  std::optional<std::string> redeem(const std::string& ticket, Time now);
  // Whether it is "Bearer KEY".
  bool admits(std::string_view authorization) const;

 private:
  const Secret secret_;
  const Secret own_seal_;
  std::map<std::string, Time> used_;  // with the time of their issue, until they are too old
  std::deque<std::string> keys_;      // oldest first
};

}  // namespace failsim::node
