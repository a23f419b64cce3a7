#include "cluster/state/vm_hardware.h"

#include <utility>

#include "cluster/hardware/hardware.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/disks.h"

namespace failsim {

const RowPtr<pb::Hardware>& shared_hardware(const ClusterState& state, const std::string& vm) {
  static const RowPtr<pb::Hardware> kDefault = [] {
    pb::Hardware hardware;
    *hardware.mutable_settings() = default_settings();
    return shared_row(std::move(hardware));
  }();
  const auto found = state.hardware().find(vm);
  return found == state.hardware().end() ? kDefault : found->second.shared();
}

const pb::Hardware& hardware_row(const ClusterState& state, const std::string& vm) {
  return *shared_hardware(state, vm);
}

std::string switch_of(const ClusterState& state, const std::string& vm,
                      const pb::Adapter& adapter) {
  if (adapter.slot() != 0) return adapter.options().switch_name();
  return state.property(ObjectKind::kVm, vm, "VirtualSwitch").text();
}

pb::StartAction start_action_of(const pb::Vm& vm, const pb::Hardware& hardware) {
  const pb::VmOptions& options = hardware.settings().options();
  if (options.has_start_action()) return options.start_action();
  return vm.is_unclustered() ? pb::AT_START_START_IF_RUNNING : default_options().start_action();
}

std::string configuration_folder(const ClusterState& state, const pb::Vm& vm,
                                 const pb::Hardware& hardware) {
  std::string folder = state.property(ObjectKind::kVm, vm.name(), "VmStoreRootPath").text();
  if (folder.empty()) folder = hardware.settings().path();
  return folder.empty() ? own_folder(vm) : folder;
}

std::optional<Value> hardware_view(const ClusterState& state, const std::string& object,
                                   std::string_view property) {
  if (property == kDisksJson) {
    if (state.disks().empty()) return std::nullopt;
    std::vector<pb::Disk> disks;
    for (const auto& [key, disk] : state.disks()) disks.push_back(*disk);
    return Value::sz(disks_json(disks));
  }
  const bool is_view = (property == kHardwareJson || property == kCheckpointsJson) &&
                       state.hardware().contains(object);
  if (!is_view) return std::nullopt;
  const pb::Hardware& hardware = hardware_row(state, object);
  return Value::sz(property == kHardwareJson ? hardware_json(hardware)
                                             : checkpoints_json(hardware));
}

}  // namespace failsim
