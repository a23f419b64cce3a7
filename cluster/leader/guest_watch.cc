#include "cluster/leader/guest_watch.h"

#include <utility>

#include "cluster/event/reasons.h"
#include "cluster/leader/plan_commands.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

bool is_failure(pb::GuestCondition condition) {
  return condition == pb::CONDITION_FAILED || condition == pb::CONDITION_IMAGE_LOST;
}

bool satisfies(pb::GuestCondition condition, GuestCondition wait) {
  switch (wait) {
    case GuestCondition::kNone:
      return true;
    case GuestCondition::kRunning:
      return condition == pb::CONDITION_RUNNING;
    case GuestCondition::kFrozen:
      return condition == pb::CONDITION_FROZEN;
    case GuestCondition::kAbsent:
      return condition == pb::CONDITION_ABSENT;
    case GuestCondition::kSaved:
      return condition == pb::CONDITION_SAVED;
  }
  return false;
}

// The operation's step is done.
pb::Command step_done(const pb::Vm& vm, const pb::PeerMessage::Report::Guest& guest) {
  pb::Command command;
  pb::Command::VmStep& step = *command.mutable_vm_step();
  step.set_vm(vm.name());
  *step.mutable_epoch() = vm.epoch();
  step.set_boot_id(vm.boot_id());
  step.set_step(vm.operation().step());
  step.set_running_ns(guest.running_ns());
  *step.mutable_history() = guest.history();
  return command;
}

Why why_failed(const pb::PeerMessage::Report::Guest& guest) {
  const bool lacks_memory = guest.task_result() == number(VMTaskResult::kOutOfMemoryError);
  return why(guest.has_lost_quorum() ? Why::GUEST_LOST_QUORUM
             : lacks_memory          ? Why::GUEST_LACKS_MEMORY
                                     : Why::GUEST_FAILED,
             guest.error());
}

pb::Command step_failed(const pb::Vm& vm, const pb::PeerMessage::Report::Guest& guest) {
  pb::Command command;
  pb::Command::VmStepFailed& failed = *command.mutable_vm_step_failed();
  failed.set_vm(vm.name());
  *failed.mutable_epoch() = vm.epoch();
  failed.set_boot_id(vm.boot_id());
  failed.set_step(vm.operation().step());
  // A guest that has lost its image names no result.
  const bool has_result = guest.task_result() != number(VMTaskResult::kSuccess);
  failed.set_task_result(has_result ? guest.task_result() : number(VMTaskResult::kUnexpectedError));
  failed.set_message(guest.error());
  *command.mutable_reason() = why_failed(guest);
  return command;
}

pb::Command restart(const pb::Vm& vm, const pb::Node& target, const Why& reason) {
  pb::Command command;
  pb::Command::Failover& failover = *command.mutable_failover();
  *command.mutable_reason() = reason;
  pb::Command::Failover::Assignment& assignment = *failover.add_assignments();
  assignment.set_vm(vm.name());
  *assignment.mutable_epoch() = vm.epoch();
  assignment.set_to(target.id());
  assignment.set_to_incarnation(target.incarnation());
  assignment.set_boot_id(vm.boot_id());
  return command;
}

}  // namespace

std::string step_key(const std::string& vm) {
  return "step/" + vm;
}

void GuestWatch::elected(Index applied) {
  said_.clear();
  changed_at_.clear();
  elected_at_ = applied;
}

void GuestWatch::vm_changed(const std::string& vm, Index index, bool exists) {
  said_.erase(vm);  // it is of the former row
  if (exists) {
    changed_at_[vm] = index;
  } else {
    changed_at_.erase(vm);
  }
}

bool GuestWatch::report(NodeId from, Incarnation incarnation,
                        const pb::PeerMessage::Report::Guest& guest, Index applied) {
  // A failure told by a node that has not applied the row's last change: under the orders that
  // follow from it the guest may run.
  const auto changed = changed_at_.find(guest.vm());
  const Index change = changed == changed_at_.end() ? elected_at_ : changed->second;
  if (is_failure(guest.condition()) && applied < change) return false;
  said_[guest.vm()] = {from, incarnation, guest, applied >= change};
  return true;
}

