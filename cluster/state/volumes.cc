#include "cluster/state/volumes.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/base/wide.h"
#include "cluster/event/reasons.h"
#include "cluster/state/affinity.h"
#include "cluster/state/disks.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

constexpr int kMegabyteShift = 20;
// Nothing takes longer, however large it is and however slow its volume.
constexpr Duration kLongestPassing = 365 * (24 * kHour);

std::uint64_t of_volume(const ClusterState& state, const std::string& volume,
                        std::string_view property) {
  return state.property(ObjectKind::kVolume, volume, property).number();
}

std::uint64_t disk_bytes(const ClusterState& state, const pb::Vm& vm) {
  return state.property(ObjectKind::kVm, vm.name(), "DiskSize").number() << kMegabyteShift;
}

// Returns the size of the VM's own disk, its undo disks and its saved state.
std::uint64_t own_bytes(const ClusterState& state, const pb::Vm& vm) {
  const bool has_disk = has_own_disk(hardware_row(state, vm.name()).settings());
  return (has_disk ? disk_bytes(state, vm) : 0) + bytes_without_disks(state, vm);
}

// The state of a volume that has its coordinator.
VolumeTransition at_work(const ClusterState& state, const pb::SharedVolume& volume, Duration at) {
  if (of_volume(state, volume.name(), "RedirectedAccess") != 0) {
    return {pb::VOLUME_ACTIVE_REDIRECTED, volume.coordinator(), at,
            in_words("RedirectedAccess is set")};
  }
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() != pb::NODE_UP || reaches(state, id, volume.name())) continue;
    return {pb::VOLUME_ACTIVE_VOLUME_REDIRECTED, volume.coordinator(), at,
            in_words(node->name() + " does not reach its disk")};
  }
  return {pb::VOLUME_ACTIVE, volume.coordinator(), at, in_words("every node reaches its disk")};
}

// Returns why its coordinator cannot go on, or nothing if it can.
std::optional<Why> coordinator_lost(const ClusterState& state, const pb::SharedVolume& volume) {
  const pb::Node& node = *state.node(volume.coordinator());
  if (node.state() != pb::NODE_UP || node.incarnation() != volume.coordinator_incarnation())
    return why_at(Why::COORDINATOR_GONE, node.name());
  if (reaches(state, node.id(), volume.name())) return std::nullopt;
  return in_words(node.name() + " does not reach its disk");
}

}  // namespace

std::string_view name(pb::VolumeState state) {
  constexpr std::string_view kNames[] = {"Unavailable", "Paused", "Active", "ActiveRedirected",
                                         "ActiveVolumeRedirected"};
  return pb::VolumeState_IsValid(state) ? kNames[state] : "Unknown";
}

// The first disk of a cluster is usually its witness.
std::string volume_resource_name(const std::string& volume) {
  return volume == kFirstVolume ? "Cluster Disk 2" : volume;
}

std::string first_volume(const ClusterState& state) {
  const std::string& renamed = state.cluster().first_volume();
  return renamed.empty() ? std::string(kFirstVolume) : renamed;
}

std::vector<std::string> volume_names(const ClusterState& state) {
  std::vector<std::string> names = {first_volume(state)};
  for (const auto& [name, row] : state.volumes()) {
    if (name != names.front()) names.push_back(name);
  }
  return names;
}

std::string volume_called(const ClusterState& state, const std::string& typed) {
  const std::string wanted = folded(typed);
  for (const std::string& name : volume_names(state)) {
    if (folded(name) == wanted) return name;
  }
  return typed;
}

pb::SharedVolume volume_named(const ClusterState& state, const std::string& name) {
  const auto row = state.volumes().find(name);
  if (row != state.volumes().end()) return *row->second;
  pb::SharedVolume volume;
  volume.set_name(name);
  volume.set_state(pb::VOLUME_ACTIVE);
  const NodeId best = best_coordinator(state, name, kNoNode);
  volume.set_coordinator(best == kNoNode ? state.nodes().begin()->first : best);
  volume.set_coordinator_incarnation(state.node(volume.coordinator())->incarnation());
  return volume;
}

std::string volume_of(const pb::Vm& vm) {
  return vm.volume().empty() ? std::string(kFirstVolume) : vm.volume();
}

