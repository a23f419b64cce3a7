// What the programs of all members know, so that a cluster can go from one release to the next node
// by node.
//
// A program knows the levels up to its own, which is the number of its store format. It proposes
// nothing beyond the level of the cluster, and applies each entry as a program of that level does.
// The leader raises the level when it has heard every member speak of a higher one. By then each
// store has the newer format, so no older program comes back with it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "cluster/error.h"
#include "cluster/property/property_table.h"
#include "cluster/state/apply.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

inline constexpr std::uint32_t kProgramLevel = static_cast<std::uint32_t>(kRules) + 1;
// Of clusters and programs that name none. Still older programs are not heard at all.
inline constexpr std::uint32_t kUnnamedLevel = 5;

inline std::uint32_t functional_level(const ClusterState& state) {
  return std::max(kUnnamedLevel, state.cluster().functional_level());
}

inline Rules rules_in_force(const ClusterState& state) {
  return static_cast<Rules>(functional_level(state) - 1);
}

// To be asked before the write is sent on: an older program would refuse what a newer one stores.
inline std::optional<Error> level_too_low(const ClusterState& state, const PropertySpec& property) {
  if (property.level <= functional_level(state)) return std::nullopt;
  return Error{Code::kInvalidState,
               std::string(property.name) + " needs ClusterFunctionalLevel " +
                   std::to_string(property.level) +
                   ", and not every member has run a program that knows it.",
               "Start or evict those that are Down, then: failsim upgrade"};
}

}  // namespace failsim
