// The files that a VM needs, and the volumes or local drives that they are on.
//
// A VM needs its configuration, each attached disk and the parents of differencing disks while it
// runs. It needs the image in a DVD drive only to start and to move.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

struct VmFile {
  enum class Kind : std::uint8_t { kConfiguration, kDisk, kImage };
  Kind kind;
  std::string path;
  std::string volume;  // It is empty unless the file is on a Cluster Shared Volume.
  bool is_local;       // The file is on a drive that only the owner node has.
};

// The configuration comes first. A group without a VM has no files.
std::vector<VmFile> files_of(const ClusterState& state, const pb::Vm& vm);
// Returns a phrase such as "disk D:\VMs\data.vhdx".
std::string describe(const VmFile& file);

bool are_all_volumes_usable(const ClusterState& state);
// Returns the row of the volume if it is Unavailable, and otherwise null.
const pb::SharedVolume* if_unavailable(const ClusterState& state, const std::string& volume);

// Returns the volumes that the running VM needs, each once.
std::vector<std::string> volumes_of(const ClusterState& state, const pb::Vm& vm);
// Returns false if one of those volumes is Paused or Unavailable.
bool has_usable_volumes(const ClusterState& state, const pb::Vm& vm);
// Returns the one of those volumes that has been Unavailable for longest, or null.
const pb::SharedVolume* lost_volume(const ClusterState& state, const pb::Vm& vm);
// Returns the first file on an Unavailable volume, which may also be an image.
std::optional<VmFile> lost_file(const ClusterState& state, const pb::Vm& vm);
std::optional<VmFile> local_file(const ClusterState& state, const pb::Vm& vm);
// Returns a sentence if a local file would keep the clustered VM on its node, or an empty string.
std::string local_file_warning(const ClusterState& state, const pb::Vm& vm);

// Returns the sorted names of the VMs that were created on the volume, have a file there, or are
// moving their files to it.
std::vector<std::string> vms_on_volume(const ClusterState& state, const std::string& volume);

}  // namespace failsim
