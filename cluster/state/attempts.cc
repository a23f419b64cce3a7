#include "cluster/state/attempts.h"

#include <algorithm>

#include "cluster/state/placement_rule.h"

namespace failsim {
namespace {

using Attempt = pb::Vm::Attempt;

constexpr Duration kAttemptExpiry = kHour;
constexpr Duration kFirstBackoff = kSecond;
constexpr std::uint32_t kMovesPerNode = 3;

bool is_about(const Attempt& attempt, const pb::Node& node) {
  return attempt.node() == node.id() && attempt.incarnation() == node.incarnation();
}

NextAttempt allowed_after(const Attempt& attempt, const pb::Vm& group, pb::Trigger trigger,
                          const pb::Node& node) {
  const Duration expiry = attempt.at_ns() + kAttemptExpiry;
  if (attempt.outcome() == Attempt::MOVE_CANCELED) {
    // A unit that has moved on to another node is a new reason to follow it.
    const bool is_same_move = attempt.trigger() == trigger &&
                              (trigger != pb::TRIGGER_SAME_NODE || attempt.node() == node.id());
    return {is_same_move ? kNever : 0, false, attempt.error()};
  }
  if (!is_about(attempt, node) || node.id() == group.owner()) return {};
  if (attempt.outcome() == Attempt::GROUP_FAILED) {
    const bool is_tried = trigger == pb::TRIGGER_FAILURE && attempt.count() > 0;
    return {is_tried || planner::kVoluntary.has(trigger) ? expiry : 0, false, attempt.error()};
  }
  if (attempt.count() >= kMovesPerNode)
    return {is_of_same_drain(attempt, trigger, node) ? kNever : expiry, false, attempt.error()};
  return {attempt.at_ns() + (kFirstBackoff << (attempt.count() - 1)), true, attempt.error()};
}

}  // namespace

NextAttempt next_attempt(const pb::Vm& group, pb::Trigger trigger, const pb::Node& node) {
  NextAttempt latest;
  for (const Attempt& attempt : group.attempts()) {
    NextAttempt next = allowed_after(attempt, group, trigger, node);
    if (next.at > latest.at) latest = std::move(next);
  }
  return latest;
}

bool is_recent(const Attempt& attempt, const pb::Node& node, Duration now) {
  return is_about(attempt, node) && now < attempt.at_ns() + kAttemptExpiry;
}

bool is_of_same_drain(const Attempt& attempt, pb::Trigger trigger, const pb::Node& node) {
  return trigger == pb::TRIGGER_DRAIN && attempt.trigger() == trigger &&
         attempt.outcome() == Attempt::MOVE_FAILED && is_about(attempt, node);
}

Duration last_failure_on(const pb::Vm& group, const pb::Node& node, Duration now) {
  Duration last = 0;
  for (const Attempt& attempt : group.attempts()) {
    const bool counts =
        is_recent(attempt, node, now) && attempt.outcome() != Attempt::MOVE_CANCELED;
    if (counts) last = std::max<Duration>(last, attempt.at_ns());
  }
  return last;
}

bool begin_retry_round(pb::Vm& group) {
  bool has_changed = false;
  for (Attempt& attempt : *group.mutable_attempts()) {
    if (attempt.outcome() != Attempt::GROUP_FAILED || attempt.count() == 0) continue;
    attempt.clear_count();
    has_changed = true;
  }
  return has_changed;
}

bool forget_failed_moves(pb::Vm& group) {
  auto& attempts = *group.mutable_attempts();
  const auto moves = std::remove_if(attempts.begin(), attempts.end(), [](const Attempt& attempt) {
    return attempt.outcome() != Attempt::GROUP_FAILED;
  });
  const bool has_changed = moves != attempts.end();
  attempts.erase(moves, attempts.end());
  return has_changed;
}

}  // namespace failsim
