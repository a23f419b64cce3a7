// Keeps the list of the nodes that a group returns to (state/homes.h).
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

// The group's owner has just changed from `from`. The row is not stored.
void note_arrival(const Change& change, pb::Vm& group, NodeId from);
void cancel_failback(pb::Vm& group);
// The group's move has not taken place, so it need not return to its owner.
void note_stay(pb::Vm& group);
// Decides which of the groups that were drained from `node`, or are still leaving it, return to it.
void note_resume(Change& change, NodeId node, pb::Failback failback);
// A node that was drained for its shutdown has rejoined. Its groups fail back as after a crash.
void note_restart_of_drained(Change& change, NodeId node);

}  // namespace failsim
