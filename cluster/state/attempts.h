// The retry policy: the record of a group's failed attempts, and what follows from it.
//
// Apply writes the record, and the planner reads it. The record is part of the group's row, so a
// new leader knows which nodes have been tried. An entry expires after an hour, or when its node
// restarts.
//
//   * After a failed move, other nodes are tried first. A move to the same node is repeated after
//     1 s and then after 2 s. The third failure rules the node out.
//   * A move that an operator has canceled is not started again by the same trigger.
//   * A group that has exhausted its restarts on a node tries every other node once. It does not
//     return to such a node voluntarily.
#pragma once

#include <string>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

struct NextAttempt {
  Duration at = 0;              // policy time
  bool is_backing_off = false;  // The delay is short enough for a drain to wait for it.
  std::string error;            // why the last attempt failed
};
// Returns when `trigger` may next take the group to `node`.
NextAttempt next_attempt(const pb::Vm& group, pb::Trigger trigger, const pb::Node& node);
// Returns true if the attempt was made on the current process of `node`, and has not expired.
bool is_recent(const pb::Vm::Attempt& attempt, const pb::Node& node, Duration now);
// A drain's failed moves do not expire for that drain, which could otherwise go on for ever. Each
// drain begins with forget_failed_moves().
bool is_of_same_drain(const pb::Vm::Attempt& attempt, pb::Trigger trigger, const pb::Node& node);
// Returns the time of the last failed attempt on `node` that has not expired, or 0.
Duration last_failure_on(const pb::Vm& group, const pb::Node& node, Duration now);

// Lets the group try every node again after its next failure. Returns true if anything changed.
bool begin_retry_round(pb::Vm& group);
// Returns true if anything changed.
bool forget_failed_moves(pb::Vm& group);

}  // namespace failsim
