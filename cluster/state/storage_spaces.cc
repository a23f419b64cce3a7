#include "cluster/state/storage_spaces.h"

#include <algorithm>

#include "cluster/state/volumes.h"

namespace failsim {
namespace {

// The position is the value of the property `Resiliency`, minus 1. The mirrors come first.
constexpr Resiliency kResiliencies[] = {{"Simple", "Simple", 0, 1},
                                        {"TwoWayMirror", "Mirror", 1, 2},
                                        {"ThreeWayMirror", "Mirror", 2, 3},
                                        {"SingleParity", "Parity", 1, 3},
                                        {"DualParity", "Parity", 2, 4}};
constexpr std::size_t kWidestMirror = 3;

// Each such interval of missed writes adds `S2DRepairTime` to a repair.
constexpr std::int64_t kMissedSecondsPerRepairTime = 300;
// By then all active data has been overwritten, so a longer absence adds nothing.
constexpr Duration kLongestMissedTime = 24 * kHour;
// A repair is suspended for the first sixth of `S2DRepairTime`.
constexpr std::int64_t kSuspendedPart = 6;

std::size_t count_nodes(const ClusterState& state, pb::NodeState wanted) {
  std::size_t count = 0;
  for (const auto& [id, node] : state.nodes()) count += node->state() == wanted ? 1U : 0U;
  return count;
}

std::size_t pooled_nodes(const ClusterState& state) {
  return state.nodes().size() - count_nodes(state, pb::NODE_JOINING);
}

std::string why_copy_is_missing(const ClusterState& state, const pb::Node& node) {
  constexpr std::string_view kCauses[] = {" is not repaired yet", " is drained",
                                          " is in storage maintenance", " is Down"};
  return node.name() + std::string(kCauses[static_cast<std::size_t>(disk_service(state, node))]);
}

}  // namespace

bool has_pool(const ClusterState& state) {
  return state.cluster_dword("S2DEnabled") != 0;
}

const Resiliency& resiliency_of(const ClusterState& state, const std::string& volume) {
  const std::uint64_t chosen = state.property(ObjectKind::kVolume, volume, "Resiliency").number();
  const std::size_t nodes = pooled_nodes(state);
  const bool fits = chosen != 0 && kResiliencies[chosen - 1].minimum_nodes <= nodes;
  return kResiliencies[(fits ? chosen : std::clamp<std::size_t>(nodes, 1, kWidestMirror)) - 1];
}

std::optional<Error> resiliency_refused(const ClusterState& state, std::uint64_t value) {
  if (value == 0) return std::nullopt;
  const Resiliency& wanted = kResiliencies[value - 1];
  if (wanted.minimum_nodes <= state.nodes().size()) return std::nullopt;
  return Error{Code::kInvalidParameter,
               std::string(wanted.name) + " needs " + std::to_string(wanted.minimum_nodes) +
                   " nodes, and the cluster has " + std::to_string(state.nodes().size()) + ".",
               "Choose another Resiliency, or add nodes."};
}

DiskService disk_service(const ClusterState& state, const pb::Node& node) {
  // The other nodes take over the copies of an evicted node, which is a repair like any other.
  if (node.evicted() || node.state() == pb::NODE_JOINING) return DiskService::kInService;
  if (node.state() == pb::NODE_DOWN) return DiskService::kLost;
  if (state.property(ObjectKind::kNode, node.name(), "StorageMaintenanceMode").number() != 0)
    return DiskService::kMaintenance;
  return node.paused() && node.has_drain() ? DiskService::kDrained : DiskService::kInService;
}

bool has_pool_quorum(const ClusterState& state) {
  return 2 * count_nodes(state, pb::NODE_UP) >= pooled_nodes(state);
}

std::set<NodeId> nodes_without_copy(const ClusterState& state, const pb::SharedVolume& volume) {
  std::set<NodeId> nodes;
  if (!has_pool(state)) return nodes;
  for (const auto& copy : volume.stale_copies()) nodes.insert(copy.node());
  for (const auto& [id, node] : state.nodes()) {
    if (disk_service(state, *node) >= DiskService::kMaintenance) nodes.insert(id);
  }
  return nodes;
}

bool lacks_copies(const ClusterState& state, const pb::SharedVolume& volume) {
  if (!has_pool(state)) return false;
  const std::size_t losses = nodes_without_copy(state, volume).size();
  return !has_pool_quorum(state) || losses > resiliency_of(state, volume.name()).tolerated_losses;
}

std::string missing_copies(const ClusterState& state, const pb::SharedVolume& volume) {
  constexpr std::size_t kMostNamed = 4;
  const std::set<NodeId> nodes = nodes_without_copy(state, volume);
  std::string clause;
  std::size_t named = 0;
  for (const NodeId id : nodes) {
    if (named == kMostNamed)
      return clause + ", among " + std::to_string(nodes.size()) + " missing nodes";
    if (++named > 1) clause += named == nodes.size() ? " and " : ", ";
    clause += why_copy_is_missing(state, *state.node(id));
  }
  return clause;
}

std::string_view name(SpaceHealth health) {
  constexpr std::string_view kNames[] = {"Healthy", "Repairing", "Degraded", "Detached"};
  return kNames[static_cast<std::size_t>(health)];
}

SpaceHealth health_of(const ClusterState& state, const pb::SharedVolume& volume) {
  if (!has_pool(state)) return SpaceHealth::kHealthy;
  if (volume.is_offline() || volume.lacks_copies()) return SpaceHealth::kDetached;
  const std::size_t missing = nodes_without_copy(state, volume).size();
  if (missing == 0) return SpaceHealth::kHealthy;
  return missing == repairs_of(state, volume).size() ? SpaceHealth::kRepairing
                                                     : SpaceHealth::kDegraded;
}

// A repair that still exists is not complete.
std::uint32_t Repair::percent_at(Duration now) const {
  if (now <= suspended_until) return 0;
  if (now >= until) return 99;
  return static_cast<std::uint32_t>((now - suspended_until) * 100 / (until - suspended_until));
}

std::vector<Repair> repairs_of(const ClusterState& state, const pb::SharedVolume& volume) {
  std::vector<Repair> repairs;
  for (const auto& copy : volume.stale_copies()) {
    if (!copy.has_repair_since_ns()) continue;
    const std::int64_t seconds = state.cluster_dword("S2DRepairTime");
    const Duration since = copy.repair_since_ns();
    const Duration missed = std::clamp<Duration>(since - copy.since_ns(), 0, kLongestMissedTime);
    repairs.push_back({copy.node(), since, since + (seconds * kSecond / kSuspendedPart),
                       since + (seconds * (kSecond + (missed / kMissedSecondsPerRepairTime)))});
  }
  std::ranges::sort(repairs, {}, [](const Repair& one) { return std::pair(one.until, one.node); });
  return repairs;
}

std::optional<Duration> repairs_end_at(const ClusterState& state) {
  std::optional<Duration> end;
  for (const auto& [name, volume] : state.volumes()) {
    for (const Repair& repair : repairs_of(state, *volume))
      end = std::max(end.value_or(0), repair.until);
  }
  return end;
}

std::optional<Error> degraded_space_refusal(const ClusterState& state, const pb::Node& node) {
  if (!has_pool(state)) return std::nullopt;
  for (const std::string& name : volume_names(state)) {
    const pb::SharedVolume volume = volume_named(state, name);
    std::set<NodeId> missing = nodes_without_copy(state, volume);
    // A drain may be repeated, and it may follow the node's own storage maintenance.
    if (disk_service(state, node) != DiskService::kInService) missing.erase(node.id());
    if (volume.is_offline() || missing.empty()) continue;
    return Error{
        Code::kSpaceDegraded,
        "An error occurred pausing node '" + node.name() +
            "'. A clustered space is in a degraded condition: volume '" + name +
            "' lacks copies, because " + missing_copies(state, volume) + ".",
        "Return all nodes to service, and wait until 'failsim volume list' shows Healthy."};
  }
  return std::nullopt;
}

}  // namespace failsim
