// The apply versions: what each one changes about the rows that a log entry produces.
//
// An entry must produce the same rows in every release, because a cluster is upgraded node by node,
// and a node replays its log with the newest program. The leader therefore writes the apply version
// into each entry, and a handler keeps its old behaviour for entries of older versions.
//
// An apply version has the number of the store format and the functional level that introduced it.
// Log entries store that number minus one, which is the value of the enumerator.
#pragma once

#include <cstdint>

namespace failsim {

enum class ApplyVersion : std::uint32_t {
  kFirstRelease = 0,
  // 2: A VM that no node has room for is turned off. A migration may be requested as soon as
  // MigrationState is 0, also while its VM is starting. Boots are counted for each VM. Names may be
  // in any language and ignore case. A post-copy has one time limit.
  kMemoryAndNames = 1,
  // 3: Groups have possible owners, preferred owners and anti-affinity. A group that fails over too
  // often is left failed. Clients can advance policy time.
  kGroupPolicies = 2,
  // 4: There are groups without a VM, and generic resources. A guest that fails is restarted as
  // often as RestartThreshold allows.
  kResources = 3,
  // 5: A VM can be shut down. An unreachable node may be isolated, and one that keeps failing is
  // quarantined. Members and votes can change.
  kMembership = 4,
  // 6: There are sites and networks, and the cluster has a functional level.
  kTopology = 5,
  // 7: The operations of a VM take time. Guests hang, restart and grow. There are undo disks and
  // Cluster Shared Volumes.
  kTimedOperations = 6,
  // 8: The rows record what the planner needs: failed attempts, the homes of drained groups,
  // deferred starts and stops, cold starts and rounds of balancing. A cluster has a profile.
  kPlanner = 7,
  // 9: Nodes, sites and networks have own names, which ignore case. A node can be added with its
  // own memory size and site. There are core groups. Resources have types and private properties,
  // and the configuration resource of a VM is always online. A request no longer fails because a
  // resource is offline whose provider was taken offline.
  kOwnNames = 8,
  // 10: Hardware and disks are rows. Objects can be renamed, and VMs and nodes resized. The ID of
  // an evicted node is used again. There are unclustered VMs, OR dependencies, network roles and a
  // witness resource. The hash of the state ignores sentences.
  kHardware = 9,
  // 11: There are configuration objects: affinity rules, group sets, racks, resource types and
  // available disks. Hardware has passive settings, and switches have properties. A resource can
  // move to another group. The rows record when a node booted and when a VM was created.
  kConfiguration = 10,
  // 12: The write of a property can be conditional on its current value. A disk can be moved
  // and mounted, and a VM can be created with its GUID. There are more passive settings.
  kConditionalWrites = 11,
  // 13: The outages of each VM are recorded. A migration has a set-up time, and completes only if
  // its target still passes the checks of its start. The cluster can be reset, and marked for a
  // snapshot. The JSON of hardware may be longer, and a network may be called "Cluster".
  // Unclustered VMs run without a lease and have start and stop actions. needs.h takes effect.
  kOutages = 12,
  // 14: A shutdown begins again when its guest can go on, and a hung guest can recover while its VM
  // is busy. The outage of a failed guest begins at the failure, and a migration that has ended
  // records a later restart of its lost guest. A VM records that its memory failed verification.
  // A move can fail because its target lacks storage, even after a live migration has completed.
  // The progress of a migration is the share of its memory that has arrived. A provider's start
  // delay counts from its latest boot. Waits are outages, which the journal corrects. Events have
  // reason codes and causes. Silent storage and losses of quorum are recorded, and some requests
  // need their host's acknowledgement.
  kWitnesses = 13,
};
inline constexpr ApplyVersion kNewestVersion = ApplyVersion::kWitnesses;

}  // namespace failsim
