// The virtual hard disks of the cluster. A disk is an entry in the state, not a file.
//
// A disk that a client created has a row, and uses space on the volume that its path is on. In
// addition, a VM is created with a disk of its own, which has no row: it exists while it is
// attached, it is always on the VM's volume, and its file size is the property DiskSize. Moving
// or mounting that disk turns it into a created one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct DiskFile {
  pb::Disk disk;
  std::uint64_t file_bytes = 0;
  const pb::Vm* owner = nullptr;  // It is set for the own disk of a VM.
};

std::string own_folder(const pb::Vm& vm);
std::string own_disk_path(const pb::Vm& vm);
bool has_own_disk(const pb::VmSettings& settings);
std::string path_in(const pb::Drive& drive, const pb::Vm& vm);

// Nothing is written to a created disk, so one that can grow stays at its initial size.
std::uint64_t file_bytes_of(const pb::Disk& disk);
// Returns an empty string if the path is not on a Cluster Shared Volume.
std::string volume_of_path(const ClusterState& state, const std::string& path);

std::vector<DiskFile> all_disks(const ClusterState& state);
// `path` is absolute, and its case is ignored.
std::optional<DiskFile> find_disk(const ClusterState& state, const std::string& path);
Error no_such_disk(const std::string& path);
// Returns null unless a script has mounted the disk on a node.
const pb::Node* mounting_node(const ClusterState& state, const pb::Disk& disk);

// Returns, for the folded path of each created disk that is attached, the VMs that have it.
std::map<std::string, std::vector<const pb::Vm*>> disk_users(const ClusterState& state);
// Returns the created disks of the VM that a storage move to `volume` takes along.
std::vector<const pb::Disk*> disks_to_move(const ClusterState& state, const pb::Vm& vm,
                                           const std::string& volume);
// Returns the path that a file on a volume has after it has moved to `volume`.
std::string path_on(const std::string& path, const std::string& volume);

}  // namespace failsim
