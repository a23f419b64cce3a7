#include "cluster/state/vm_row.h"

#include <cassert>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/state/resource_view.h"

namespace failsim {

bool same_epoch(const pb::Epoch& a, const pb::Epoch& b) {
  return a.recovery() == b.recovery() && a.counter() == b.counter();
}

Epoch epoch_of(const pb::Epoch& epoch) {
  return {epoch.recovery(), epoch.counter()};
}

void set_epoch(pb::Epoch* to, const Epoch& epoch) {
  to->set_recovery(epoch.recovery);
  to->set_counter(epoch.counter);
}

VmState state_of(const pb::Vm& vm) {
  const auto state = vm_state_of(vm.state());
  assert(state.has_value());
  return *state;
}

const Plan& plan_under_way(const pb::Vm& vm) {
  assert(vm.has_operation());
  const auto method = vm_method_of(vm.operation().method());
  const auto from = vm_state_of(vm.operation().from_state());
  assert(method.has_value());
  assert(from.has_value());
  return *plan_of(*method, *from, vm.name()).value();
}

bool is_off(const pb::Vm& vm) {
  return !needs_memory(vm) && !vm.has_operation() && vm.job() == 0 && !vm.left_failed();
}

bool keeps_node_in_use(const ClusterState& state, const pb::Vm& group) {
  if (group.is_unclustered()) return false;
  return is_active(state, group) && (!group.only_group() || owner_lives(state, group));
}

bool is_starting(const pb::Vm& vm) {
  if (!vm.has_operation()) return false;
  const VmMethod method = plan_under_way(vm).method;
  return method == VmMethod::kStartUp || method == VmMethod::kReset || method == VmMethod::kRestart;
}

bool is_restoring(const pb::Vm& vm) {
  return vm.has_operation() && plan_under_way(vm).method == VmMethod::kStartUp &&
         plan_under_way(vm).from == VmState::kSaved;
}

pb::Failure failure_of(VMTaskResult result, std::string message, std::string next) {
  pb::Failure failure;
  failure.set_result(number(result));
  failure.set_message(std::move(message));
  failure.set_next(std::move(next));
  return failure;
}

VMTaskResult result_of(const pb::Failure& failure) {
  return task_result_of(failure.result()).value_or(VMTaskResult::kUnexpectedError);
}

Error error_of(const pb::Failure& failure) {
  const auto with = [&failure](Code code) {
    return Error{code, failure.message(), failure.next()};
  };
  if (failure.result() == 0 && failure.message().empty()) return {};
  switch (result_of(failure)) {
    case VMTaskResult::kOutOfMemoryError:
      return with(Code::kNoSystemResources);
    case VMTaskResult::kDiskRelatedError:
      return with(Code::kWriteFault);
    case VMTaskResult::kTimeOutError:
      return with(Code::kTimeout);
    default:
      return with(Code::kOperationAborted);
  }
}

std::optional<Error> vm_busy(const pb::Vm& vm) {
  if (vm.has_operation()) {
    return Error{Code::kInvalidState,
                 "VM '" + vm.name() + "' is " + std::string(name(state_of(vm))) +
                     ": another operation is under way.",
                 "Wait for it: 'failsim task list' names it."};
  }
  if (vm.job() != 0) {
    return Error{
        Code::kInvalidState,
        "VM '" + vm.name() + "' is being migrated (job " + std::to_string(vm.job()) + ").",
        "Wait for the migration, or run 'failsim migrate cancel " + quoted_name(vm.name()) + "'."};
  }
  if (vm.has_storage_move()) {
    const std::string task = std::to_string(vm.storage_move().task());
    return Error{Code::kInvalidState,
                 "The files of VM '" + vm.name() + "' are being moved (task " + task + ").",
                 "Wait for that, or run 'failsim task cancel " + task + "'."};
  }
  return std::nullopt;
}

}  // namespace failsim
