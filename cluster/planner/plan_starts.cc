// Plans the groups that need an owner, a start or a stop: failovers, cold starts, failed guests and
// the requests of operators that could not be carried out at once.
#include <algorithm>

#include "cluster/event/reasons.h"
#include "cluster/planner/order.h"
#include "cluster/planner/planner.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/leases.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_row.h"

namespace failsim::planner {
namespace {

using Kind = Action::Kind;

// Most waits end within this time, and the VM then goes straight to its start. If a wait lasts
// longer, the VM is recorded as off, because its guest has ended with its node.
constexpr Duration kBriefWait = 10 * kSecond;

bool is_started_by_operator(const pb::Vm& group) {
  return group.requested() == pb::REQUESTED_ONLINE ||
         (group.has_operation() && group.operation().task() != 0);
}

bool is_migrating(const ClusterState& state, const pb::Vm& group) {
  const pb::Task* task = state.job_of(group);
  return task != nullptr && task->job().phase() != 0;
}

}  // namespace

// Returns when the cluster formed, if the group's owner ended with the whole cluster.
std::optional<Duration> Planner::cold_start_of(const pb::Vm& group) const {
  if (const Formation* formation = observed_.formation) {
    const auto stopped = formation->stopped.find(group.owner());
    if (stopped != formation->stopped.end() && group.owner_incarnation() <= stopped->second) {
      return formation->since;
    }
  }
  const Incarnation stopped = state_.node(group.owner())->cold_incarnation();
  if (stopped == 0 || group.owner_incarnation() > stopped) return std::nullopt;
  return state_.cluster().formed_ns();
}

bool Planner::stays_offline(const pb::Vm& group, pb::Trigger trigger) const {
  if (group.requested() == pb::REQUESTED_OFFLINE) return true;
  if (!kNoAutoStart.holds_for(trigger)) return false;
  if (group.is_unclustered()) {
    const bool has_lost_node = trigger == pb::TRIGGER_FAILOVER || trigger == pb::TRIGGER_COLD_START;
    return has_lost_node && !is_started_by_operator(group) &&
           start_action_of(group, hardware_row(state_, group.name())) == pb::AT_START_NOTHING;
  }
  if (trigger == pb::TRIGGER_COLD_START) return !starts_with_cluster(state_, group.name());
  return (is_wanted(state_, group) || group.left_failed()) && !is_started_by_operator(group) &&
         priority_of(state_, group) == 0;
}

void Planner::start_or_stop(const pb::Vm& group) {
  const bool has_owner = owner_lives(state_, group);
  const pb::Trigger trigger = cold_start_of(group)  ? pb::TRIGGER_COLD_START
                              : !has_owner          ? pb::TRIGGER_FAILOVER
                              : group.left_failed() ? pb::TRIGGER_FAILURE
                                                    : pb::TRIGGER_START;
  const Mistakes& bugs = observed_.mistakes;
  const bool is_forgotten = (bugs.has(Mistake::kForgetGroup) && group.only_group() && !has_owner) ||
                            (bugs.has(Mistake::kForgetWaitingVm) && group.waits_for_room());
  if (is_pending(group) || is_forgotten) {
    if (trigger == pb::TRIGGER_COLD_START) note_start(group, group.owner());
    return wait({&group, trigger, "log", "its last change is not committed yet"});
  }
  if (trigger == pb::TRIGGER_COLD_START &&
      waits_until(state_.node(group.owner())->snapshot_until_ns(), group, trigger, "snapshot",
                  "its node is starting from a snapshot")) {
    return;
  }
  if (has_owner && group.requested() == pb::REQUESTED_OFFLINE) {
    if (is_busy(group)) return wait({&group, trigger, "busy", "an operation has to end first"});
    return act({Kind::kStop, &group, pb::TRIGGER_START});
  }
  const bool is_released = has_owner || (observed_.is_released ? observed_.is_released(group)
                                                               : !is_unmonitored(state_, group));
  if (!is_released) {
    return wait({&group, trigger, "lease",
                 group.only_group() ? "its resources may still be online on its node"
                                    : "its guest may still be running on its node"});
  }
  if (is_out_of_reach(state_, group)) {
    if (group.job() != 0) return act({Kind::kAbortMigration, &group, trigger});
    return wait(
        {&group, trigger, "clustered", "it is not clustered and may still run on its node"});
  }
  const bool stays_off = stays_offline(group, trigger);
  const bool starts_vm = !stays_off && !group.only_group() &&
                         (needs_memory(group) || group.left_failed() || has_owner);
  if (group.requested() != pb::REQUESTED_OFFLINE && waits_to_start(group, trigger, starts_vm)) {
    return mark_offline_while_waiting(group, trigger);
  }

  Demand demand = placement().demand(group, trigger, starts_vm ? Way::kStart : Way::kOwnership);
  demand.leaves_owner = has_owner && group.gives_up();
  const std::optional<NodeId> target = placement().best(demand);
  if (!target) return find_no_node(demand);
  if (trigger == pb::TRIGGER_COLD_START && starts_vm && !group.is_unclustered()) {
    if (priority_of(state_, group) < starting_priority(*target)) {
      placement().assign(demand, *target);
      wait({&group, trigger, "Priority", "VMs of a higher priority start first on its node"});
      return mark_offline_while_waiting(group, trigger);
    }
    note_start(group, *target);
  }
  assign(demand, *target, stays_off);
}

// Returns the highest priority among the VMs that are starting on the node and have not failed.
std::uint64_t& Planner::starting_priority(NodeId node) {
  const auto [highest, is_new] = starting_priorities_.try_emplace(node, 0);
  for (const pb::Vm* vm : is_new ? state_.groups_on(node) : std::vector<const pb::Vm*>()) {
    if (owner_lives(state_, *vm) && is_starting(*vm) && vm->restarts_ns().empty() &&
        vm->attempts().empty()) {
      highest->second = std::max(highest->second, priority_of(state_, *vm));
    }
  }
  return highest->second;
}

void Planner::note_start(const pb::Vm& group, NodeId node) {
  std::uint64_t& highest = starting_priority(node);
  highest = std::max(highest, priority_of(state_, group));
}

bool Planner::waits_to_start(const pb::Vm& group, pb::Trigger trigger, bool starts_vm) {
  const pb::Node& owner = *state_.node(group.owner());
  const bool has_owner = owner_lives(state_, group);
  const auto waits = [&](Duration until, std::string_view rule, std::string_view reason) {
    return waits_until(until, group, trigger, rule, reason);
  };
  const Duration retry_at = restarts_at(state_, group);
  const bool is_limited = group.failed_until_ns() == 0 || group.gives_up();
  if (is_limited ? waits(retry_at, "FailoverThreshold", "it has reached its failover limit")
                 : waits(retry_at, "RestartThreshold", "it has failed and waits for its retry")) {
    return true;
  }
  if (group.is_unclustered()) {
    return starts_vm && !is_started_by_operator(group) && group.job() == 0 &&
           waits(group.starts_at_ns(), "AutomaticStartDelay", "its start delay has not passed");
  }
  const std::optional<Duration> formed = cold_start_of(group);
  if (formed && owner.incarnation() == group.owner_incarnation()) {
    const Duration delay = Duration{state_.cluster_dword("ClusterGroupWaitDelay")} * kSecond;
    if (waits(*formed + delay, "ClusterGroupWaitDelay", "its node may still join")) return true;
  }
  if (has_owner && group.stopped_for_drain() && is_active(state_, group)) {
    return waits(kNever, "busy", "its resources are going offline");
  }
  // Otherwise the first VM that was stopped would take its memory back before the last one stops.
  if (has_preempted_ && has_owner && group.is_preempted()) {
    return waits(kNever, "Priority", "it is stopped to free memory for a VM of a higher priority");
  }
  const Duration since = std::max<Duration>({retry_at, has_owner ? 0 : owner.changed_ns(), 0});
  return starts_vm && kProviders.holds_for(trigger) &&
         waits(providers_ready_at(state_, group, since), "ProviderNames",
               "it still waits for groups that have to start before it");
}

void Planner::mark_offline_while_waiting(const pb::Vm& group, pb::Trigger trigger) {
  if (!holds_memory(group) || owner_lives(state_, group)) return;
  const Duration at =
      state_.node(group.owner())->changed_ns() + (group.is_unclustered() ? 0 : kBriefWait);
  if (at <= observed_.now) {
    return act({is_migrating(state_, group) ? Kind::kAbortMigration : Kind::kMarkWaiting, &group,
                trigger});
  }
  plan_.waits.back().until = std::min(plan_.waits.back().until, at);
  plan_.next_at = std::min(plan_.next_at, at);
}

void Planner::assign(const Demand& demand, NodeId target, bool stays_off) {
  const pb::Vm& group = *demand.group;
  const bool is_requested = owner_lives(state_, group) && is_off(group) && !group.only_group();
  placement().assign(demand, target);
  act({is_requested ? Kind::kStart
       : stays_off  ? Kind::kAssignOffline
                    : Kind::kAssign,
       &group, demand.trigger, target});
}

bool Planner::preempt_for(const Demand& demand) {
  if (demand.group->is_unclustered()) return false;
  const auto victims = preemption_.victims(placement(), demand);
  if (!victims) return false;
  has_preempted_ = true;
  for (const pb::Vm* vm : *victims) {
    if (is_pending(*vm) || !visited_.insert(vm).second) continue;
    act({Kind::kPreempt, vm, demand.trigger, kNoNode, demand.group->name()});
  }
  wait(
      {demand.group, demand.trigger, "memory", "VMs of a lower priority are being stopped for it"});
  return true;
}

void Planner::find_no_node(const Demand& demand) {
  const pb::Vm& group = *demand.group;
  const bool has_owner = owner_lives(state_, group);
  for (const pb::Resource* resource : dependents_first(state_.resources_of(group.name()))) {
    if (has_owner || resource->state() == pb::RESOURCE_OFFLINE) continue;
    act({Kind::kMarkResource, &group, demand.trigger, kNoNode, resource->name()});
    break;
  }
  if (is_migrating(state_, group)) return act({Kind::kAbortMigration, &group, demand.trigger});
  if (preempt_for(demand)) return mark_offline_while_waiting(group, demand.trigger);
  if (demand.leaves_owner) {
    const Recovery recovery =
        recovery_of(state_, vm_resource(group.name()), group.restarts_ns(), observed_.now);
    const Demand in_place = placement().demand(group, pb::TRIGGER_START, demand.way);
    if (recovery.keeps_trying && placement().best(in_place) == group.owner()) {
      return assign(in_place, group.owner(), false);
    }
    return act(Action{Kind::kLeaveFailed, &group, demand.trigger}.because(why(Why::NO_OTHER_NODE)));
  }
  if (has_owner && is_off(group) && !group.only_group()) {
    return act({Kind::kStart, &group, demand.trigger});
  }
  Obstacle obstacle = placement().obstacle(demand);
  if (group.is_preempted()) {
    obstacle = {"Priority", "it is stopped to free memory for a VM of a higher priority", {}};
  }
  wait({&group, demand.trigger, obstacle.rule, obstacle.reason});
  if (!holds_memory(group) || observed_.mistakes.has(Mistake::kShowDeadVmOnline)) return;
  const bool lacks_memory = obstacle.rule == filter_of(FilterId::kMemory).label;
  act({Kind::kMarkStranded, &group, demand.trigger, kNoNode, lacks_memory ? "" : obstacle.reason});
}

// A restart in place cannot help a VM whose migration was aborted because the new owner lost the
// Cluster Shared Volume. Returns true if the VM fails over to a node that has reached the volume.
bool Planner::leave_owner_without_storage(const pb::Vm& vm) {
  const pb::Task* arrival = vm.origin() == pb::ORIGIN_IMAGE ? state_.task(vm.image_job()) : nullptr;
  if (arrival == nullptr || arrival->job().restart_on().empty()) return false;
  Demand demand = placement().demand(vm, pb::TRIGGER_FAILOVER, Way::kStart);
  demand.allowed.assign(arrival->job().restart_on().begin(), arrival->job().restart_on().end());
  const std::optional<NodeId> target = placement().best(demand);
  if (!target) return false;
  placement().assign(demand, *target);
  act(Action{Kind::kRestart, &vm, pb::TRIGGER_FAILOVER, *target}.because(
      why_at(Why::NODE_LACKS_STORAGE, state_.names().node(vm.owner()))));
  return true;
}

// RestartAction and RestartThreshold decide whether the guest restarts here, elsewhere or later.
void Planner::recover_guest(const pb::Vm& vm, const GuestFailure& failure) {
  if (!owner_lives(state_, vm) || is_pending(vm)) return;
  visited_.insert(&vm);
  ++departures_[vm.owner()].moving;
  if (leave_owner_without_storage(vm)) return;
  const Recovery recovery =
      recovery_of(state_, vm_resource(vm.name()), vm.restarts_ns(), observed_.now);
  const Duration delay =
      recovery.restarts ? recovery.again_at - observed_.now : state_.detection_time();
  const Duration due = failure.is_urgent ? 0 : failure.since + delay;
  if (waits_until(due, vm, pb::TRIGGER_FAILURE, "RestartDelay", "its guest has just failed"))
    return;

  Demand demand = placement().demand(vm, pb::TRIGGER_FAILURE, Way::kStart);
  demand.leaves_owner = !recovery.restarts;
  std::optional<NodeId> target;
  if (recovery.restarts || recovery.leaves) {
    target = placement().best(demand);
    if (!target && preempt_for(demand)) return;
  }
  const Why reason = why(failure.code, failure.error);
  if (!target && !recovery.restarts && !recovery.keeps_trying) {
    return act(Action{Kind::kLeaveFailed, &vm, pb::TRIGGER_FAILURE, vm.owner()}.because(reason));
  }
  placement().assign(demand, target.value_or(vm.owner()));
  act(Action{Kind::kRestart, &vm, pb::TRIGGER_FAILURE, target.value_or(vm.owner())}.because(
      reason));
}

}  // namespace failsim::planner
