#include "cluster/state/vm_transition.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/precopy.h"
#include "cluster/state/leases.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/guest_model.h"

namespace failsim {
namespace {

using TransitionKind = VmTransition::Kind;

std::uint64_t of_vm(const ClusterState& state, const pb::Vm& vm, std::string_view property) {
  return state.property(ObjectKind::kVm, vm.name(), property).number();
}

Duration time_of_vm(const ClusterState& state, const pb::Vm& vm, std::string_view property) {
  return static_cast<Duration>(of_vm(state, vm, property)) * kMillisecond;
}

Duration time_for(const ClusterState& state, const pb::Vm& vm, std::uint64_t bytes) {
  return time_to_pass(state, volume_of(vm), vm.owner(), bytes);
}

Duration time_for_working_set(const ClusterState& state, const pb::Vm& vm) {
  return time_for(state, vm, working_set_pages_of(vm.config()) * kPageBytes);
}

// ---- Work ---------------------------------------------------------------------------------------

// The cluster starts a VM after a failover whatever is set: nobody would hear of a refusal.
Course course_of_boot(const ClusterState& state, const pb::Vm& vm) {
  const std::uint64_t most = of_vm(state, vm, "MaximumMemory") * kMebibyte;
  const std::uint64_t memory = vm.config().memory_bytes();
  if (most == 0 || most >= memory || vm.operation().task() == 0) {
    return {time_of_vm(state, vm, "BootTime") + time_for_working_set(state, vm), std::nullopt};
  }
  return {0, failure_of(VMTaskResult::kIllegalValueError,
                        "VM '" + vm.name() + "' starts with " + show_mebibytes(memory) +
                            " of memory, and its MaximumMemory is " + show_mebibytes(most) + ".",
                        "Raise it, or set it to 0.")};
}

Course course_of_save(const ClusterState& state, const pb::Vm& vm) {
  const auto why = lacks_space(state, volume_of(vm), assigned_memory(vm));
  if (!why) return {time_for(state, vm, assigned_memory(vm)), std::nullopt};
  return {0, failure_of(VMTaskResult::kDiskRelatedError,
                        "VM '" + vm.name() + "' cannot be saved. " + *why,
                        "Raise the Size of the volume, or move files to another one.")};
}

Course course_of_shutdown(const ClusterState& state, const pb::Vm& vm) {
  const Duration takes = shutdown_time_of(state, vm);
  const VmMethod method = plan_under_way(vm).method;
  if (method == VmMethod::kRestart) return {takes, std::nullopt};
  const std::string force = "'failsim vm force-shutdown " + quoted_name(vm.name()) + "'";
  const Duration limit = time_of_vm(state, vm, "ShutdownTimeout");
  if (vm.is_hung() || lost_volume(state, vm) != nullptr || takes > limit) {
    return {limit,
            failure_of(VMTaskResult::kTimeOutError,
                       "The guest of VM '" + vm.name() + "' has not shut down in " +
                           show_duration_ms(static_cast<std::uint64_t>(limit / kMillisecond)) +
                           " (ShutdownTimeout).",
                       force + " turns it off after that time.")};
  }
  if (method == VmMethod::kForceShutdown || of_vm(state, vm, "ShutdownBlocked") == 0) {
    return {takes, std::nullopt};
  }
  return {0, failure_of(VMTaskResult::kShutdownAbort,
                        "An application in VM '" + vm.name() +
                            "' has refused the shutdown (ShutdownBlocked).",
                        force + " overrides the application.")};
}

bool times_out(const pb::Failure& failure) {
  return result_of(failure) == VMTaskResult::kTimeOutError;
}

// The course of a shutdown is chosen when it begins, so it has to be chosen again when the guest
// has its volume back or has recovered.
bool can_shut_down_again(const ClusterState& state, const pb::Vm& vm) {
  if (!times_out(vm.operation().failure())) return false;
  const std::optional<pb::Failure> failure = course_of_shutdown(state, vm).failure;
  return !failure || !times_out(*failure);
}

// ---- Turns --------------------------------------------------------------------------------------

// People are told of each tenth of what takes a second or more.
VmTransition turn_of(const ClusterState& state, const pb::Wait& wait, TaskId id, std::uint32_t most,
                     TransitionKind end) {
  constexpr std::uint32_t kTenth = 10;
  const pb::Task* task = state.task(id);
  const Duration span = wait.until_ns() - wait.since_ns();
  const Duration now = state.policy_time();
  if (task == nullptr || span < kSecond || now >= wait.until_ns()) return {end, wait.until_ns()};
  const auto reached = static_cast<std::uint32_t>((now - wait.since_ns()) * most / span);
  const std::uint32_t next = (task->progress() / kTenth + 1) * kTenth;
  if (next >= most) return {end, wait.until_ns()};
  return {TransitionKind::kProgress, wait.since_ns() + span * next / most, id,
          std::max(next, reached)};
}

std::optional<VmTransition> transition_of_operation(const ClusterState& state, const pb::Vm& vm) {
  const Work work = work_under_way(vm);
  if (work == Work::kNone) return std::nullopt;
  if (work == Work::kShutdown && can_shut_down_again(state, vm))
    return VmTransition{TransitionKind::kWorkResumes};
  const pb::Vm::Operation& operation = vm.operation();
  const bool needs_volume = work != Work::kShutdown && !operation.has_failure();
  // A start waits for a lost volume, whereas work that writes to it ends as a failure.
  const bool writes = work == Work::kSave || work == Work::kMerge;
  if (writes && lost_volume(state, vm) != nullptr) {
    return VmTransition{TransitionKind::kWorkIsDone};
  }
  if (needs_volume && !has_usable_volumes(state, vm)) return std::nullopt;
  // The other half is the start on another node.
  const std::uint32_t most = vm.moves_to() == kNoNode ? 100 : 50;
  return turn_of(state, operation.wait(), operation.task(), most, TransitionKind::kWorkIsDone);
}

std::optional<VmTransition> transition_of_files(const ClusterState& state, const pb::Vm& vm) {
  if (!vm.has_storage_move()) return std::nullopt;
  const pb::Vm::StorageMove& move = vm.storage_move();
  if (lost_volume(state, vm) != nullptr || if_unavailable(state, move.to()) != nullptr) {
    return VmTransition{TransitionKind::kFilesAreStuck};
  }
  if (!has_usable_volumes(state, vm) || !is_usable(state, move.to())) return std::nullopt;
  return turn_of(state, move.wait(), move.task(), 100, TransitionKind::kFilesAreMoved);
}

std::optional<VmTransition> transition_of_guest(const ClusterState& state, const pb::Vm& vm) {
  if (vm.has_operation() || vm.job() != 0 || vm.want() != pb::GUEST_RUNNING) return std::nullopt;
  const auto fails = [](Duration at, pb::Reason::Code reason) {
    return VmTransition{.kind = TransitionKind::kFails, .at = at, .reason = reason};
  };
  if (const pb::SharedVolume* lost = lost_volume(state, vm)) {
    const auto minutes =
        static_cast<Duration>(of_vm(state, vm, "AutomaticCriticalErrorActionTimeout"));
    return fails(lost->since_ns() + minutes * 60 * kSecond, pb::Reason::VOLUME_TIMEOUT);
  }
  if (!vm.is_hung() && !vm.has_failed_application()) return std::nullopt;
  if (vm.is_unclustered()) return std::nullopt;  // Only the cluster monitors guests.
  const Duration at = vm.unwell_since_ns() + time_of_vm(state, vm, "HeartbeatTimeout");
  if (vm.is_hung()) {
    if (of_vm(state, vm, "CheckHeartbeat") == 0) return std::nullopt;
    return fails(at, pb::Reason::NO_GUEST_HEARTBEAT);
  }
  if (of_vm(state, vm, "CheckApplicationHealth") == 0) return std::nullopt;
  return fails(at, pb::Reason::APPLICATION_FAILED);
}

}  // namespace

std::string_view name(Heartbeat heartbeat) {
  switch (heartbeat) {
    case Heartbeat::kOk:
      return "OK";
    case Heartbeat::kNoContact:
      return "NoContact";
    case Heartbeat::kLostCommunication:
      return "LostCommunication";
    case Heartbeat::kPaused:
      return "Paused";
    case Heartbeat::kApplicationCritical:
      return "ApplicationCritical";
  }
  return "Unknown";
}

Heartbeat heartbeat_of(const ClusterState& state, const pb::Vm& vm) {
  if (!holds_memory(vm) || is_starting(vm)) return Heartbeat::kNoContact;
  if (shown_state(state, vm) == VmState::kInvalid) return Heartbeat::kNoContact;
  if (vm.want() != pb::GUEST_RUNNING || !has_usable_volumes(state, vm)) return Heartbeat::kPaused;
  if (is_paused_by_isolation(state, vm)) return Heartbeat::kPaused;
  if (vm.is_hung()) return Heartbeat::kLostCommunication;
  return vm.has_failed_application() ? Heartbeat::kApplicationCritical : Heartbeat::kOk;
}

MachineKind machine_of(const ClusterState& state, const pb::Vm& vm) {
  return {static_cast<std::uint32_t>(of_vm(state, vm, "ConfigurationVersion")),
          static_cast<std::uint32_t>(of_vm(state, vm, "ProcessorProfile"))};
}

bool is_undoable(const ClusterState& state, const pb::Vm& vm) {
  return of_vm(state, vm, "Undoable") != 0;
}

bool is_held_still(const ClusterState& state, const pb::Vm& vm) {
  if (vm.want() != pb::GUEST_RUNNING) return false;
  const pb::Task* task = state.job_of(vm);
  if (task != nullptr && task->job().phase() == 0) return false;
  return vm.is_hung() || !has_usable_volumes(state, vm);
}

Work work_under_way(const pb::Vm& vm) {
  if (!vm.operation().has_wait()) return Work::kNone;
  return plan_under_way(vm).steps[vm.operation().step()].takes;
}

Duration shutdown_time_of(const ClusterState& state, const pb::Vm& vm) {
  return time_of_vm(state, vm, "ShutdownTime") + time_for_working_set(state, vm);
}

Course course_of(const ClusterState& state, const pb::Vm& vm, Work work) {
  switch (work) {
    case Work::kBoot:
      return course_of_boot(state, vm);
    case Work::kRestore:
      return {time_for(state, vm, vm.config().memory_bytes()), std::nullopt};
    case Work::kSave:
      return course_of_save(state, vm);
    case Work::kShutdown:
      return course_of_shutdown(state, vm);
    case Work::kMerge:  // each byte is read, and written
      return {time_for(state, vm, 2 * undo_bytes(state, vm)), std::nullopt};
    case Work::kNone:
      break;
  }
  return {};
}

bool is_storage_move_orphaned(const ClusterState& state, const pb::Vm& vm) {
  return vm.has_storage_move() && !owner_lives(state, vm);
}

std::optional<VmTransition> next_transition(const ClusterState& state, const pb::Vm& vm) {
  std::optional<VmTransition> first;
  for (const std::optional<VmTransition>& turn :
       {transition_of_operation(state, vm), transition_of_files(state, vm),
        transition_of_guest(state, vm)}) {
    if (turn && (!first || turn->at < first->at)) first = turn;
  }
  return first;
}

}  // namespace failsim
