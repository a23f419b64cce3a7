// When VM load balancing runs (AutoBalancerMode), and which nodes it relieves (AutoBalancerLevel).
//
// A round of balancing begins when a node joins, and at every full half hour of policy time. The
// round is a flag in the cluster's row, so a new leader continues it. The planner ends it.
#pragma once

#include <cstdint>

#include "cluster/state/cluster_state.h"

namespace failsim {

class Change;

std::uint64_t load_percent(const pb::Node& node, std::uint64_t used_bytes);
bool is_overloaded(const ClusterState& state, const pb::Node& node, std::uint64_t used_bytes);

Duration next_balancing_at(Duration now);
// Returns true if a round is under way, or has become due since the last log entry.
bool is_balancing(const ClusterState& state, Duration now);

// Called at the end of every entry. `before` is the policy time of the previous entry.
void begin_balancing_if_due(Change& change, Duration before);
void apply_end_balancing(Change& change);

}  // namespace failsim
