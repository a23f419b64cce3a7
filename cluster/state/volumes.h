// Cluster shared volumes: where the files of VMs lie, who coordinates each, and what comes next.
//
//   Active, ActiveRedirected, ActiveVolumeRedirected <--PauseTime-- Paused <-- another coordinator
//                                                                     ^
//   offline, unreachable, or too few copies (storage_spaces.h) --> Unavailable
//
// Like a resource (resource_transition.h) a volume has no process: its properties say how it
// behaves, and one function of the state decides. The files of all volumes are kept by the one
// process of the shared volume. While a volume is Paused or Unavailable the guests on it stand
// still (vm_transition.h).
//
// The first volume is always there. It has a row only once somebody has said something of volumes;
// until then it is Active whatever happens, and no event tells of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

inline constexpr std::string_view kFirstVolume = "Volume1";
inline constexpr std::size_t kVolumesMax = 256;

std::string_view name(pb::VolumeState state);

// Returns the name of the volume that new VMs are on: kFirstVolume, unless it was renamed.
std::string first_volume(const ClusterState& state);
// Returns the name of a volume as a cluster resource.
std::string volume_resource_name(const std::string& volume);
// The first one first.
std::vector<std::string> volume_names(const ClusterState& state);
// The name that is meant: letters may be typed in another case. As typed if none is.
std::string volume_called(const ClusterState& state, const std::string& typed);
// Of one that there is.
pb::SharedVolume volume_named(const ClusterState& state, const std::string& name);
std::string volume_of(const pb::Vm& vm);

// Whether guests can read and write there.
bool is_usable(const ClusterState& state, const std::string& volume);
// As this node has it.
pb::VolumeState state_on(const ClusterState& state, const pb::SharedVolume& volume, NodeId node);
// How long this node needs to read or write so much there.
Duration time_to_pass(const ClusterState& state, const std::string& volume, NodeId node,
                      std::uint64_t bytes);

// What its guest has written while the VM was Undoable, as of the last entry.
std::uint64_t undo_bytes(const ClusterState& state, const pb::Vm& vm);
// Returns the size of the VM's saved state and undo disks.
std::uint64_t bytes_without_disks(const ClusterState& state, const pb::Vm& vm);
// Returns the size of the files that a storage move takes to `volume`: the VM's own disk, its undo
// disks, its saved state, and the attached disks that are on other volumes.
std::uint64_t bytes_to_move(const ClusterState& state, const pb::Vm& vm, const std::string& volume);
// With the files that are on their way there.
std::uint64_t bytes_used(const ClusterState& state, const std::string& volume);
// Returns the same for all volumes that have files, in one pass over the VMs and disks.
std::map<std::string, std::uint64_t> bytes_used_by_volume(const ClusterState& state);
// A volume without a Size limits only fixed disks. It is shown with a capacity of 10 TiB.
std::uint64_t capacity_of(const ClusterState& state, const std::string& volume);
std::uint64_t bytes_free(const ClusterState& state, const std::string& volume);
// A sentence, if the volume cannot take so much more.
std::optional<std::string> lacks_space(const ClusterState& state, const std::string& volume,
                                       std::uint64_t bytes);

// Whether the node is Up and has its own way to the disk.
bool reaches(const ClusterState& state, NodeId node, const std::string& volume);
// Of those that reach it, but for one: not a paused one if possible, and the one that coordinates
// the fewest. kNoNode if there is none.
NodeId best_coordinator(const ClusterState& state, const std::string& volume, NodeId but);

struct VolumeTransition {
  pb::VolumeState to = pb::VOLUME_UNAVAILABLE;
  NodeId coordinator = kNoNode;
  Duration at = 0;  // as policies count time
  pb::Reason reason;
};
// Nothing if it stays as it is.
std::optional<VolumeTransition> next_transition(const ClusterState& state,
                                                const pb::SharedVolume& volume);

}  // namespace failsim
