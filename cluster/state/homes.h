// Where a group returns to: the nodes that drains took it away from, and its preferred owners.
//
// Each drain adds a home to the group's list. A home becomes due when its node is resumed with
// failback. When the group arrives at a home, that home and all later ones are dropped. After a
// rolling patch, the group therefore ends up where it began.
#pragma once

#include <cstdint>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

using Homes = std::vector<pb::Vm::Home>;

// Returns the group's homes, the oldest first.
Homes homes_of(const pb::Vm& group);
// Returns true if one of the group's homes has been resumed with failback.
bool wants_to_return(const pb::Vm& group);
// Returns those homes, the oldest first, unless they have to wait for the failback window.
std::vector<NodeId> homes_to_return_to(const ClusterState& state, const pb::Vm& group,
                                       std::int64_t wall_time);

// Returns true if the planner, not an operator, began the group's latest move, and that move leaves
// a living owner.
bool is_moved_by_cluster(const pb::Vm& group);

}  // namespace failsim
