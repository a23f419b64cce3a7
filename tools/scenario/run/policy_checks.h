// Decides from a cluster's settings whether a group may rightly stay offline, and whether the
// cluster may rightly keep moving groups.
//
// The recovery check (recovery.h) uses these functions to judge the planner. They repeat the rules
// in their own words and never call the planner, so that a bug in the planner cannot excuse itself.
#pragma once

#include "cluster/state/cluster_state.h"

namespace failsim::scenario {

// Returns true if some node could run the group at the policy time `now`, and nothing that the
// group has to wait for is missing.
bool may_run_somewhere(const ClusterState& state, const pb::Vm& group, Duration now);

// Returns true if a resource is set up to come online and fail again, or is retried within minutes.
bool keeps_failing(const ClusterState& state);

}  // namespace failsim::scenario
