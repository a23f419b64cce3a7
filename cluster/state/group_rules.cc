#include "cluster/state/group_rules.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/state/affinity.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

constexpr std::uint64_t kNoThreshold = 0xFFFFFFFF;

Value of_group(const ClusterState& state, const std::string& vm, std::string_view property) {
  return state.property(ObjectKind::kGroup, vm, property);
}

bool contains(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// As on Windows, the largest value stands for one less than the number of nodes.
std::uint64_t failover_threshold(const ClusterState& state, const pb::Vm& group) {
  const std::uint64_t threshold = of_group(state, group.name(), "FailoverThreshold").number();
  if (threshold != kNoThreshold) return threshold;
  return std::max<std::uint64_t>(state.nodes().size(), 2) - 1;
}

}  // namespace

std::string called(const pb::Vm& group) {
  return (group.only_group() ? "group '" : "VM '") + group.name() + "'";
}

std::string called_first(const pb::Vm& group) {
  return (group.only_group() ? "Group '" : "VM '") + group.name() + "'";
}

bool GroupRules::may_own(NodeId node) const {
  return possible.empty() || contains(possible, node);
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
  for (const pb::Resource* resource : state.resources_of(vm)) {
    const Value* owners =
        state.stored_property(ObjectKind::kResource, resource->name(), "PossibleOwners");
    if (owners == nullptr || owners->texts().empty()) continue;
    const std::vector<NodeId> allowed = nodes_in(state, *owners);
    if (rules.possible.empty()) rules.possible = allowed;
    std::erase_if(rules.possible, [&allowed](NodeId node) { return !contains(allowed, node); });
  }
  rules.preferred = nodes_in(state, of_group(state, vm, "PreferredOwners"));
  rules.apart = affinity_names(state, vm, kAntiAffinity);
  rules.together = affinity_names(state, vm, kSameNode);
  rules.is_locked = of_group(state, vm, "LockedFromMoving").number() != 0;
  return rules;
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

Duration may_fail_over_at(const ClusterState& state, const pb::Vm& vm) {
  const std::uint64_t threshold = failover_threshold(state, vm);
  if (threshold == 0) return kNever;
  const auto period =
      static_cast<Duration>(of_group(state, vm.name(), "FailoverPeriod").number()) * kHour;
  const auto count = static_cast<std::uint64_t>(vm.failovers_ns_size());
  if (count < threshold) return 0;
  // The oldest of as many as are allowed has to be over.
  return vm.failovers_ns(static_cast<int>(count - threshold)) + period;
}

Duration restarts_at(const ClusterState& state, const pb::Vm& group) {
  if (!group.left_failed()) return 0;
  // After a failure of its own, the group may stay on its node, which is no failover.
  if (group.failed_until_ns() != 0 && !group.gives_up()) return group.failed_until_ns();
  const Duration retry_at = group.retry_at_ns() == 0 ? kNever : group.retry_at_ns();
  return std::max<Duration>(std::min(may_fail_over_at(state, group), retry_at),
                            group.failed_until_ns());
}

Duration retry_after_failover_limit(const ClusterState& state, const pb::Vm& group) {
  std::uint64_t shortest = kNoThreshold;
  for (const ResourceView& resource : resources_in(state, group)) {
    // The configuration resource of a VM never fails.
    const bool is_configuration =
        state.resource(resource.name) == nullptr && resource.name != vm_resource(group.name());
    const std::uint64_t period =
        state.property(ObjectKind::kResource, resource.name, "RetryPeriodOnFailure").number();
    if (period != 0 && !is_configuration) shortest = std::min(shortest, period);
  }
  if (shortest == kNoThreshold) return 0;
  return state.policy_time() + static_cast<Duration>(shortest) * kMillisecond;
}

pb::MoveType usual_move(const ClusterState& state, const pb::Vm& vm) {
  // The values are those of VM_RESDLL_CONTEXT.
  constexpr std::uint64_t kByTurnOff = 0;
  constexpr std::uint64_t kQuick = 1;
  constexpr std::uint64_t kByShutdown = 2;
  constexpr std::uint64_t kShutdownForce = 3;
  constexpr std::uint64_t kByPriority = 0xFFFFFFFF;
  const std::uint64_t type = state.property(ObjectKind::kVm, vm.name(), "DefaultMoveType").number();
  const std::uint64_t priority = of_group(state, vm.name(), "Priority").number();
  const bool is_low = priority < state.cluster_dword("MoveTypeThreshold");
  if (type == kQuick || (type == kByPriority && is_low)) return pb::MOVE_QUICK;
  if (type == kByShutdown || type == kShutdownForce) return pb::MOVE_SHUTDOWN;
  return type == kByTurnOff ? pb::MOVE_TURN_OFF : pb::MOVE_LIVE;
}

Error failed_over_too_often(const ClusterState& state, const pb::Vm& vm) {
  const std::uint64_t threshold = failover_threshold(state, vm);
  const std::uint64_t hours = of_group(state, vm.name(), "FailoverPeriod").number();
  return {Code::kOperationAborted,
          called_first(vm) + " has failed over " + std::to_string(threshold) + " times in " +
              std::to_string(hours) +
              " hours, as often as its group may (FailoverThreshold, "
              "FailoverPeriod): it is left Failed.",
          "It starts again when the period is over, or with 'failsim " +
              std::string(vm.only_group() ? "group online " : "vm start ") +
              quoted_name(vm.name()) + "'."};
}

}  // namespace failsim
