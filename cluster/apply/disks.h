// Applies the requests for virtual hard disks (cluster/state/disks.h).
#pragma once

#include <functional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

Error disk_in_use(const std::string& path, const pb::Vm& user);
// Returns the row for a new disk, without writing it.
Result<pb::Disk> new_disk(const ClusterState& state, const pb::Request::CreateDisk& request);
void put_new_disk(Change& change, pb::Disk disk);
// Deletes the disks that only this VM uses. Call this before the VM is erased.
void delete_disks_of(Change& change, const pb::Vm& vm);
// Replaces each path in disks, drives and checkpoints with what `moved` returns for it.
void move_paths(Change& change, const std::function<std::string(const std::string&)>& moved);

// Moves those files of the VM to `volume` that are on another volume and have no row: its
// configuration, and unless `keeps_disks`, the disks that were attached without being created.
void move_other_files(ClusterState& state, const pb::Vm& vm, const std::string& volume,
                      bool keeps_disks);
// Gives the disk that the VM was created with a row of its own, so that it no longer follows the
// VM.
void separate_own_disk(ClusterState& state, const pb::Vm& vm);

void apply_create_disk(Change& change, const pb::Request::CreateDisk& request);
void apply_resize_disk(Change& change, const pb::Request::ResizeDisk& request);
void apply_set_disk(Change& change, const pb::Request::SetDisk& request);
void apply_delete_disk(Change& change, const pb::Request::DeleteDisk& request);

}  // namespace failsim
