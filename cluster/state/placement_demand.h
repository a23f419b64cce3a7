// The two sides of a placement decision: a group that needs a node (Demand), and a node that may
// take it (Host). Filters and scores read nothing else, so each setting is looked up only once.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/host_fit.h"
#include "cluster/state/placement_rule.h"
#include "cluster/state/vm_files.h"

namespace failsim::planner {

// How a group gets to its node.
enum class Way : std::uint8_t {
  kOwnership,      // Only the owner changes: the group has no VM, or its VM stays off.
  kStart,          // The VM is started there.
  kLiveMigration,  // The VM keeps running.
  kStopAndStart,   // The VM is saved or turned off, and started there.
};

// The way of a group that is moved with this type of move.
Way way_of(const pb::Vm& group, pb::MoveType type);

struct Demand {
  // `row` is null for a group that is about to be created.
  Demand(const ClusterState& cluster, const pb::Vm* row, pb::Trigger why, Way how);

  // Returns true if `node` has reserved the VM's memory already.
  bool has_memory_on(NodeId node) const;
  NodeId owner() const { return group == nullptr ? kNoNode : group->owner(); }

  const ClusterState* state;
  const pb::Vm* group;
  pb::Trigger trigger;
  Way way;
  Duration now;  // policy time
  std::uint64_t memory_bytes = 0;
  bool ignores_lock = false;
  GroupRules settings;
  std::optional<HostNeeds> needs;    // absent for a group without a VM
  std::optional<VmFile> pinned_by;   // A local file that keeps the VM on its node.
  std::optional<VmFile> unreadable;  // A file that the move needs, on an Unavailable volume.
  SiteId site = kNoSite;
  // For each node, a group there that shares an anti-affinity class with this one.
  std::map<NodeId, const pb::Vm*> conflicts;

  // ---- The rest is used only by Placement. ----
  std::vector<NodeId> allowed;  // the only nodes to consider; all if empty
  bool leaves_owner = false;
  std::uint64_t avoided_sites = 0;  // has bit_of() each site that an affinity rule speaks against
  std::vector<NodeId> homes;        // the drained nodes to which the group should return now
  // The other groups of its unit (SameNodeRules), and the node of the one that moved last.
  std::vector<Demand> companions;
  NodeId anchor = kNoNode;
  NodeId location = kNoNode;  // where the group runs or is about to run, if it is a companion
};

class Host {
 public:
  // `reserved_bytes` is the memory that the node keeps for itself.
  Host(const ClusterState& state, const pb::Node& row, std::uint64_t reserved_bytes);

  const HostOffer& offer() const;

  const pb::Node* node;
  std::uint64_t memory_free = 0;
  std::uint64_t memory_used = 0;
  std::uint64_t vms = 0;
  std::uint64_t other_groups = 0;

 private:
  const ClusterState* state_;
  mutable std::optional<HostOffer> offer_;  // read on first use
};

}  // namespace failsim::planner
