#include "cluster/apply/work.h"

#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/group.h"
#include "cluster/apply/storage_move.h"
#include "cluster/apply/vm.h"
#include "cluster/apply/volume.h"
#include "cluster/base/units.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

const Step& step_under_way(const pb::Vm& vm) {
  return plan_under_way(vm).steps[vm.operation().step()];
}

// The VM is again as it was before the operation, whose task ends so. A guest that was started has
// to be gone before the VM counts as off: one that is may be started on another node at once.
void take_back(Change& change, pb::Vm& vm, const pb::Failure& failure) {
  const Work work = work_under_way(vm);
  const bool stays_off = work == Work::kBoot || work == Work::kRestore || work == Work::kMerge;
  if (work != Work::kMerge) note_persistent_state(change, vm.name(), !stays_off);
  if (vm.moves_to() != kNoNode) {
    note_failed_move(change, vm, vm.moves_to(), failure.message(),
                     result_of(failure) == VMTaskResult::kCancelled);
  }
  if (work == Work::kBoot || work == Work::kRestore) {
    cut_short(change, vm, vm.operation().task());
    *vm.mutable_operation()->mutable_failure() = failure;
    return;
  }
  change.announce(vm, stays_off ? VmState::kTurnedOff : VmState::kRunning);
  if (vm.has_saved_state()) vm.set_state(static_cast<std::uint32_t>(VmState::kSaved));
  vm.set_want(stays_off ? pb::GUEST_ABSENT : pb::GUEST_RUNNING);
  change.abandon(vm, result_of(failure), error_of(failure));
}

// What the cluster stops for its own ends, or a client by force, is turned off if nothing else
// helps.
void fail_work(Change& change, pb::Vm& vm) {
  const pb::Failure failure = vm.operation().failure();
  const VmMethod method = plan_under_way(vm).method;
  // A VM that merges is off already, and turning it off again would begin the next merge.
  const bool is_by_cluster = vm.operation().task() == 0 && work_under_way(vm) != Work::kMerge;
  if (method == VmMethod::kForceShutdown || is_by_cluster) {
    return cut_short(change, vm, vm.operation().task());
  }
  change.vm_event("vm-operation-failed", vm)
      .text("method", name(method))
      .text("reason", failure.message());
  take_back(change, vm, failure);
}

void finish_work(Change& change, pb::Vm& vm) {
  const pb::SharedVolume* lost = lost_volume(change.state(), vm);
  if (lost != nullptr && work_under_way(vm) != Work::kShutdown && !vm.operation().has_failure()) {
    *vm.mutable_operation()->mutable_failure() =
        failure_of(VMTaskResult::kDiskRelatedError,
                   "VM '" + vm.name() + "' has lost the volume '" + lost->name() + "'.",
                   "'failsim volume show " + quoted_name(lost->name()) + "' shows the cause.");
  }
  if (vm.operation().has_failure()) return fail_work(change, vm);
  if (work_under_way(vm) != Work::kMerge) return end_work(vm);
  empty_undo_disks(change, vm, "merged");
  change.enter_step(vm, plan_under_way(vm), vm.operation().step() + 1);
}

}  // namespace

void begin_work(Change& change, pb::Vm& vm) {
  const Work work = step_under_way(vm).takes;
  if (work == Work::kNone) return;
  end_work(vm);
  const ClusterState& state = change.state();
  const Course course = course_of(state, vm, work);
  const bool is_done = course.takes == 0 && !course.failure && has_usable_volumes(state, vm);
  if (is_done && work != Work::kMerge) return;
  pb::Vm::Operation& operation = *vm.mutable_operation();
  operation.mutable_wait()->set_since_ns(state.policy_time());
  operation.mutable_wait()->set_until_ns(state.policy_time() + course.takes);
  if (course.failure) *operation.mutable_failure() = *course.failure;
  const bool never_runs = work == Work::kBoot && course.failure;
  vm.set_want(never_runs ? pb::GUEST_FROZEN : static_cast<pb::GuestWant>(want_meanwhile(work)));
}

void end_work(pb::Vm& vm) {
  if (!vm.operation().has_wait()) return;
  vm.mutable_operation()->clear_wait();
  vm.mutable_operation()->clear_failure();
  vm.set_want(static_cast<pb::GuestWant>(step_under_way(vm).want));
}

