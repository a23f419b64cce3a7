#include "cluster/planner/plan.h"

#include <algorithm>
#include <utility>

#include "cluster/planner/explainer.h"
#include "cluster/planner/planner.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"

namespace failsim::planner {

Placement& Planner::placement() {
  if (!placement_) placement_.emplace(state_, observed_.now, observed_.wall_time);
  return *placement_;
}

bool Planner::is_pending(const pb::Vm& group) const {
  return observed_.is_pending && observed_.is_pending(group);
}

bool Planner::is_busy(const pb::Vm& group) const {
  return group.has_operation() || group.has_storage_move() || group.moves_to() != kNoNode ||
         state_.open_migration(group) != nullptr;
}

void Planner::wait(Wait wait) {
  plan_.next_at = std::min(plan_.next_at, wait.until);
  plan_.waits.push_back(std::move(wait));
}

bool Planner::waits_until(Duration until, const pb::Vm& group, pb::Trigger trigger,
                          std::string_view rule, std::string_view reason) {
  if (until <= observed_.now) return false;
  wait({&group, trigger, rule, std::string(reason), until});
  return true;
}

Plan plan(const ClusterState& state, const Observations& observed, const Agenda& agenda) {
  Preemption preemption(state);
  Planner planner(state, observed, preemption);
  if (observed.failed_guests != nullptr) {
    for (const auto& [name, failure] : *observed.failed_guests) {
      planner.recover_guest(*state.vm(name), failure);
    }
  }
  for (const Agenda::Entry& entry : agenda.starts())
    planner.start_or_stop(*state.group(entry.group));
  planner.move_groups(agenda);
  if (observed.includes_balancer) planner.balance();
  return planner.take_plan();
}

Plan Explainer::plan_for(const pb::Vm& group) {
  Planner planner(state_, observed_, preemption_);
  if (needs_start_or_stop(state_, group)) {
    planner.start_or_stop(group);
  } else if (!group.is_unclustered()) {
    const DrainStatus drain = drain_status(*state_.node(group.owner()));
    planner.move(group, drain == DrainStatus::kInProgress || drain == DrainStatus::kFailed);
  }
  return planner.take_plan();
}

std::string describe(const Plan& plan, const pb::Vm& group, const ClusterNames& names) {
  const auto because = [](pb::Trigger trigger) {
    return std::string(std::ranges::find(kTriggers, trigger, &TriggerInfo::trigger)->name);
  };
  for (const Wait& wait : plan.waits) {
    if (wait.group != &group) continue;
    return called_first(group) + " is waiting (" + because(wait.trigger) + "): " + wait.reason +
           ".";
  }
  for (const Action& action : plan.actions) {
    if (action.group != &group || action.target == kNoNode) continue;
    return called_first(group) + " can go to " + names.node(action.target) + " (" +
           because(action.trigger) + ").";
  }
  return "";
}

pb::Request::Migrate request_of(const Action& action) {
  pb::Request::Migrate migrate;
  migrate.set_vm(action.group->name());
  migrate.set_target(action.target);
  migrate.set_target_name(node_name(action.target));
  migrate.set_type(is_off(*action.group) ? pb::MOVE_QUICK : action.move_type);
  migrate.set_ignore_locked(action.ignores_lock);
  // The cluster does not wait for the pre-copy of a busy guest that will not converge.
  migrate.mutable_parameters()->set_on_no_convergence(pb::NO_CONVERGENCE_SWITCH);
  return migrate;
}

}  // namespace failsim::planner
