#include "cluster/state/group_rules.h"

#include <algorithm>

#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"
#include "cluster/units.h"

namespace failsim {
namespace {

constexpr std::uint64_t kNoThreshold = 0xFFFFFFFF;

Value of_group(const ClusterState& state, const std::string& vm, std::string_view property) {
  return state.property(ObjectKind::kGroup, vm, property);
}

bool contains(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

bool share_one(const std::vector<std::string>& ones, const std::vector<std::string>& others) {
  return std::any_of(ones.begin(), ones.end(), [&others](const std::string& name) {
    return std::find(others.begin(), others.end(), name) != others.end();
  });
}

std::string names_of(const ClusterState& state, const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) {
    const bool is_last = node == nodes.back();
    text += (text.empty() ? "" : is_last ? " and " : ", ") + state.node(node)->name();
  }
  return text;
}

// A VM that runs on the node, or is on its way there, and is kept apart from this one; null if
// there is none.
const pb::Vm* conflict_on(const ClusterState& state, const pb::Vm& vm, const GroupRules& rules,
                          NodeId node) {
  if (rules.apart.empty()) return nullptr;
  for (const std::string& name : state.groups_with("AntiAffinityClassNames")) {
    const pb::Vm* other = state.group(name);
    if (other == nullptr || name == vm.name() || !is_wanted(state, *other)) continue;
    const pb::Task* job = state.job_of(*other);
    // What a dead process has left behind runs nowhere.
    const bool is_there = (other->owner() == node && !is_guest_dead(state, *other)) ||
                          (job != nullptr && job->job().target() == node);
    if (is_there && rules.is_apart_from(group_rules(state, name))) return other;
  }
  return nullptr;
}

// At the beginning of a sentence.
std::string subject(const pb::Vm& group) {
  std::string text = called(group);
  if (group.only_group()) text.front() = 'G';
  return text;
}

}  // namespace

std::string called(const pb::Vm& group) {
  return (group.only_group() ? "group '" : "VM '") + group.name() + "'";
}

std::optional<Error> group_locked(const ClusterState& state, const std::string& group,
                                  bool is_ignored) {
  if (is_ignored || of_group(state, group, "LockedFromMoving").number() == 0) return std::nullopt;
  return Error{Code::kResourceLocked, "Group '" + group + "' is locked and must not be moved.",
               "'failsim group unlock " + quoted_name(group) +
                   "' unlocks it; --ignore-locked moves it once."};
}

bool GroupRules::may_own(NodeId node) const {
  return possible.empty() || contains(possible, node);
}

bool GroupRules::is_apart_from(const GroupRules& other) const {
  return share_one(apart, other.apart);
}

bool GroupRules::is_with(const GroupRules& other) const {
  return share_one(together, other.together);
}

std::vector<NodeId> nodes_in(const ClusterState& state, const Value& names) {
  std::vector<NodeId> nodes;
  for (const std::string& name : names.texts()) {
    const pb::Node* node = state.node_named(name);
    if (node != nullptr) nodes.push_back(node->id());
  }
  return nodes;
}

GroupRules group_rules(const ClusterState& state, const std::string& vm) {
  GroupRules rules;
  rules.possible = nodes_in(state, of_group(state, vm, "PossibleOwners"));
  rules.preferred = nodes_in(state, of_group(state, vm, "PreferredOwners"));
  rules.apart = of_group(state, vm, "AntiAffinityClassNames").texts();
  rules.together = of_group(state, vm, "SameNodeRules").texts();
  return rules;
}

std::optional<Error> place_refused(const ClusterState& state, const pb::Vm& vm,
                                   const pb::Node& node) {
  const GroupRules rules = group_rules(state, vm.name());
  if (!rules.may_own(node.id())) {
    return Error{Code::kNoPossibleOwner,
                 node.name() + " is no possible owner of " + called(vm) + ": it may run on " +
                     names_of(state, rules.possible) + ".",
                 "Choose one of them, or change PossibleOwners of its group."};
  }
  const bool is_enforced = state.cluster_dword("ClusterEnforcedAntiAffinity") != 0;
  const pb::Vm* other = is_enforced ? conflict_on(state, vm, rules, node.id()) : nullptr;
  if (other == nullptr) return std::nullopt;
  return Error{Code::kNoPossibleOwner,
               subject(vm) + " is kept apart from " + called(*other) + ", which runs on " +
                   node.name() + " (AntiAffinityClassNames; ClusterEnforcedAntiAffinity is 1).",
               "Choose another node, or move the other VM first."};
}

bool starts_with_cluster(const ClusterState& state, const std::string& vm) {
  constexpr std::uint64_t kDoNotStart = 1;
  const auto setting = [&](std::string_view name) { return of_group(state, vm, name).number(); };
  return setting("PersistentState") != 0 && setting("ColdStartSetting") != kDoNotStart &&
         setting("Priority") != 0 && state.cluster_dword("IgnorePersistentStateOnStartup") == 0;
}

bool may_fail_back(const ClusterState& state, const std::string& vm, std::int64_t wall_time) {
  constexpr std::uint64_t kNoHour = 0xFFFFFFFF;
  if (of_group(state, vm, "AutoFailbackType").number() == 0) return false;
  const std::uint64_t start = of_group(state, vm, "FailbackWindowStart").number();
  const std::uint64_t end = of_group(state, vm, "FailbackWindowEnd").number();
  if (start == kNoHour || end == kNoHour) return true;
  const auto hour = static_cast<std::uint64_t>(wall_time / kHour % 24);
  // 22 to 6 goes past midnight.
  return start <= end ? start <= hour && hour < end : start <= hour || hour < end;
}

Duration starts_after_providers(const ClusterState& state, const std::string& group) {
  Duration latest = 0;
  const Value providers = of_group(state, group, "ProviderNames");
  for (const std::string& name : providers.texts()) {
    const pb::Vm* provider = state.group(state.vm_name(name));
    if (provider == nullptr) continue;  // it was deleted
    // One whose node is gone reads Online until it has failed over.
    const bool is_lost =
        is_guest_dead(state, *provider) || state.node(provider->owner())->state() != pb::NODE_UP;
    if (is_lost || group_state(state, *provider) != GroupState::kOnline) return kNever;
    Duration since = provider->online_since_ns();
    for (const pb::Resource* resource : state.resources_of(provider->name())) {
      since = std::max<Duration>(since, resource->since_ns());
    }
    const std::uint64_t delay = of_group(state, provider->name(), "GroupStartDelay").number();
    latest = std::max(latest, since + static_cast<Duration>(delay) * kMillisecond);
  }
  return latest;
}

Duration may_fail_over_at(const ClusterState& state, const pb::Vm& vm) {
  const std::uint64_t threshold = of_group(state, vm.name(), "FailoverThreshold").number();
  if (threshold == kNoThreshold) return 0;
  if (threshold == 0) return kNever;
  const auto period =
      static_cast<Duration>(of_group(state, vm.name(), "FailoverPeriod").number()) * kHour;
  const auto count = static_cast<std::uint64_t>(vm.failovers_ns_size());
  if (count < threshold) return 0;
  // The oldest of as many as are allowed has to be over.
  return vm.failovers_ns(static_cast<int>(count - threshold)) + period;
}

Error failed_over_too_often(const ClusterState& state, const pb::Vm& vm) {
  const std::uint64_t threshold = of_group(state, vm.name(), "FailoverThreshold").number();
  const std::uint64_t hours = of_group(state, vm.name(), "FailoverPeriod").number();
  return {Code::kOperationAborted,
          subject(vm) + " has failed over " + std::to_string(threshold) + " times in " +
              std::to_string(hours) +
              " hours, as often as its group may (FailoverThreshold, "
              "FailoverPeriod): it is left Failed.",
          "It starts again when the period is over, or with 'failsim " +
              std::string(vm.only_group() ? "group online " : "vm start ") +
              quoted_name(vm.name()) + "'."};
}

}  // namespace failsim
