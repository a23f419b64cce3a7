#include "cluster/apply/disks.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/apply/hardware_edit.h"
#include "cluster/apply/storage_move.h"
#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/state/disks.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {
namespace {

Result<std::string> unused_disk_path(const ClusterState& state, const std::string& typed) {
  Result<std::string> path = parse_path(typed, first_volume(state));
  if (!path || !find_disk(state, path.value())) return path;
  return Error{Code::kFileExists, "The file '" + path.value() + "' exists.",
               "Choose another path."};
}

Result<DiskFile> existing_disk(const ClusterState& state, const std::string& typed) {
  const Result<std::string> path = parse_path(typed, first_volume(state));
  if (!path) return path.error();
  std::optional<DiskFile> file = find_disk(state, path.value());
  if (!file) return no_such_disk(path.value());
  return *std::move(file);
}

std::optional<Error> disk_space_refused(const ClusterState& state, const pb::Disk& disk,
                                        std::uint64_t bytes) {
  const std::string volume = volume_of_path(state, disk.path());
  if (volume.empty() || bytes == 0) return std::nullopt;
  const bool is_unlimited = state.property(ObjectKind::kVolume, volume, "Size").number() == 0;
  if (is_unlimited && disk.type() != pb::DISK_FIXED) return std::nullopt;
  if (bytes <= bytes_free(state, volume)) return std::nullopt;
  return Error{Code::kDiskFull,
               "Volume '" + volume + "' has insufficient free space for '" + disk.path() + "'.",
               "Choose another volume, or raise the Size of this one."};
}

std::optional<Error> unless_childless(const ClusterState& state, const std::string& path) {
  const std::string key = folded(path);
  for (const auto& [other, disk] : state.disks()) {
    if (disk->parent().empty() || folded(disk->parent()) != key) continue;
    return Error{Code::kSharingViolation, "'" + path + "' is the parent of '" + disk->path() + "'.",
                 "Delete the differencing disk first."};
  }
  return std::nullopt;
}

void report_disk(Change& change, const std::string& path, std::string_view what) {
  change.event("disk", "disk/" + path).text("change", what);
}

// Returns the current settings and those of every checkpoint.
std::vector<pb::VmSettings*> all_settings(pb::Hardware& hardware) {
  std::vector<pb::VmSettings*> all = {hardware.mutable_settings()};
  for (pb::Checkpoint& one : *hardware.mutable_checkpoints()) all.push_back(one.mutable_settings());
  return all;
}

// Writes the row only if a path changes.
void move_drives(ClusterState& state, pb::Hardware hardware,
                 const std::function<std::string(const std::string&)>& moved) {
  bool has_changed = false;
  const auto update = [&](std::string& path) {
    if (path.empty()) return;
    std::string next = moved(path);
    has_changed = has_changed || next != path;
    path = std::move(next);
  };
  for (pb::VmSettings* settings : all_settings(hardware)) {
    update(*settings->mutable_path());
    for (pb::Drive& drive : *settings->mutable_drives()) update(*drive.mutable_path());
  }
  if (has_changed) state.put(std::move(hardware));
}

// Makes a VM refer to its own disk by path, as it refers to a created disk.
void disown(ClusterState& state, const DiskFile& file) {
  if (file.owner == nullptr) return;
  pb::Hardware hardware = hardware_row(state, file.owner->name());
  hardware.set_vm(file.owner->name());
  for (pb::VmSettings* settings : all_settings(hardware)) {
    for (pb::Drive& drive : *settings->mutable_drives()) {
      if (drive.has_own_disk()) drive.set_path(file.disk.path());
      drive.clear_has_own_disk();
    }
  }
  state.put(std::move(hardware));
}

pb::Disk as_row(const DiskFile& file) {
  pb::Disk disk = file.disk;
  if (file.owner != nullptr)
    disk.set_settings("WrittenBytes=" + std::to_string(std::min(file.file_bytes, passive::kAny64)));
  return disk;
}

Result<std::string> move_target(const ClusterState& state, pb::Disk disk,
                                const std::string& typed) {
  if (typed.empty()) return disk.path();
  Result<std::string> path = unused_disk_path(state, typed);
  if (!path || volume_of_path(state, path.value()) == volume_of_path(state, disk.path()))
    return path;
  disk.set_path(path.value());
  if (auto error = disk_space_refused(state, disk, file_bytes_of(disk))) return *error;
  return path;
}

}  // namespace