void cut_short(Change& change, pb::Vm& vm, TaskId task) {
  const VmState rests_in = vm.has_saved_state() ? VmState::kSaved : VmState::kTurnedOff;
  vm.clear_operation();
  vm.mutable_operation()->set_method(static_cast<std::uint32_t>(VmMethod::kCutShort));
  vm.mutable_operation()->set_from_state(static_cast<std::uint32_t>(rests_in));
  vm.mutable_operation()->set_task(task);
  if (state_of(vm) != VmState::kTurningOff) change.announce(vm, VmState::kTurningOff);
  vm.set_want(pb::GUEST_ABSENT);
}

void turn_off_at_work(Change& change, pb::Vm vm) {
  const bool was_shutdown = shuts_down(plan_under_way(vm).method);
  change.abandon(vm, was_shutdown ? VMTaskResult::kShutdownAbort : VMTaskResult::kCancelled,
                 {Code::kOperationAborted, "VM '" + vm.name() + "' was turned off meanwhile.", ""});
  vm.clear_is_preempted();
  vm.clear_stopped_for_drain();
  vm.clear_requested();
  vm.clear_asked_to_fail();
  note_persistent_state(change, vm.name(), false);
  const TaskId task = change.create_task(verb(VmMethod::kTurnOff), "vm/" + vm.name());
  change.accept(task);
  cut_short(change, vm, task);
  change.put(std::move(vm));
}

void give_up_work_for_eviction(Change& change, pb::Vm vm) {
  change.abandon(vm, VMTaskResult::kCancelled,
                 {Code::kOperationAborted,
                  "VM '" + vm.name() + "' was turned off, because its node is being evicted.", ""});
  cut_short(change, vm, 0);
  change.put(std::move(vm));
}

bool cancel_work(Change& change, const pb::Task& task) {
  const std::string& object = task.object();
  const pb::Vm* found = change.state().vm(object.substr(object.find('/') + 1));
  if (found == nullptr) return false;
  const TaskId id = task.id();
  const pb::Failure canceled =
      failure_of(VMTaskResult::kCancelled, "Task " + std::to_string(id) + " was canceled.", "");
  pb::Vm vm = *found;
  if (vm.storage_move().task() == id) {
    end_storage_move(change, vm, canceled);
  } else if (vm.operation().task() == id && may_be_canceled(work_under_way(vm))) {
    take_back(change, vm, canceled);
  } else {
    return false;
  }
  change.accept(id);
  put_and_settle(change, std::move(vm));
  return true;
}

void take_turn(Change& change, const pb::Vm& found) {
  const std::optional<VmTransition> turn = next_transition(change.state(), found);
  if (!turn || turn->at > change.state().policy_time()) return change.too_late();
  pb::Vm vm = found;
  if (is_storage_move_orphaned(change.state(), vm)) {
    abort_storage_move(
        change, vm,
        change.state().names().node(vm.owner()) + ", which was moving them, has failed");
    return change.put(std::move(vm));
  }
  switch (turn->kind) {
    case VmTransition::Kind::kProgress:
      change.progress(turn->task, turn->percent);
      break;
    case VmTransition::Kind::kWorkIsDone:
      finish_work(change, vm);
      break;
    case VmTransition::Kind::kWorkResumes:
      begin_work(change, vm);
      break;
    case VmTransition::Kind::kFilesAreMoved:
      finish_storage_move(change, vm);
      break;
    case VmTransition::Kind::kFilesAreStuck:
      end_storage_move(change, vm,
                       failure_of(VMTaskResult::kDiskRelatedError,
                                  "The files of VM '" + vm.name() + "' stay on '" + volume_of(vm) +
                                      "': one of the two volumes is Unavailable.",
                                  "See 'failsim volume list'."));
      break;
    case VmTransition::Kind::kFails:
      vm.set_asked_to_fail(true);
      vm.set_fails_because(stored_text(why(turn->reason)));
      vm.set_fails_for(turn->reason);
      change.begin(vm, VmMethod::kTurnOff, 0);
      break;
  }
  put_and_settle(change, std::move(vm));
}

// ---- Undo disks ---------------------------------------------------------------------------------

void close_undo_disks(Change& change, pb::Vm& vm) {
  if (!is_undoable(change.state(), vm)) return;
  vm.set_undo_bytes(undo_bytes(change.state(), vm));
  vm.clear_online_since_ns();
}

void empty_undo_disks(Change& change, pb::Vm& vm, std::string_view how) {
  change.vm_event("undo-disks", vm).text("how", how).number("bytes", vm.undo_bytes());
  vm.clear_undo_bytes();
}

UndoAction undo_action(const ClusterState& state, const pb::Vm& vm) {
  if (!is_undoable(state, vm)) return UndoAction::kKeep;
  return static_cast<UndoAction>(state.property(ObjectKind::kVm, vm.name(), "UndoAction").number());
}

}  // namespace failsim
