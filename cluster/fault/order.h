// A fault as it is ordered: kind, place, parameters, lease. Written in one line,
//
//   link-delay node-1->node-2 min=20ms max=80ms for=60s
//
// the same on the command line, in the node's interface, in scenarios and in reports.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "cluster/fault/kind.h"
#include "cluster/fault/selector.h"
#include "cluster/fault/term.h"

namespace failsim::fault {

inline constexpr Duration kDefaultLease = 60 * kSecond;
inline constexpr Duration kMaximumLease = 24 * kHour;

struct Order {
  const Kind* kind = nullptr;        // of kinds(); never null in a valid order
  Selector on;
  std::vector<std::int64_t> values;  // one for each parameter of the kind, fallbacks filled in
  std::vector<Term> terms;           // of a failpoint
  Duration lease = kDefaultLease;
  bool survivable = false;  // weakened to what the quorum can take; for faults of nodes only

  std::int64_t value(std::string_view parameter) const;  // asserts that the kind has it
  std::int64_t value_or(std::string_view parameter, std::int64_t otherwise) const;
  // The only class of traffic that is hit; nothing if all of them are.
  std::optional<Traffic> only_traffic() const;
  // The only network that is cut; 0 if all are.
  NetworkId only_network() const { return static_cast<NetworkId>(value_or("network", 0)); }
  bool operator==(const Order&) const = default;
};

// Checks everything that can be known without a cluster: the kind, the form of the selector and
// whether it fits the kind's place, every parameter and its range. kInvalidParameter with one
// sentence that names what is wrong and the nearest valid word. `arguments` are "name=value"; "for"
// and "survivable" are understood beside the kind's own parameters. The result refers to nodes and
// sites by their canonical names.
Result<Order> parse_order(std::string_view kind, std::string_view on,
                          const std::vector<std::string>& arguments,
                          const ClusterNames& names = {});
// The whole line.
Result<Order> parse_order(std::string_view line, const ClusterNames& names = {});
// The processes that apply a fault know nodes only by number. These two functions convert a line
// from users for them, and back. A line that is not a valid fault is returned unchanged.
std::string with_default_names(const std::string& line, const ClusterNames& names);
std::string with_own_names(const std::string& line, const ClusterNames& names);
// What only a cluster can tell: it has no such network.
std::optional<Error> network_refused(const Order& order, const Layout& layout);
// The line that parses back to the same order; parameters at their fallback are left out.
std::string to_text(const Order& order);

}  // namespace failsim::fault