Error disk_in_use(const std::string& path, const pb::Vm& user) {
  return {Code::kSharingViolation, "'" + path + "' is in use by VM '" + user.name() + "'.",
          "Detach it first: see 'failsim drive list'."};
}

Result<pb::Disk> new_disk(const ClusterState& state, const pb::Request::CreateDisk& request) {
  const Result<std::string> path = unused_disk_path(state, request.path());
  if (!path) return path.error();
  pb::Disk disk;
  disk.set_path(path.value());
  disk.set_size_bytes(request.size_bytes());
  disk.set_type(request.fixed() ? pb::DISK_FIXED : pb::DISK_DYNAMIC);
  Result<std::string> settings = passive::merged(passive::Part::kDisk, "", request.settings());
  if (!settings) return settings.error();
  disk.set_settings(settings.take());
  if (!request.parent().empty()) {
    if (request.fixed() || request.size_bytes() != 0) {
      return Error{Code::kInvalidParameter, "A differencing disk has the size of its parent.",
                   "Leave --size and --fixed out."};
    }
    const Result<DiskFile> parent = existing_disk(state, request.parent());
    if (!parent) return parent.error();
    disk.set_type(pb::DISK_DIFFERENCING);
    disk.set_parent(parent.value().disk.path());
    disk.set_size_bytes(parent.value().disk.size_bytes());
  }
  if (auto error = disk_size_refused(disk.size_bytes())) return *error;
  if (auto error = disk_space_refused(state, disk, file_bytes_of(disk))) return *error;
  return disk;
}

void put_new_disk(Change& change, pb::Disk disk) {
  report_disk(change, disk.path(), "create");
  change.state().put(std::move(disk));
}

void delete_disks_of(Change& change, const pb::Vm& vm) {
  ClusterState& state = change.state();
  auto users = disk_users(state);
  for (const pb::Drive& drive : hardware_row(state, vm.name()).settings().drives()) {
    const std::string key = folded(drive.path());
    if (!state.disks().contains(key) || users[key].size() > 1 || unless_childless(state, key))
      continue;
    report_disk(change, drive.path(), "delete");
    state.erase_disk(key);
  }
}

void move_paths(Change& change, const std::function<std::string(const std::string&)>& moved) {
  ClusterState& state = change.state();
  for (const auto& [key, row] : SharedMap(state.disks())) {
    pb::Disk disk = *row;
    disk.set_path(moved(row->path()));
    if (!row->parent().empty()) disk.set_parent(moved(row->parent()));
    if (disk.path() == row->path() && disk.parent() == row->parent()) continue;
    state.erase_disk(key);
    state.put(std::move(disk));
  }
  for (const auto& [vm, row] : SharedMap(state.hardware())) move_drives(state, *row, moved);
}

void separate_own_disk(ClusterState& state, const pb::Vm& vm) {
  const std::optional<DiskFile> file = find_disk(state, own_disk_path(vm));
  if (!file || file->owner == nullptr) return;
  disown(state, *file);
  state.put(as_row(*file));
}

void move_other_files(ClusterState& state, const pb::Vm& vm, const std::string& volume,
                      bool keeps_disks) {
  const auto moved = [&](const std::string& path) {
    const std::string from = volume_of_path(state, as_folder(path));
    const bool stays = from.empty() || folded(path).ends_with(".iso") || find_disk(state, path) ||
                       (keeps_disks && path != hardware_row(state, vm.name()).settings().path());
    return stays ? path : path_on(path, volume);
  };
  move_drives(state, hardware_row(state, vm.name()), moved);
}

void apply_create_disk(Change& change, const pb::Request::CreateDisk& request) {
  const Result<pb::Disk> disk = new_disk(change.state(), request);
  if (!disk) return change.refuse(disk.error());
  put_new_disk(change, disk.value());
  change.accept_as_done("create", "disk/" + disk.value().path());
}