void GuestWatch::observe(pb::Command& command) const {
  if (!command.has_failover()) return;
  for (auto& assignment : *command.mutable_failover()->mutable_assignments()) {
    const auto said = said_.find(assignment.vm());
    if (said != said_.end() && said->second.guest.boot_id() == assignment.boot_id())
      assignment.set_failed_ns(said->second.guest.failed_ns());
  }
}

void GuestWatch::decide_lease_change(Decision& decision, const pb::Vm& vm) const {
  const pb::Vm::LeaseChange& change = vm.lease_change();
  const auto said = said_.find(vm.name());
  const bool is_acknowledged = said != said_.end() && said->second.from == vm.owner() &&
                               said->second.guest.lease_change() == change.task();
  if (!is_acknowledged && decision.view().cluster_now < change.deadline_ns()) return;
  pb::Command command;
  command.mutable_end_lease_change()->set_vm(vm.name());
  command.mutable_end_lease_change()->set_task(change.task());
  command.mutable_end_lease_change()->set_is_acknowledged(is_acknowledged);
  decision.propose("lease/" + vm.name(), std::move(command));
}

std::optional<planner::GuestFailure> GuestWatch::decide(Decision& decision, const pb::Vm& vm) {
  if (vm.has_lease_change()) decide_lease_change(decision, vm);
  const auto found = said_.find(vm.name());
  if (found == said_.end()) return std::nullopt;
  const Said& said = found->second;
  const bool current = said.from == vm.owner() && said.incarnation == vm.owner_incarnation() &&
                       same_epoch(said.guest.epoch(), vm.epoch()) &&
                       said.guest.boot_id() == vm.boot_id();
  if (!current || !owner_lives(decision.state(), vm)) return std::nullopt;
  // An owner that lags behind could still start the guest, and no lease would stop it.
  if (vm.is_unclustered() && !said.knows_row) return std::nullopt;
  // One that stops while it shuts down is off, as it was to be.
  const bool is_ending = vm.want() == pb::GUEST_SHUT_DOWN || work_under_way(vm) == Work::kShutdown;
  const pb::GuestCondition condition = said.guest.condition();
  if (is_failure(condition) && !is_ending) return decide_lost(decision, vm, said);
  if (!vm.has_operation()) return std::nullopt;
  // One that hangs is as much running as it is going to be.
  const bool hangs = vm.is_hung() && condition == pb::CONDITION_FROZEN;
  const GuestCondition wait = plan_under_way(vm).steps[vm.operation().step()].wait;
  const bool has_come = satisfies(condition, wait) || (hangs && wait == GuestCondition::kRunning);
  if ((!has_come || vm.operation().has_wait()) && !is_failure(condition)) return std::nullopt;
  decision.propose(step_key(vm.name()), step_done(vm, said.guest));
  return std::nullopt;
}

// A user's operation fails, except that a restore whose saved state is older than the disk goes on
// as a cold start.
std::optional<planner::GuestFailure> GuestWatch::decide_lost(Decision& decision, const pb::Vm& vm,
                                                             const Said& said) {
  const LeaderView& view = decision.view();
  const bool image_lost = said.guest.condition() == pb::CONDITION_IMAGE_LOST;
  const bool starts_cold = image_lost && is_restoring(vm);
  if (vm.has_operation() && vm.operation().task() != 0 && !starts_cold) {
    decision.propose(step_key(vm.name()), step_failed(vm, said.guest));
    return std::nullopt;
  }
  if (starts_cold) {
    decision.propose(planner::key_of(vm),
                     restart(vm, *view.state.node(vm.owner()), why_failed(said.guest)));
    return std::nullopt;
  }
  return planner::GuestFailure{said.guest.error(), decision.policy_now(), image_lost,
                               why_failed(said.guest).code()};
}

}  // namespace failsim
