#include "cluster/apply/drives.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/disks.h"
#include "cluster/apply/hardware_edit.h"
#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/state/disks.h"

namespace failsim {
namespace {

// As on Hyper-V, VMs that are off may share a disk, but a VM that runs keeps its disks locked.
std::optional<Error> attachment_refused(const ClusterState& state, const HardwareEdit& edit,
                                        const std::string& path) {
  const std::string key = folded(path);
  for (const pb::Drive& drive : edit.hardware.settings().drives()) {
    if (folded(path_in(drive, edit.vm)) == key) return disk_in_use(path, edit.vm);
  }
  const std::optional<DiskFile> file = find_disk(state, path);
  if (file && file->owner != nullptr && file->owner->name() != edit.vm.name()) {
    return disk_in_use(path, *file->owner);
  }
  auto users = disk_users(state);
  for (const pb::Vm* user : users[key]) {
    if (user->name() != edit.vm.name() && holds_memory(*user)) return disk_in_use(path, *user);
  }
  return std::nullopt;
}

// Puts a disk or an ISO file into a drive that is empty. The file need not exist yet.
std::optional<Error> load_drive(const ClusterState& state, const HardwareEdit& edit,
                                pb::Drive& drive, const std::string& typed) {
  if (drive.is_dvd() && typed.empty()) return std::nullopt;
  const Result<std::string> path = drive.is_dvd() ? parse_path(typed, first_volume(state), {".iso"})
                                                  : parse_path(typed, first_volume(state));
  if (!path) return path.error();
  if (!drive.is_dvd()) {
    const std::string key = folded(path.value());
    const bool is_own = key == folded(own_disk_path(edit.vm)) && !state.disks().contains(key);
    // A new VM's own disk has no other users, and this spares the search among all VMs.
    if (!is_own || !edit.hardware.settings().drives().empty()) {
      if (auto error = attachment_refused(state, edit, path.value())) return error;
    }
    drive.set_has_own_disk(is_own);
  }
  if (!drive.has_own_disk()) drive.set_path(path.value());
  return std::nullopt;
}

std::optional<Error> tune_drive(pb::Drive& drive, const std::string& changes) {
  Result<std::string> settings = passive::merged(passive::Part::kDrive, drive.settings(), changes);
  if (!settings) return settings.error();
  drive.set_settings(settings.take());
  return std::nullopt;
}

// Returns the position of the only drive that matches.
Result<int> drive_at(const HardwareEdit& edit, const pb::DrivePlace& wanted) {
  const auto& drives = edit.hardware.settings().drives();
  const auto matches = [&wanted](const pb::Drive& drive) { return is_at(drive.place(), wanted); };
  const auto count = std::ranges::count_if(drives, matches);
  if (count == 1) return static_cast<int>(std::ranges::find_if(drives, matches) - drives.begin());
  const std::string vm = "VM '" + edit.vm.name() + "' has ";
  if (count == 0)
    return Error{Code::kNotFound, vm + "no drive at that place.", "See 'failsim drive list'."};
  return Error{Code::kInvalidParameter, vm + "several drives that match.",
               "Give --controller, --number and --location."};
}

std::optional<Error> unless_hot_pluggable(const ClusterState& state, const HardwareEdit& edit,
                                          const pb::DrivePlace& place) {
  if (place.controller() != pb::CONTROLLER_IDE) return std::nullopt;
  return edit.unless_off(state, "its IDE drives");
}

}  // namespace

std::optional<Error> add_drive(const Change& change, HardwareEdit& edit,
                               const pb::Request::AddDrive& request) {
  const ClusterState& state = change.state();
  if (auto error = options_refused(request.place())) return error;
  const bool is_first_generation = edit.settings().generation() == 1;
  pb::DrivePlace wanted = request.place();
  if (request.dvd() && is_first_generation && !wanted.has_controller()) {
    wanted.set_controller(pb::CONTROLLER_IDE);
  }
  const std::string controller(kControllerNames[wanted.controller()]);
  const bool is_ide = wanted.controller() == pb::CONTROLLER_IDE;
  if (is_ide ? !is_first_generation : request.dvd() && is_first_generation) {
    return Error{Code::kInvalidParameter,
                 "VM '" + edit.vm.name() + "' has no " + controller + " controller for this drive.",
                 "Leave --controller out."};
  }
  const std::optional<pb::DrivePlace> place = free_place(edit.settings(), wanted);
  if (!place) {
    return Error{Code::kInvalidParameter,
                 "No matching location on a " + controller + " controller is free.",
                 "See 'failsim drive list'."};
  }
  if (auto error = unless_hot_pluggable(state, edit, *place)) return error;
  pb::Drive drive;
  *drive.mutable_place() = *place;
  drive.set_is_dvd(request.dvd());
  if (auto error = tune_drive(drive, request.settings())) return error;
  if (auto error = load_drive(state, edit, drive, request.path())) return error;
  *edit.settings().add_drives() = std::move(drive);
  return std::nullopt;
}

std::optional<Error> set_drive(const Change& change, HardwareEdit& edit,
                               const pb::Request::SetDrive& request) {
  const Result<int> position = drive_at(edit, request.place());
  if (!position) return position.error();
  pb::Drive& drive = *edit.settings().mutable_drives(position.value());
  if (auto error = tune_drive(drive, request.settings())) return error;
  if (!request.settings().empty() && request.path().empty()) return std::nullopt;
  if (!drive.is_dvd()) {
    if (auto error = unless_hot_pluggable(change.state(), edit, drive.place())) return error;
  }
  drive.clear_path();
  drive.clear_has_own_disk();
  return load_drive(change.state(), edit, drive, request.path());
}

std::optional<Error> remove_drive(const Change& change, HardwareEdit& edit,
                                  const pb::Request::RemoveDrive& request) {
  const Result<int> position = drive_at(edit, request.place());
  if (!position) return position.error();
  const pb::DrivePlace place = edit.settings().drives(position.value()).place();
  edit.settings().mutable_drives()->DeleteSubrange(position.value(), 1);
  return unless_hot_pluggable(change.state(), edit, place);
}

}  // namespace failsim
