#include "cluster/state/disks.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

// The size that Hyper-V Manager proposes for a new disk.
constexpr std::uint64_t kOwnDiskBytes = 127 * kGibibyte;

std::optional<DiskFile> own_disk_of(const ClusterState& state, const pb::Vm& vm) {
  const pb::Hardware& hardware = hardware_row(state, vm.name());
  if (!has_own_disk(hardware.settings())) return std::nullopt;
  DiskFile file{
      {}, state.property(ObjectKind::kVm, vm.name(), "DiskSize").number() * kMebibyte, &vm};
  const std::uint64_t size = hardware.own_disk_bytes();
  file.disk.set_path(own_disk_path(vm));
  file.disk.set_size_bytes(std::max(size == 0 ? kOwnDiskBytes : size, file.file_bytes));
  return file;
}

// Returns the position of the backslash that follows the name of the volume.
std::size_t end_of_volume(const std::string& path) {
  return path.find('\\', kVolumesRoot.size() + 1);
}

}  // namespace

std::string own_folder(const pb::Vm& vm) {
  return volume_folder(volume_of(vm)) + "\\" + guest_name_of(vm);
}

std::string own_disk_path(const pb::Vm& vm) {
  return own_folder(vm) + "\\" + guest_name_of(vm) + ".vhdx";
}

bool has_own_disk(const pb::VmSettings& settings) {
  return std::ranges::any_of(settings.drives(), &pb::Drive::has_own_disk);
}

std::string path_in(const pb::Drive& drive, const pb::Vm& vm) {
  return drive.has_own_disk() ? own_disk_path(vm) : drive.path();
}

std::uint64_t file_bytes_of(const pb::Disk& disk) {
  if (disk.type() == pb::DISK_FIXED) return disk.size_bytes();
  const std::string_view written = passive::value_in(disk.settings(), "WrittenBytes");
  return std::max(4 * kMebibyte, parse_count(written, 0, passive::kAny64).value());
}

std::string volume_of_path(const ClusterState& state, const std::string& path) {
  const std::size_t begin = kVolumesRoot.size() + 1;
  const std::size_t end = end_of_volume(path);
  const bool is_below_root =
      std::ranges::equal(path.substr(0, begin), volume_folder(""), {}, ascii_lower, ascii_lower);
  if (end == std::string::npos || !is_below_root) return "";
  std::string volume = volume_called(state, path.substr(begin, end - begin));
  return state.has(ObjectKind::kVolume, volume) ? volume : "";
}

std::vector<DiskFile> all_disks(const ClusterState& state) {
  std::vector<DiskFile> files;
  for (const auto& [name, vm] : state.vms()) {
    if (std::optional<DiskFile> own = own_disk_of(state, *vm)) files.push_back(*std::move(own));
  }
  for (const auto& [key, disk] : state.disks()) files.push_back({*disk, file_bytes_of(*disk)});
  return files;
}

std::optional<DiskFile> find_disk(const ClusterState& state, const std::string& path) {
  const std::string key = folded(path);
  if (const auto row = state.disks().find(key); row != state.disks().end()) {
    return DiskFile{*row->second, file_bytes_of(*row->second)};
  }
  const std::string file = path.substr(path.rfind('\\') + 1);
  const std::string stem = file.substr(0, file.rfind('.'));
  for (const pb::Vm* vm : {state.vm_of_guest(stem), state.vm(state.vm_name(stem))}) {
    if (vm == nullptr || folded(own_disk_path(*vm)) != key) continue;
    if (std::optional<DiskFile> own = own_disk_of(state, *vm)) return own;
  }
  return std::nullopt;
}

const pb::Node* mounting_node(const ClusterState& state, const pb::Disk& disk) {
  const std::string name(passive::value_in(disk.settings(), "MountedOn"));
  return name.empty() ? nullptr : state.node_named(name);
}

Error no_such_disk(const std::string& path) {
  return {Code::kFileNotFound, "'" + path + "' is not an existing virtual hard disk file.",
          "See 'failsim disk list'."};
}

std::map<std::string, std::vector<const pb::Vm*>> disk_users(const ClusterState& state) {
  std::map<std::string, std::vector<const pb::Vm*>> users;
  for (const auto& [vm, hardware] : state.hardware()) {
    for (const pb::Drive& drive : hardware->settings().drives()) {
      if (!drive.is_dvd() && !drive.has_own_disk())
        users[folded(drive.path())].push_back(state.vm(vm));
    }
  }
  return users;
}

std::vector<const pb::Disk*> disks_to_move(const ClusterState& state, const pb::Vm& vm,
                                           const std::string& volume) {
  std::vector<const pb::Disk*> disks;
  for (const pb::Drive& drive : hardware_row(state, vm.name()).settings().drives()) {
    const auto row =
        drive.path().empty() ? state.disks().end() : state.disks().find(folded(drive.path()));
    if (row == state.disks().end()) continue;
    const std::string from = volume_of_path(state, drive.path());
    if (!from.empty() && from != volume) disks.push_back(row->second.get());
  }
  return disks;
}

std::string path_on(const std::string& path, const std::string& volume) {
  return volume_folder(volume) + path.substr(std::min(end_of_volume(path), path.size()));
}

}  // namespace failsim
