#include "cluster/apply/operation_needs.h"

#include <set>
#include <string>
#include <vector>

#include "cluster/apply/volume.h"
#include "cluster/hardware/hardware.h"
#include "cluster/state/disks.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/vm_files.h"

namespace failsim {
namespace {

// What a request works on.
struct Operands {
  std::string vm = {};                  // The VM's host writes its configuration.
  bool uses_all_disks = false;          // The host also works on the VM's disks.
  std::vector<std::string> files = {};  // These paths are as they were typed.
  std::string folder = {};
  std::string open_disk = {};  // The host of each running VM that has this disk changes it.
};

Operands operands_of_new_vm(const ClusterState& state, const pb::Request::CreateVm& create) {
  const pb::Request::FirstHardware& first = create.hardware();
  const std::string own =
      volume_folder(create.volume().empty() ? first_volume(state) : create.volume());
  const bool has_own_disk = first.disk().empty() && !first.no_disk();
  return {.files = {has_own_disk ? own + "\\" + create.name() + ".vhdx" : first.disk()},
          .folder = first.folder().empty() ? own : first.folder()};
}

Operands operands_of(const ClusterState& state, const pb::Request& request) {
  switch (request.body_case()) {
    case pb::Request::kCreateVm:
      return operands_of_new_vm(state, request.create_vm());
    case pb::Request::kSetVm:
      // Clustering is the cluster's own work, and has its own checks.
      if (request.set_vm().has_clustered()) return {};
      return {.vm = request.set_vm().vm(), .folder = request.set_vm().folder()};
    case pb::Request::kSetGuestData:
      return {.vm = request.set_guest_data().vm()};
    case pb::Request::kAddAdapter:
      return {.vm = request.add_adapter().vm()};
    case pb::Request::kSetAdapter:
      return {.vm = request.set_adapter().vm()};
    case pb::Request::kRemoveAdapter:
      return {.vm = request.remove_adapter().vm()};
    case pb::Request::kAddDrive:
      return {.vm = request.add_drive().vm(), .files = {request.add_drive().path()}};
    case pb::Request::kSetDrive:
      return {.vm = request.set_drive().vm(), .files = {request.set_drive().path()}};
    case pb::Request::kRemoveDrive:
      return {.vm = request.remove_drive().vm()};
    case pb::Request::kRenameCheckpoint:
      return {.vm = request.rename_checkpoint().vm()};
    case pb::Request::kCreateCheckpoint:
      return {.vm = request.create_checkpoint().vm(), .uses_all_disks = true};
    case pb::Request::kRestoreCheckpoint:
      return {.vm = request.restore_checkpoint().vm(), .uses_all_disks = true};
    case pb::Request::kDeleteCheckpoint:
      return {.vm = request.delete_checkpoint().vm(), .uses_all_disks = true};
    case pb::Request::kCreateDisk:
      return {.files = {request.create_disk().path(), request.create_disk().parent()}};
    case pb::Request::kDeleteDisk:
      return {.files = {request.delete_disk().path()}};
    case pb::Request::kResizeDisk:
      return {.files = {request.resize_disk().path()}, .open_disk = request.resize_disk().path()};
    case pb::Request::kSetDisk:
      return {.files = {request.set_disk().path(), request.set_disk().to()},
              .open_disk = request.set_disk().path()};
    default:
      return {};
  }
}

// Returns an empty path if the typed one is absent or invalid.
std::string absolute_path(const ClusterState& state, const std::string& typed) {
  if (typed.empty()) return "";
  Result<std::string> path = parse_path(typed, first_volume(state), {".vhdx", ".vhd", ".iso"});
  return path ? path.take() : "";
}

std::optional<Error> unless_host_is_up(const ClusterState& state, const pb::Vm& vm) {
  if (owner_lives(state, vm)) return std::nullopt;
  return Error{
      Code::kNodeNotAvailable,
      "The host of VM '" + vm.name() + "', " + state.names().node(vm.owner()) + ", is not Up.",
      vm.is_unclustered() ? "Reconnect or start the node."
                          : "Start the node, or wait until the VM has failed over."};
}

std::optional<Error> unmet_need_of_vm(const ClusterState& state, const pb::Vm& vm,
                                      bool uses_all_disks) {
  // A role that no other node can take stays with its lost owner. Its settings remain open, so
  // that an operator can make it fit.
  const bool is_stranded =
      !holds_memory(vm) && !vm.is_unclustered() && !state.node(vm.owner())->isolated();
  if (uses_all_disks || !is_stranded) {
    if (auto error = unless_host_is_up(state, vm)) return error;
  }
  const pb::SharedVolume* lost = lost_volume(state, vm);
  if (lost == nullptr) return std::nullopt;
  return volume_unavailable(state,
                            uses_all_disks ? lost->name() : files_of(state, vm).front().volume);
}

// Returns the VMs that have the disk open.
std::vector<const pb::Vm*> users_of_disk(const ClusterState& state, const std::string& typed) {
  const std::string path = absolute_path(state, typed);
  const std::optional<DiskFile> file = path.empty() ? std::nullopt : find_disk(state, path);
  if (!file) return {};
  std::set<std::string> names = state.file_index().vms_using(path);
  if (file->owner != nullptr) names.insert(file->owner->name());
  std::vector<const pb::Vm*> users;
  for (const std::string& name : names) {
    if (holds_memory(*state.vm(name))) users.push_back(state.vm(name));
  }
  return users;
}

}  // namespace

std::set<NodeId> acknowledging_hosts(const ClusterState& state, const pb::Request& request) {
  if (request.has_create_vm()) return {};
  const Operands operands = operands_of(state, request);
  std::vector<const pb::Vm*> vms = users_of_disk(state, operands.open_disk);
  if (!operands.vm.empty()) vms.push_back(state.vm(state.vm_name(operands.vm)));
  std::set<NodeId> hosts;
  for (const pb::Vm* vm : vms) {
    if (vm != nullptr && owner_lives(state, *vm)) hosts.insert(vm->owner());
  }
  return hosts;
}

Error not_acknowledged_by(const pb::Node& host) {
  if (is_storage_silent(host)) return storage_is_silent(host);
  return {Code::kNodeNotAvailable,
          "The host " + host.name() + " has not acknowledged the request, so nothing was changed.",
          "The host may be dead, frozen or without storage. See 'failsim status'."};
}

std::optional<Error> unmet_need_of(const ClusterState& state, const pb::Request& request) {
  const Operands operands = operands_of(state, request);
  if (const pb::Vm* vm = operands.vm.empty() ? nullptr : state.vm(operands.vm)) {
    if (auto error = unmet_need_of_vm(state, *vm, operands.uses_all_disks)) return error;
  }
  for (const pb::Vm* user : users_of_disk(state, operands.open_disk)) {
    if (auto error = unless_host_is_up(state, *user)) return error;
  }
  if (are_all_volumes_usable(state)) return std::nullopt;
  for (const std::string& typed : operands.files) {
    const std::string volume = volume_of_path(state, absolute_path(state, typed));
    if (auto error = volume_unavailable(state, volume)) return error;
  }
  return volume_unavailable(state, volume_of_path(state, as_folder(operands.folder)));
}

}  // namespace failsim
