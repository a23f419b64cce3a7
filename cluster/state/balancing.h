// When VM load balancing runs (AutoBalancerMode), and which nodes it relieves (AutoBalancerLevel).
//
// A round of balancing begins when a node joins, and at every full half hour of policy time. The
// round is a flag in the cluster's row, so a new leader continues it. The planner ends it.
#pragma once

#include <cstdint>

#include "cluster/state/cluster_state.h"

namespace failsim {

enum class BalancerMode : std::uint8_t { kNever = 0, kAtJoin = 1, kAlways = 2 };
BalancerMode balancer_mode(const ClusterState& state);

std::uint64_t load_percent(const pb::Node& node, std::uint64_t used_bytes);
bool is_overloaded(const ClusterState& state, const pb::Node& node, std::uint64_t used_bytes);

Duration next_balancing_at(Duration now);
// Returns true if a round is under way, or has become due since the last log entry.
bool is_balancing(const ClusterState& state, Duration now);

}  // namespace failsim