void apply_resize_disk(Change& change, const pb::Request::ResizeDisk& request) {
  ClusterState& state = change.state();
  const Result<DiskFile> file = existing_disk(state, request.path());
  if (!file) return change.refuse(file.error());
  pb::Disk disk = file.value().disk;
  const std::string path = disk.path();
  disk.set_size_bytes(request.size_bytes());
  const std::uint64_t before = file.value().file_bytes;
  std::optional<Error> error = disk_size_refused(disk.size_bytes());
  if (!error) error = unless_childless(state, path);
  if (!error && file.value().owner != nullptr && disk.size_bytes() < before) {
    error = Error{Code::kInvalidParameter, "'" + path + "' contains more data than that size.",
                  "Lower the DiskSize of its VM first."};
  }
  if (!error)
    error = disk_space_refused(state, disk, std::max(file_bytes_of(disk), before) - before);
  if (error) return change.refuse(*error);
  if (file.value().owner == nullptr) {
    state.put(std::move(disk));
  } else {
    HardwareEdit edit = begin_edit(state, *file.value().owner);
    edit.hardware.set_own_disk_bytes(disk.size_bytes());
    put_hardware(change, std::move(edit));
  }
  report_disk(change, path, "resize");
  change.accept_as_done("resize", "disk/" + path);
}

void apply_set_disk(Change& change, const pb::Request::SetDisk& request) {
  ClusterState& state = change.state();
  const Result<DiskFile> file = existing_disk(state, request.path());
  if (!file) return change.refuse(file.error());
  pb::Disk disk = as_row(file.value());
  if (auto error = passive::check_expected(passive::Part::kDisk, disk.settings(),
                                           request.expected_settings()))
    return change.refuse(*error);
  Result<std::string> settings =
      passive::merged(passive::Part::kDisk, disk.settings(), request.settings());
  if (!settings) return change.refuse(settings.error());
  const Result<std::string> to = move_target(state, disk, request.to());
  if (!to) return change.refuse(to.error());
  const std::string key = folded(disk.path());
  disk.set_settings(settings.take());
  std::set<std::string> users = state.file_index().vms_using(key);
  if (file.value().owner != nullptr) users.insert(file.value().owner->name());
  const pb::Vm* user = users.empty() ? nullptr : state.vm(*users.begin());
  const auto move = user == nullptr ? std::nullopt : disk_move(state, *user, disk, to.value());
  if (const auto error = move ? storage_move_refused(state, *user, *move) : std::nullopt)
    return change.refuse(*error);
  // The disk may leave or enter a Paused volume.
  change.applied().vms.merge(users);
  disown(state, file.value());
  state.put(std::move(disk));
  if (move) return begin_storage_move(change, *user, *move);
  if (!request.to().empty())
    move_paths(change,
               [&](const std::string& path) { return folded(path) == key ? to.value() : path; });
  report_disk(change, to.value(), "set");
  change.accept_as_done("set", "disk/" + to.value());
}

void apply_delete_disk(Change& change, const pb::Request::DeleteDisk& request) {
  ClusterState& state = change.state();
  const Result<DiskFile> file = existing_disk(state, request.path());
  if (!file) return change.refuse(file.error());
  const std::string& path = file.value().disk.path();
  std::vector<const pb::Vm*> users = disk_users(state)[folded(path)];
  if (file.value().owner != nullptr) users.push_back(file.value().owner);
  for (const pb::Vm* user : users) {
    if (!request.force() || holds_memory(*user)) return change.refuse(disk_in_use(path, *user));
  }
  if (const pb::Node* node = mounting_node(state, file.value().disk)) {
    return change.refuse({Code::kSharingViolation,
                          "'" + path + "' is mounted on " + node->name() + ".",
                          "Run Dismount-VHD first."});
  }
  if (const auto error = unless_childless(state, path)) return change.refuse(*error);
  report_disk(change, path, "delete");
  file.value().owner == nullptr ? state.erase_disk(path) : disown(state, file.value());
  change.accept_as_done("delete", "disk/" + path);
}

}  // namespace failsim
