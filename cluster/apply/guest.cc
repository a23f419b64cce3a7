#include "cluster/apply/guest.h"

#include <utility>

#include "cluster/apply/vm.h"
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

// The VM whose guest can do something; otherwise the request is refused. To recover is all that one
// can do that hangs.
std::optional<pb::Vm> able_guest(Change& change, const std::string& vm, bool may_hang = false) {
  const pb::Vm* found = change.state().vm(vm);
  std::optional<Error> error = found == nullptr ? no_such_vm(vm) : vm_busy(*found);
  if (!error && is_out_of_reach(change.state(), *found)) {
    error = owner_out_of_reach(change.state(), *found);
  }
  if (!error && state_of(*found) != VmState::kRunning) {
    error = Error{Code::kVmNotRunning,
                  "VM '" + vm + "' is " + std::string(name(state_of(*found))) +
                      ", so its guest is not running.",
                  "Start or resume it first."};
  }
  if (!error && found->is_hung() && !may_hang) {
    error = Error{Code::kInvalidState, "The guest of VM '" + vm + "' hangs.",
                  "'failsim guest recover " + quoted_name(vm) + "' recovers the guest."};
  }
  if (!error) return *found;
  change.refuse(*error);
  return std::nullopt;
}

TaskId accept_for_guest(Change& change, const pb::Vm& vm, const std::string& does) {
  const TaskId task = change.create_task("guest-" + does, "vm/" + vm.name());
  change.accept(task);
  return task;
}

void tell_of_guest(Change& change, const pb::Vm& vm, std::string_view does) {
  change.vm_event("guest", vm).text("does", does).number("memory_bytes", assigned_memory(vm));
}

// The task ends when the guest has begun: nobody outside waits for what it does.
void guest_does(Change& change, const pb::Vm& vm, const std::string& does) {
  const TaskId task = accept_for_guest(change, vm, does);
  tell_of_guest(change, vm, does);
  change.complete(task, VMTaskResult::kSuccess);
}

std::optional<Error> growth_refused(const ClusterState& state, const pb::Vm& vm, std::uint64_t to) {
  const std::uint64_t least = vm.config().memory_bytes();
  const std::uint64_t most =
      state.property(ObjectKind::kVm, vm.name(), "MaximumMemory").number() * kMebibyte;
  if (to < least) {
    return Error{Code::kInvalidParameter,
                 "VM '" + vm.name() + "' cannot shrink below its startup memory of " +
                     show_mebibytes(least) + ".",
                 "Give at least that with --to."};
  }
  if (most == 0 || to <= most) return std::nullopt;
  return Error{Code::kInvalidParameter,
               "The MaximumMemory of VM '" + vm.name() + "' is " + show_mebibytes(most) + ".",
               "Give a smaller size, or raise MaximumMemory."};
}

}  // namespace

void apply_hang_guest(Change& change, const pb::Request::HangGuest& request) {
  std::optional<pb::Vm> vm = able_guest(change, request.vm());
  if (!vm) return;
  vm->set_is_hung(true);
  vm->set_unwell_since_ns(change.state().policy_time());
  guest_does(change, *vm, "hang");
  change.put(*std::move(vm));
}

void apply_fail_application(Change& change, const pb::Request::FailApplication& request) {
  std::optional<pb::Vm> vm = able_guest(change, request.vm());
  if (!vm) return;
  if (!vm->has_failed_application()) vm->set_unwell_since_ns(change.state().policy_time());
  vm->set_has_failed_application(true);
  guest_does(change, *vm, "fail-application");
  change.put(*std::move(vm));
}

void apply_recover_guest(Change& change, const pb::Request::RecoverGuest& request) {
  // A hung guest can recover while its VM is busy. A shutdown may even be waiting for that.
  const pb::Vm* found = change.state().vm(request.vm());
  const bool would_run = found != nullptr && found->is_hung() &&
                         found->want() == pb::GUEST_RUNNING &&
                         !is_out_of_reach(change.state(), *found);
  std::optional<pb::Vm> vm = would_run ? *found : able_guest(change, request.vm(), true);
  if (!vm) return;
  make_well(*vm);
  guest_does(change, *vm, "recover");
  change.put(*std::move(vm));
}

void apply_restart_guest(Change& change, const pb::Request::RestartGuest& request) {
  std::optional<pb::Vm> vm = able_guest(change, request.vm());
  if (!vm) return;
  guest_does(change, *vm, "restart");
  change.begin(*vm, VmMethod::kRestart, 0);
  change.put(*std::move(vm));
}

void apply_shut_down_guest(Change& change, const pb::Request::ShutDownGuest& request) {
  std::optional<pb::Vm> vm = able_guest(change, request.vm());
  if (!vm) return;
  guest_does(change, *vm, "shutdown");
  if (vm->is_unclustered() ||
      change.state().property(ObjectKind::kVm, vm->name(), "ShutdownAction").number() == 0) {
    note_persistent_state(change, vm->name(), false);
  } else {
    vm->set_asked_to_fail(true);
    vm->set_fails_because("Its guest has shut down (ShutdownAction).");
  }
  change.begin(*vm, VmMethod::kForceShutdown, 0);
  change.put(*std::move(vm));
}

void apply_grow_guest(Change& change, const pb::Request::GrowGuest& request) {
  std::optional<pb::Vm> vm = able_guest(change, request.vm());
  if (!vm) return;
  const ClusterState& state = change.state();
  const std::uint64_t to = request.memory_bytes();
  if (const auto error = growth_refused(state, *vm, to)) return change.refuse(*error);
  const TaskId task = accept_for_guest(change, *vm, "grow");
  const pb::Node& owner = *state.node(vm->owner());
  const std::uint64_t most = assigned_memory(*vm) + state.memory_free(owner);
  if (to > most) {
    return change.complete(task, VMTaskResult::kOutOfMemoryError,
                           {Code::kNoSystemResources,
                            owner.name() + " has at most " + show_mebibytes(most) +
                                " of memory for VM '" + vm->name() + "'.",
                            "Migrate it, or stop another VM there."});
  }
  vm->set_grown_bytes(to - vm->config().memory_bytes());
  tell_of_guest(change, *vm, "grow");
  change.complete(task, VMTaskResult::kSuccess);
  change.put(*std::move(vm));
}

void make_well(pb::Vm& vm) {
  vm.clear_is_hung();
  vm.clear_has_failed_application();
  vm.clear_unwell_since_ns();
}

}  // namespace failsim
