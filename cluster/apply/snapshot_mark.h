// Lets a cluster that starts from a snapshot continue in the saved state.
//
// A cold start places every group again, so it changes owners and states. `failsim snapshot save`
// therefore marks the nodes that are Up, copies the databases, and removes the marks. In the copy,
// the next process of a marked node takes over the rows of its predecessor as they are. That is
// safe, because the join proves that the predecessor's guests are dead. A mark expires after a
// minute of cluster time, so an interrupted save has no lasting effect.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_mark_snapshot(Change& change, const pb::Request::MarkSnapshot& request);
bool has_snapshot_mark(const ClusterState& state, NodeId node);
// Gives the groups and volumes of the process `former` to the node's current process.
void take_over_in_place(Change& change, NodeId node, Incarnation former);

}  // namespace failsim
