#include "cluster/apply/attempts.h"

#include <algorithm>

#include "cluster/apply/homes.h"
#include "cluster/state/attempts.h"
#include "cluster/state/homes.h"

namespace failsim {
namespace {

void note_attempt(const Change& change, pb::Vm& group, NodeId id, pb::Vm::Attempt::Outcome outcome,
                  const std::string& error) {
  const pb::Node* node = change.state().node(id);
  if (node == nullptr || change.makes(Mistake::kForgetAttempts)) return;
  const Duration now = change.state().policy_time();
  auto& attempts = *group.mutable_attempts();
  const auto found = std::ranges::find_if(attempts, [&](const pb::Vm::Attempt& one) {
    return one.node() == id && one.outcome() == outcome;
  });
  pb::Vm::Attempt& attempt = found == attempts.end() ? *attempts.Add() : *found;
  const bool continues =
      is_recent(attempt, *node, now) || is_of_same_drain(attempt, group.moved_by(), *node);
  attempt.set_count(continues ? attempt.count() + 1 : 1);
  attempt.set_node(id);
  attempt.set_incarnation(node->incarnation());
  attempt.set_outcome(outcome);
  attempt.set_trigger(group.moved_by());
  attempt.set_at_ns(now);
  attempt.set_error(error);
}

}  // namespace

void note_failed_move(const Change& change, pb::Vm& group, NodeId target, const std::string& error,
                      bool is_canceled) {
  if (!is_moved_by_cluster(group)) return;
  note_stay(group);
  if (is_canceled && group.moved_by() == pb::TRIGGER_FAILBACK) return cancel_failback(group);
  note_attempt(change, group, target,
               is_canceled ? pb::Vm::Attempt::MOVE_CANCELED : pb::Vm::Attempt::MOVE_FAILED, error);
  // The group still has to leave, and the failover that was counted has not taken place.
  if (group.moved_by() == pb::TRIGGER_FAILURE && !group.gives_up()) {
    group.set_gives_up(true);
    if (!group.failovers_ns().empty()) group.mutable_failovers_ns()->RemoveLast();
  }
}

void note_failure_on_owner(const Change& change, pb::Vm& group) {
  note_attempt(change, group, group.owner(), pb::Vm::Attempt::GROUP_FAILED,
               "The group has failed on every node that may own it.");
}

}  // namespace failsim
