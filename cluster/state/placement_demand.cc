#include "cluster/state/placement_demand.h"

#include <algorithm>

#include "cluster/migration/post_copy.h"
#include "cluster/state/affinity.h"
#include "cluster/state/vm_row.h"

namespace failsim::planner {
namespace {

std::map<NodeId, const pb::Vm*> conflicts_of(const ClusterState& state, const pb::Vm& group,
                                             const GroupRules& settings) {
  std::map<NodeId, const pb::Vm*> conflicts;
  for (const pb::Vm* other : groups_sharing(state, kAntiAffinity, settings.apart)) {
    if (other->name() == group.name() || !is_active(state, *other)) continue;
    if (!is_guest_dead(state, *other)) conflicts.try_emplace(other->owner(), other);
    if (const pb::Task* job = state.job_of(*other))
      conflicts.try_emplace(job->job().target(), other);
  }
  return conflicts;
}

}  // namespace

Way way_of(const pb::Vm& group, pb::MoveType type) {
  if (group.only_group() || is_off(group)) return Way::kOwnership;
  return type == pb::MOVE_LIVE ? Way::kLiveMigration : Way::kStopAndStart;
}

Demand::Demand(const ClusterState& cluster, const pb::Vm* row, pb::Trigger why, Way how)
    : state(&cluster), group(row), trigger(why), way(how), now(cluster.policy_time()) {
  if (group == nullptr) {
    site = cluster.preferred_site();
    return;
  }
  if (way == Way::kStart) memory_bytes = group->config().memory_bytes();
  if (way > Way::kStart) memory_bytes = assigned_memory(*group);
  settings = group_rules(cluster, group->name());
  if (!group->only_group()) needs = needs_of(cluster, group->name());
  // An unclustered VM takes its files along, as in a shared-nothing migration.
  if (!group->is_unclustered()) pinned_by = local_file(cluster, *group);
  if (way > Way::kStart) unreadable = lost_file(cluster, *group);
  site = cluster.preferred_site(ObjectKind::kGroup, group->name());
  if (site == kNoSite) site = cluster.layout().site_of(group->owner());
  conflicts = conflicts_of(cluster, *group, settings);
}

bool Demand::has_memory_on(NodeId node) const {
  if (group == nullptr) return false;
  if (group->owner() == node) return holds_memory(*group);
  const pb::Task* task = state->job_of(*group);
  if (task == nullptr) return false;
  const bool keeps_pages = task->job().source() == node && pages_follow(*group, *task);
  return task->job().target() == node || (way == Way::kStart && keeps_pages);
}

Host::Host(const ClusterState& state, const pb::Node& row, std::uint64_t reserved_bytes)
    : node(&row),
      memory_used(state.memory_in_use(row.id())),
      vms(state.vms_of_process(row.id())),
      other_groups(state.groups_without_vm_on(row.id())),
      state_(&state) {
  memory_free = row.memory_bytes() - std::min(memory_used + reserved_bytes, row.memory_bytes());
}

const HostOffer& Host::offer() const {
  if (!offer_) offer_ = offer_of(*state_, *node);
  return *offer_;
}

}  // namespace failsim::planner
