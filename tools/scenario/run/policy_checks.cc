#include "tools/scenario/run/policy_checks.h"

#include <algorithm>
#include <set>

#include "cluster/state/affinity.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/host_fit.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_files.h"

namespace failsim::scenario {
namespace {

std::vector<std::string> listed_in(const ClusterState& state, const pb::Vm& group,
                                   std::string_view property) {
  return state.property(ObjectKind::kGroup, group.name(), property).texts();
}

// A migration claims its target while it waits, for example for a slow boot. L3 limits that wait.
std::vector<const pb::Vm*> groups_claiming(const ClusterState& state, NodeId node) {
  std::vector<const pb::Vm*> groups = state.groups_on(node);
  for (const std::set<TaskId>* jobs : {&state.waiting_jobs(), &state.jobs_in_flight()}) {
    for (const TaskId id : *jobs) {
      const pb::MigrationJob& job = state.task(id)->job();
      if (job.target() == node) groups.push_back(state.vm(job.vm()));
    }
  }
  return groups;
}

bool has_rival_on(const ClusterState& state, const pb::Vm& group, const pb::Node& node) {
  if (state.cluster_dword("ClusterEnforcedAntiAffinity") == 0) return false;
  const std::vector<std::string> classes = affinity_names(state, group.name(), kAntiAffinity);
  return std::ranges::any_of(groups_claiming(state, node.id()), [&](const pb::Vm* other) {
    const std::vector<std::string> others = affinity_names(state, other->name(), kAntiAffinity);
    return other != &group && is_active(state, *other) && owner_lives(state, *other) &&
           std::ranges::find_first_of(classes, others) != classes.end();
  });
}

bool may_run_on(const ClusterState& state, const pb::Vm& group, const pb::Node& node) {
  const std::vector<std::string> owners = listed_in(state, group, "PossibleOwners");
  const bool is_owner = owners.empty() || std::ranges::count(owners, node.name()) != 0;
  if (node.state() != pb::NODE_UP || !is_owner) return false;
  if (group.is_unclustered() ? node.id() != group.owner() : node.paused()) return false;
  for (const pb::Resource* resource : state.resources_of(group.name())) {
    const Value allowed = state.property(ObjectKind::kResource, resource->name(), "PossibleOwners");
    if (!allowed.texts().empty() && std::ranges::count(allowed.texts(), node.name()) == 0)
      return false;
  }
  if (has_rival_on(state, group, node)) return false;
  if (group.only_group()) return true;
  if (node.id() != group.owner() && local_file(state, group)) return false;
  const HostNeeds needs = needs_of(state, group.name());
  const HostOffer offer = offer_of(state, node);
  const bool has_memory = (node.id() == group.owner() && holds_memory(group)) ||
                          group.config().memory_bytes() <= state.memory_free(node);
  return has_memory && has_processor(needs, offer) && has_switch(needs, offer) &&
         has_configuration(needs, offer) && has_storage(needs, offer);
}

bool waits_in_cold_start(const ClusterState& state, const pb::Vm& group, Duration now) {
  const pb::Node& owner = *state.node(group.owner());
  const Duration delay = Duration{state.cluster_dword("ClusterGroupWaitDelay")} * kSecond;
  if (group.owner_incarnation() > owner.cold_incarnation()) return false;
  const auto priority = [&state](const pb::Vm& one) {
    return state.property(ObjectKind::kGroup, one.name(), "Priority").number();
  };
  const bool is_overtaken = std::ranges::any_of(state.groups(), [&](const pb::Vm* other) {
    return other->has_operation() && priority(*other) > priority(group);
  });
  return is_overtaken || (owner.cold_incarnation() == owner.incarnation() &&
                          now < state.cluster().formed_ns() + delay);
}

}  // namespace

bool may_run_somewhere(const ClusterState& state, const pb::Vm& group, Duration now) {
  if (group.starts_at_ns() > now) return false;
  if (starts_after_providers(state, group.name()) > now || waits_in_cold_start(state, group, now)) {
    return false;
  }
  return std::any_of(state.nodes().begin(), state.nodes().end(),
                     [&](const auto& node) { return may_run_on(state, group, *node.second); });
}

bool keeps_failing(const ClusterState& state) {
  constexpr std::uint64_t kMinutesInMilliseconds = 300'000;
  return std::any_of(state.resources().begin(), state.resources().end(), [&](const auto& entry) {
    const auto setting = [&](std::string_view name) {
      return state.property(ObjectKind::kResource, entry.first, name).number();
    };
    return setting("IsAliveAnswer") != 0 || setting("LooksAliveAnswer") != 0 ||
           setting("RestartPeriod") < kMinutesInMilliseconds;
  });
}

}  // namespace failsim::scenario
