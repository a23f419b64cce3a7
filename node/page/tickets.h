// Logs a browser in without giving it the cluster's token: the browser exchanges a one-time ticket
// for a session key.
//
// Tickets and keys are valid for one node process only. An attacker who takes over the address of a
// dead node therefore learns nothing useful from a dashboard that still connects there.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "node/guard/secret.h"

namespace failsim::node {

inline constexpr Duration kTicketLife = 600 * kSecond;

// Returns the URL that opens the dashboard at this address and port.
std::string link_to(const std::string& address, std::uint16_t port, const std::string& ticket);

class Tickets {
 public:
  Tickets(const Secret& secret, NodeId self, Incarnation incarnation);

  // Issues a ticket for any node process of the cluster. `now` is from a clock that all of them
  // share.
  std::string issue(NodeId node, Incarnation incarnation, Time now) const;
  // Returns a session key, or nothing if the ticket is forged, expired, used, or for another
  // process.
  std::optional<std::string> redeem(const std::string& ticket, Time now);
  // Returns true if `authorization` is "Bearer KEY" with a valid session key.
  bool admits(std::string_view authorization) const;

 private:
  const Secret secret_;
  const Secret own_seal_;
  std::map<std::string, Time> used_;  // with the time of their issue, until they are too old
  std::deque<std::string> keys_;      // oldest first
};

}  // namespace failsim::node