bool is_usable(const ClusterState& state, const std::string& volume) {
  const auto row = state.volumes().find(volume);
  return row == state.volumes().end() || row->second->state() >= pb::VOLUME_ACTIVE;
}

pb::VolumeState state_on(const ClusterState& state, const pb::SharedVolume& volume, NodeId node) {
  if (state.node(node)->state() != pb::NODE_UP) return pb::VOLUME_UNAVAILABLE;
  if (is_storage_silent(*state.node(node)) && volume.state() != pb::VOLUME_UNAVAILABLE)
    return pb::VOLUME_PAUSED;
  const bool is_direct =
      volume.state() == pb::VOLUME_ACTIVE_VOLUME_REDIRECTED && reaches(state, node, volume.name());
  return is_direct ? pb::VOLUME_ACTIVE : volume.state();
}

Duration time_to_pass(const ClusterState& state, const std::string& volume, NodeId node,
                      std::uint64_t bytes) {
  std::uint64_t speed = of_volume(state, volume, "Speed") << kMegabyteShift;
  if (speed == 0) return 0;
  const pb::SharedVolume row = volume_named(state, volume);
  if (node != row.coordinator() && state_on(state, row, node) > pb::VOLUME_ACTIVE) speed /= 2;
  const Wide time = Wide{bytes} * kNanosecondsPerSecond / speed;
  return static_cast<Duration>(std::min(time, static_cast<Wide>(kLongestPassing)));
}

// A guest writes to its disk as fast as to its memory, and to no place twice until the disk is
// full.
std::uint64_t undo_bytes(const ClusterState& state, const pb::Vm& vm) {
  if (vm.online_since_ns() == 0 || !is_undoable(state, vm)) return vm.undo_bytes();
  const auto online = static_cast<std::uint64_t>(state.policy_time() - vm.online_since_ns());
  const Wide written = Wide{vm.config().dirty_bytes_per_second()} * online / kNanosecondsPerSecond;
  return static_cast<std::uint64_t>(
      std::min<Wide>(written + vm.undo_bytes(), disk_bytes(state, vm)));
}

std::uint64_t bytes_without_disks(const ClusterState& state, const pb::Vm& vm) {
  const bool is_saved = vm.has_saved_state() || state_of(vm) == VmState::kSaving;
  return undo_bytes(state, vm) + (is_saved ? assigned_memory(vm) : 0);
}

std::uint64_t bytes_to_move(const ClusterState& state, const pb::Vm& vm,
                            const std::string& volume) {
  std::uint64_t bytes = own_bytes(state, vm);
  for (const pb::Disk* disk : disks_to_move(state, vm, volume)) bytes += file_bytes_of(*disk);
  return bytes;
}

std::uint64_t bytes_used(const ClusterState& state, const std::string& volume) {
  std::uint64_t bytes = 0;
  for (const auto& [name, vm] : state.vms()) {
    if (volume_of(*vm) == volume) bytes += own_bytes(state, *vm);
    if (vm->storage_move().to() == volume) bytes += vm->storage_move().bytes();
  }
  for (const auto& [key, disk] : state.disks()) {
    if (volume_of_path(state, disk->path()) == volume) bytes += file_bytes_of(*disk);
  }
  return bytes;
}

std::map<std::string, std::uint64_t> bytes_used_by_volume(const ClusterState& state) {
  std::map<std::string, std::uint64_t> bytes;
  for (const auto& [name, vm] : state.vms()) {
    bytes[volume_of(*vm)] += own_bytes(state, *vm);
    const std::string& target = vm->storage_move().to();
    if (!target.empty()) bytes[target] += vm->storage_move().bytes();
  }
  for (const auto& [key, disk] : state.disks()) {
    const std::string volume = volume_of_path(state, disk->path());
    if (!volume.empty()) bytes[volume] += file_bytes_of(*disk);
  }
  return bytes;
}

std::uint64_t capacity_of(const ClusterState& state, const std::string& volume) {
  const std::uint64_t size = of_volume(state, volume, "Size") << kMegabyteShift;
  return size == 0 ? 10'240 * kGibibyte : size;
}

std::uint64_t bytes_free(const ClusterState& state, const std::string& volume) {
  const std::uint64_t capacity = capacity_of(state, volume);
  return capacity - std::min(capacity, bytes_used(state, volume));
}

