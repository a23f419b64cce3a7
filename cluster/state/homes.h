// Where a group returns to: the nodes that drains took it away from, and its preferred owners.
//
// Each drain adds a home to the group's list. A home becomes due when its node is resumed with
// failback. When the group arrives at a home, that home and all later ones are dropped. After a
// rolling patch, the group therefore ends up where it began.
#pragma once

#include <cstdint>
#include <vector>

#include "cluster/ids.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class Change;

// Returns true if one of the group's homes has been resumed with failback.
bool wants_to_return(const pb::Vm& group);
// Returns those homes, the oldest first, unless they have to wait for the failback window.
std::vector<NodeId> homes_to_return_to(const ClusterState& state, const pb::Vm& group,
                                       std::int64_t wall_time);

// Returns true if the planner, not an operator, began the group's latest move, and that move leaves
// a living owner.
bool is_moved_by_cluster(const pb::Vm& group);

// The group's owner has just changed from `from`. The row is not stored.
void note_arrival(const Change& change, pb::Vm& group, NodeId from);
void cancel_failback(pb::Vm& group);
// Decides which of the groups that were drained from `node` return to it.
void note_resume(Change& change, NodeId node, pb::Failback failback);
// A node that was drained for its shutdown has rejoined. Its groups fail back as after a crash.
void note_restart_of_drained(Change& change, NodeId node);

// Ends any failback, as apply versions before 8 do after every move and every failed move.
void stay(pb::Vm& group);

}  // namespace failsim
