#include "cluster/leader/scheduler.h"

#include <algorithm>
#include <utility>

#include "cluster/leader/plan_commands.h"
#include "cluster/migration/migration_state.h"

namespace failsim {
namespace {

// On average, one log entry causes at most this many parked groups to be planned again.
constexpr std::size_t kReviewsPerChange = 32;

// If another node is going Down or its lease is about to end, the groups of both nodes are placed
// in one plan, so that their priorities count. Returns when that plan can be made.
Time common_plan_at(const Decision& decision, LeaseKind kind) {
  const LeaderView& view = decision.view();
  for (const auto& [id, node] : view.state.nodes()) {
    if (node->state() == pb::NODE_UP && decision.is_on_its_way("node/" + node->name()))
      return kNever;
    const Time end = view.leases.ends(id, kind);
    const bool ends_soon = view.now < end && end <= view.now + view.state.heartbeat_interval();
    if (node->state() == pb::NODE_DOWN && !node->fenced() && ends_soon) return end;
  }
  return 0;
}

// A living target may hold the image of a dead source, and then the migration can complete. A new
// leader waits for the target's report, but no longer than the failure detection time.
bool may_still_complete(const ClusterState& state, const MigrationConductor& migrations,
                        const pb::Task& task) {
  const pb::MigrationJob& job = task.job();
  return job.phase() == static_cast<std::uint32_t>(MigrationState::kMove) &&
         lives(state, job.target(), job.target_incarnation()) && !migrations.has_heard_target(task);
}

}  // namespace

void Scheduler::elected(const ClusterState& state) {
  *this = Scheduler(includes_balancer_);
  agenda_ = planner::Agenda(state);
}

Scheduler Scheduler::successor(const ClusterState& state) const {
  Scheduler next(includes_balancer_);
  next.elected(state);
  next.failed_guests_ = failed_guests_;
  next.led_since_ = led_since_;
  return next;
}

void Scheduler::applied(const ClusterState& state, const Applied& applied) {
  is_stale_ = true;
  ++changes_;
  if (applied.nodes) agenda_.update_nodes(state);
  for (const std::string& group : applied.vms) {
    failed_guests_.erase(group);  // The report was about the previous row.
    reconsider(state, group);
  }
  for (const std::string& group : applied.replanned) reconsider(state, group);
  if (applied.nodes || changes_ * kReviewsPerChange >= parked_.size()) is_review_due_ = true;
}

void Scheduler::reconsider(const ClusterState& state, const std::string& group) {
  parked_.erase(group);
  agenda_.update(state, group);
  is_stale_ = true;
}

void Scheduler::guest_failed(const std::string& vm, planner::GuestFailure failure) {
  if (failed_guests_.emplace(vm, std::move(failure)).second) is_stale_ = true;
}

void Scheduler::review() {
  if (changes_ > 0) is_review_due_ = true;
}

void Scheduler::decide(Decision& decision, const MigrationConductor& migrations,
                       const planner::Formation* formation) {
  const LeaderView& view = decision.view();
  if (led_since_ == kNever) led_since_ = view.now;
  // A start must not take memory that a parked group of a higher priority is waiting for.
  if (changes_ > 0 && !agenda_.starts().empty()) is_review_due_ = true;
  if (is_review_due_ || decision.policy_now() >= wake_at_ || view.now >= released_at_) {
    for (const std::string& group : std::exchange(parked_, {})) agenda_.update(view.state, group);
    is_review_due_ = false;
    is_stale_ = true;
    changes_ = 0;
    wake_at_ = released_at_ = kNever;
  }
  if (std::exchange(is_stale_, false)) plan(decision, migrations, formation);
  decision.look_again_at_policy_time(wake_at_);
  decision.look_again_at(released_at_);
}

void Scheduler::plan(Decision& decision, const MigrationConductor& migrations,
                     const planner::Formation* formation) {
  const LeaderView& view = decision.view();
  std::map<LeaseKind, Time> common_plans;
  // A group changes hands only when no guest of its owner can run: the owner's process is known to
  // be dead, or its lease has ended.
  const auto is_released = [&](const pb::Vm& group) {
    Time at = 0;
    if (!is_guest_dead(view.state, group) && !view.mistakes.has(Mistake::kSkipLeaseWait)) {
      const LeaseKind kind = lease_kind_of(group);
      if (!common_plans.contains(kind)) common_plans[kind] = common_plan_at(decision, kind);
      at = view.leases.ends(group.owner(), kind);
      if (at <= view.now) at = common_plans[kind];
    }
    if (const pb::Task* task = view.state.job_of(group)) {
      if (decision.is_on_its_way(migration_key(group.name()))) return false;
      if (may_still_complete(view.state, migrations, *task)) {
        at = std::max(at, led_since_ + decision.detection_time());
      }
    }
    if (at > view.now) released_at_ = std::min(released_at_, at);
    return at <= view.now;
  };
  const auto is_pending = [&decision](const pb::Vm& group) {
    return decision.is_on_its_way(planner::key_of(group));
  };
  const planner::Plan planned =
      planner::plan(view.state,
                    {decision.policy_now(), view.wall_now, std::cref(is_released), is_pending,
                     &failed_guests_, formation, includes_balancer_, view.mistakes},
                    agenda_);
  const std::size_t proposed = decision.proposed();
  planner::propose(planned, decision);
  // The log may decline a proposal, so the next review repeats the plan.
  if (decision.proposed() > proposed) ++changes_;
  wake_at_ = std::min(wake_at_, planned.next_at);
  for (const planner::Wait& wait : planned.waits) park(*wait.group);
  for (const pb::Vm* group : planned.idle) park(*group);
  for (const planner::Action& action : planned.actions) failed_guests_.erase(action.group->name());
}

void Scheduler::park(const pb::Vm& group) {
  agenda_.remove(group.name());
  parked_.insert(group.name());
}

}  // namespace failsim
