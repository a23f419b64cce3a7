// Storage Spaces Direct: the copies of each Cluster Shared Volume, and the time that a repair
// takes.
//
// While `S2DEnabled` is 1, every volume is spread over the disks of all nodes. A node's copies
// become stale when the volume continues without the node, and count again once they are repaired.
// A volume that lacks too many copies is Unavailable (volumes.h).
//
// No copy becomes stale while its volume is offline. A volume therefore never has more stale copies
// than it tolerates, and it always returns when all nodes are in service.
// apply/storage_spaces.h keeps the rows up to date.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

bool has_pool(const ClusterState& state);

struct Resiliency {
  std::string_view name;     // as in the volume property `Resiliency`
  std::string_view setting;  // the ResiliencySettingName of Windows
  std::uint32_t tolerated_losses;
  std::uint32_t minimum_nodes;
};
// A pool that has too few nodes for the volume's `Resiliency` uses the widest mirror that fits.
const Resiliency& resiliency_of(const ClusterState& state, const std::string& volume);
// Returns an error if the cluster has too few nodes for this value of `Resiliency`.
std::optional<Error> resiliency_refused(const ClusterState& state, std::uint64_t value);

enum class DiskService : std::uint8_t {
  kInService,
  kDrained,  // The disks are in maintenance mode, unless a volume would go offline without them.
  kMaintenance,
  kLost,
};
DiskService disk_service(const ClusterState& state, const pb::Node& node);
// The pool needs the disks of half its nodes, because its owner breaks a tie. A node is in the pool
// from its first join until its eviction.
bool has_pool_quorum(const ClusterState& state);

// Returns the nodes whose copies do not count, because they are stale or inaccessible.
std::set<NodeId> nodes_without_copy(const ClusterState& state, const pb::SharedVolume& volume);
// Returns true if the pool has no quorum, or if the volume lacks more copies than it tolerates.
bool lacks_copies(const ClusterState& state, const pb::SharedVolume& volume);
// Returns a clause that names the copies which do not count, or an empty string if all count.
std::string missing_copies(const ClusterState& state, const pb::SharedVolume& volume);

enum class SpaceHealth : std::uint8_t { kHealthy, kRepairing, kDegraded, kDetached };
std::string_view name(SpaceHealth health);
// Returns kHealthy if there is no pool.
SpaceHealth health_of(const ClusterState& state, const pb::SharedVolume& volume);

// The repair of one node's copies of one volume. Its times are policy times.
struct Repair {
  NodeId node = kNoNode;
  Duration since = 0;
  Duration suspended_until = 0;
  Duration until = 0;

  std::uint32_t percent_at(Duration now) const;
};
// Returns the repairs that are under way, in the order in which they end.
std::vector<Repair> repairs_of(const ClusterState& state, const pb::SharedVolume& volume);
// Returns the policy time at which the last repair of any volume ends, if one is under way.
std::optional<Duration> repairs_end_at(const ClusterState& state);

// Returns error 5987 if it is unsafe to drain the node.
std::optional<Error> degraded_space_refusal(const ClusterState& state, const pb::Node& node);

}  // namespace failsim
