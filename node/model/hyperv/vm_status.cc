#include "node/model/hyperv/vm_status.h"

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/state/job_row.h"
#include "cluster/state/outages.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_row.h"

namespace failsim::model {
namespace {

// The codes are those of Msvm_ComputerSystem.OperationalStatus, and the names are those of the .NET
// enumeration VMOperationalStatus. Only the enumeration has CriticalIoError.
struct VmStatus {
  std::uint16_t code;
  std::string_view name;
  std::string_view text;
};

constexpr VmStatus kOperatingNormally = {2, "Ok", "Operating normally"};

bool is_paused_on_storage(const ClusterState& state, const pb::Vm& vm) {
  return diagnosis::storage_reason(state, vm) == diagnosis::ReasonId::kVmPausedOnStorage;
}

VmStatus primary_vm_status(const ClusterState& state, const pb::Vm& vm) {
  if (!diagnosis::storage_reason(state, vm))
    return open_wait(vm) != nullptr ? VmStatus{3, "Degraded", "Degraded"} : kOperatingNormally;
  const std::optional<VmFile> lost = lost_file(state, vm);
  if (lost && lost->kind == VmFile::Kind::kConfiguration)
    return {3, "Degraded", "Cannot connect to virtual machine configuration storage"};
  return is_paused_on_storage(state, vm) ? VmStatus{3, "Degraded", "Degraded"} : kOperatingNormally;
}

std::optional<VmStatus> secondary_vm_status(const ClusterState& state, const pb::Vm& vm) {
  if (is_paused_on_storage(state, vm))
    return VmStatus{32795, "CriticalIoError", "Disk(s) encountered critical IO errors"};
  const pb::Task* task = state.job_of(vm);
  if (task != nullptr && task->job().phase() != 0) {
    return VmStatus{32774, "MigratingVirtualMachine",
                    stands_still(standing_of(task->job()).state)
                        ? "Migrating virtual machine (suspended)"
                        : "Migrating virtual machine"};
  }
  if (state_of(vm) == VmState::kMergingDrives)
    return VmStatus{32772, "MergingDisks", "Merging disks"};
  if (vm.waits_for_room() && vm.starts_at_ns() > state.policy_time())
    return VmStatus{32771, "WaitingToStart", "Waiting to start"};
  return std::nullopt;
}

template <auto kMember>
Value vm_status_list(const Object& vm) {
  std::vector<Value> list;
  list.emplace_back(primary_vm_status(vm.state(), *vm.group).*kMember);
  if (const auto secondary = secondary_vm_status(vm.state(), *vm.group))
    list.emplace_back((*secondary).*kMember);
  return list;
}

}  // namespace

bool is_health_critical(const ClusterState& state, const pb::Vm& vm) {
  return primary_vm_status(state, vm).code != kOperatingNormally.code;
}

Value vm_health_state(const Object& vm) {
  return is_health_critical(vm.state(), *vm.group) ? 25U : 5U;
}

Value vm_status_codes(const Object& vm) {
  return vm_status_list<&VmStatus::code>(vm);
}

Value vm_status_names(const Object& vm) {
  return vm_status_list<&VmStatus::name>(vm);
}

Value vm_status_texts(const Object& vm) {
  return vm_status_list<&VmStatus::text>(vm);
}

}  // namespace failsim::model