std::optional<std::string> lacks_space(const ClusterState& state, const std::string& volume,
                                       std::uint64_t bytes) {
  if (of_volume(state, volume, "Size") == 0) return std::nullopt;
  const std::uint64_t free = bytes_free(state, volume);
  if (bytes <= free) return std::nullopt;
  return "Volume '" + volume + "' has " + show_mebibytes(free) + " free, and " +
         show_mebibytes(bytes) + " are needed.";
}

bool reaches(const ClusterState& state, NodeId node, const std::string& volume) {
  const pb::Node& row = *state.node(node);
  const Value lost = state.property(ObjectKind::kVolume, volume, "UnreachableFrom");
  return row.state() == pb::NODE_UP &&
         std::find(lost.texts().begin(), lost.texts().end(), row.name()) == lost.texts().end();
}

NodeId best_coordinator(const ClusterState& state, const std::string& volume, NodeId but) {
  std::map<NodeId, std::size_t> others;
  for (const auto& [name, row] : state.volumes()) {
    if (name != volume) ++others[row->coordinator()];
  }
  std::optional<std::tuple<bool, std::size_t, NodeId>> best;
  for (const auto& [id, node] : state.nodes()) {
    if (id == but || !reaches(state, id, volume)) continue;
    const std::tuple cost(node->paused(), others[id], id);
    if (!best || cost < *best) best = cost;
  }
  return best ? std::get<NodeId>(*best) : kNoNode;
}

std::optional<VolumeTransition> next_transition(const ClusterState& state,
                                                const pb::SharedVolume& volume) {
  const bool is_unavailable = volume.state() == pb::VOLUME_UNAVAILABLE;
  const NodeId best = best_coordinator(state, volume.name(), kNoNode);
  const bool is_in_maintenance = of_volume(state, volume.name(), "MaintenanceMode") != 0;
  if (volume.is_offline() || is_in_maintenance || best == kNoNode) {
    if (is_unavailable) return std::nullopt;
    return VolumeTransition{pb::VOLUME_UNAVAILABLE, volume.coordinator(), 0,
                            in_words(volume.is_offline() ? "it was taken offline"
                                     : is_in_maintenance ? "MaintenanceMode is set"
                                                         : "no node reaches its disk")};
  }
  if (volume.lacks_copies()) {
    if (is_unavailable) return std::nullopt;
    Why reason = why(has_pool_quorum(state) ? Why::COPIES_MISSING : Why::POOL_WITHOUT_QUORUM,
                     missing_copies(state, volume));
    for (const NodeId node : nodes_without_copy(state, volume))
      reason.add_nodes(state.names().node(node));
    return VolumeTransition{pb::VOLUME_UNAVAILABLE, volume.coordinator(), 0, std::move(reason)};
  }
  const std::optional<Why> lost = coordinator_lost(state, volume);
  const NodeId next = lost ? best : volume.coordinator();
  if (is_unavailable) return VolumeTransition{pb::VOLUME_PAUSED, next, 0, why(Why::VOLUME_RETURNS)};
  if (lost) return VolumeTransition{pb::VOLUME_PAUSED, next, 0, *lost};
  const pb::Node& coordinator = *state.node(volume.coordinator());
  if (coordinator.paused() && coordinator.has_drain() && !state.node(best)->paused()) {
    return VolumeTransition{pb::VOLUME_PAUSED, best, 0,
                            why_at(Why::NODE_DRAINED, coordinator.name())};
  }
  const NodeId wanted = coordinator_by_rule(state, volume.name());
  if (wanted != kNoNode && wanted != volume.coordinator() && !state.node(wanted)->paused() &&
      reaches(state, wanted, volume.name())) {
    return VolumeTransition{pb::VOLUME_PAUSED, wanted, 0, why(Why::VOLUME_FOLLOWS_GROUP)};
  }
  if (volume.state() == pb::VOLUME_PAUSED) {
    const auto pause = static_cast<Duration>(of_volume(state, volume.name(), "PauseTime"));
    return at_work(state, volume, volume.since_ns() + pause * kMillisecond);
  }
  VolumeTransition turn = at_work(state, volume, 0);
  if (turn.to == volume.state()) return std::nullopt;
  return turn;
}

}  // namespace failsim
