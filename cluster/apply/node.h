// Handles nodes that join and fail, and the failover of their groups.
#pragma once

#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

// Counts a failover towards FailoverThreshold.
void note_failover(pb::Vm& group, Duration now);

// Marks the node Down at an administrator's request, which does not count as a failure. The row is
// not stored.
void take_down(Change& change, pb::Node& node, const Why& reason);
void apply_node_joined(Change& change, const pb::Command::NodeJoined& command);
void apply_node_down(Change& change, const pb::Command::NodeDown& command);
void apply_node_up(Change& change, const pb::Command::NodeUp& command);
void apply_failover(Change& change, const pb::Command::Failover& command);
void apply_out_of_room(Change& change, const pb::Command::OutOfRoom& command);
void apply_node_joining(Change& change, const pb::Command::NodeJoining& command);
void apply_isolation_over(Change& change, const pb::Command::IsolationOver& command);
void apply_clear_quarantine(Change& change, const pb::Request::ClearQuarantine& request);

}  // namespace failsim
