#include "cluster/state/vm_files.h"

#include <algorithm>
#include <set>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/disks.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

constexpr std::string_view kStoreRoot = "VmStoreRootPath";

// Most VMs have the default hardware, and this spares them the work on paths.
bool has_only_own_files(const ClusterState& state, const pb::Vm& vm) {
  return !state.hardware().contains(vm.name()) &&
         !state.is_set(ObjectKind::kVm, vm.name(), kStoreRoot);
}

bool is_on_local_drive(const ClusterState& state, const pb::Vm& vm, const std::string& path) {
  if (path.size() < 2 || path[1] != ':') return false;
  if (ascii_lower(path[0]) == 'c') return !folded(path).starts_with(folded(volume_folder("")));
  // Another drive may be a clustered disk, which moves with the group.
  return std::ranges::count(state.resources_of(vm.name()), kPhysicalDisk, &pb::Resource::type) == 0;
}

}  // namespace

bool are_all_volumes_usable(const ClusterState& state) {
  return std::ranges::all_of(
      state.volumes(), [](const auto& row) { return row.second->state() >= pb::VOLUME_ACTIVE; });
}

const pb::SharedVolume* if_unavailable(const ClusterState& state, const std::string& volume) {
  const auto row = state.volumes().find(volume);
  const bool is_lost =
      row != state.volumes().end() && row->second->state() == pb::VOLUME_UNAVAILABLE;
  return is_lost ? row->second.get() : nullptr;
}

std::vector<VmFile> files_of(const ClusterState& state, const pb::Vm& vm) {
  using enum VmFile::Kind;
  if (vm.only_group()) return {};
  if (has_only_own_files(state, vm)) {
    return {{kConfiguration, own_folder(vm), volume_of(vm), false},
            {kDisk, own_disk_path(vm), volume_of(vm), false}};
  }
  std::vector<VmFile> files;
  const auto add = [&](VmFile::Kind kind, const std::string& path) {
    const std::string full = kind == kConfiguration ? as_folder(path) : path;
    files.push_back({kind, path, volume_of_path(state, full), is_on_local_drive(state, vm, full)});
  };
  const pb::Hardware& hardware = hardware_row(state, vm.name());
  add(kConfiguration, configuration_folder(state, vm, hardware));
  // The StoragePaths of the nodes say which of them can reach a VmStoreRootPath.
  if (files.front().path != hardware.settings().path()) files.front().is_local = false;
  std::set<std::string> seen;
  for (const pb::Drive& drive : hardware.settings().drives()) {
    for (std::string path = path_in(drive, vm); !path.empty() && seen.insert(path).second;) {
      add(drive.is_dvd() ? kImage : kDisk, path);
      const auto disk = state.disks().find(folded(path));
      path = disk == state.disks().end() ? "" : disk->second->parent();
    }
  }
  return files;
}

std::string describe(const VmFile& file) {
  constexpr std::string_view kNouns[] = {"configuration ", "disk ", "image "};
  return std::string(kNouns[static_cast<std::size_t>(file.kind)]) + file.path;
}

std::vector<std::string> volumes_of(const ClusterState& state, const pb::Vm& vm) {
  if (!vm.only_group() && has_only_own_files(state, vm)) return {volume_of(vm)};
  std::vector<std::string> volumes;
  for (VmFile& file : files_of(state, vm)) {
    if (file.kind == VmFile::Kind::kImage || file.volume.empty()) continue;
    if (std::ranges::count(volumes, file.volume) == 0) volumes.push_back(std::move(file.volume));
  }
  return volumes;
}

bool has_usable_volumes(const ClusterState& state, const pb::Vm& vm) {
  return are_all_volumes_usable(state) ||
         std::ranges::all_of(volumes_of(state, vm),
                             [&state](const std::string& one) { return is_usable(state, one); });
}

const pb::SharedVolume* lost_volume(const ClusterState& state, const pb::Vm& vm) {
  if (are_all_volumes_usable(state)) return nullptr;
  const pb::SharedVolume* first = nullptr;
  for (const std::string& name : volumes_of(state, vm)) {
    const pb::SharedVolume* lost = if_unavailable(state, name);
    if (lost != nullptr && (first == nullptr || lost->since_ns() < first->since_ns())) first = lost;
  }
  return first;
}

std::optional<VmFile> lost_file(const ClusterState& state, const pb::Vm& vm) {
  if (are_all_volumes_usable(state)) return std::nullopt;
  for (VmFile& file : files_of(state, vm)) {
    if (if_unavailable(state, file.volume) != nullptr) return std::move(file);
  }
  return std::nullopt;
}

std::optional<VmFile> local_file(const ClusterState& state, const pb::Vm& vm) {
  if (!state.hardware().contains(vm.name())) return std::nullopt;
  for (VmFile& file : files_of(state, vm)) {
    if (file.is_local) return std::move(file);
  }
  return std::nullopt;
}

std::string local_file_warning(const ClusterState& state, const pb::Vm& vm) {
  const std::optional<VmFile> file = vm.is_unclustered() ? std::nullopt : local_file(state, vm);
  if (!file) return "";
  return "VM '" + vm.name() + "' cannot leave its node: its " + describe(*file) +
         " is on a local drive.";
}

std::vector<std::string> vms_on_volume(const ClusterState& state, const std::string& volume) {
  std::set<std::string> found = state.file_index().vms_on(volume);
  for (std::string& name : state.objects_with(ObjectKind::kVm, kStoreRoot)) {
    const std::string folder = as_folder(state.property(ObjectKind::kVm, name, kStoreRoot).text());
    if (volume_of_path(state, folder) == volume) found.insert(std::move(name));
  }
  return {found.begin(), found.end()};
}

}  // namespace failsim
