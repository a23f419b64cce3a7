#include "cluster/apply/core_groups.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "cluster/apply/group.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/attempts.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_defaults.h"
#include "cluster/state/resource_transition.h"

namespace failsim {
namespace {

const pb::Node* first_node_up(const ClusterState& state) {
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() == pb::NODE_UP) return node.get();
  }
  return nullptr;
}

// A resource that a user has given the same name stays as it is.
void add_core_resource(Change& change, std::string_view name, std::string_view type) {
  const ClusterState& state = change.state();
  if (state.resource(state.resource_name(std::string(name))) != nullptr) return;
  pb::Resource resource;
  resource.set_name(std::string(name));
  resource.set_group(std::string(kClusterGroup));
  resource.set_type(std::string(type));
  resource.set_is_core(true);
  resource.set_wanted(true);
  resource.set_state(pb::RESOURCE_ONLINE);
  resource.set_since_ns(state.policy_time());
  set_dependencies(resource, initial_dependencies(state, name));
  change.put(std::move(resource));
}

// A VM that has the name of the core group keeps it.
void create_core_group(Change& change, const std::string& name) {
  const ClusterState& state = change.state();
  const pb::Node* first = first_node_up(state);
  if (first == nullptr || state.group(state.vm_name(name)) != nullptr) return;
  pb::Vm group;
  group.set_name(name);
  group.set_only_group(true);
  group.set_state(static_cast<std::uint32_t>(VmState::kTurnedOff));
  group.set_owner(first->id());
  group.set_owner_incarnation(first->incarnation());
  set_epoch(group.mutable_epoch(), Epoch{state.cluster().recovery_epoch(), 0});
  group.set_is_core(true);
  change.put(std::move(group));
  if (name == kClusterGroup) add_core_resources(change);
}

// Returns why the group has to leave its node, if it has to.
std::optional<pb::Trigger> reason_to_leave(const ClusterState& state, const pb::Vm& group) {
  if (state.node(group.owner())->holds_core_groups()) return std::nullopt;
  if (!owner_lives(state, group)) return pb::TRIGGER_FAILOVER;
  if (group.moves_to() != kNoNode) return std::nullopt;
  if (group.gives_up()) return pb::TRIGGER_FAILURE;
  const pb::Node& owner = *state.node(group.owner());
  const bool is_emptied = owner.paused() && (owner.has_drain() || owner.eviction() != 0);
  return is_emptied ? std::optional(pb::TRIGGER_DRAIN) : std::nullopt;
}

// Prefers the preferred owners in their order, and then the next node after the owner. A paused
// node takes the group only if the group would otherwise be offline. Returns null if no node will.
const pb::Node* next_owner(const ClusterState& state, const pb::Vm& group, pb::Trigger trigger) {
  const planner::Demand demand(state, &group, trigger, planner::Way::kOwnership);
  const std::vector<NodeId>& preferred = demand.settings.preferred;
  std::vector<const pb::Node*> nodes;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() == pb::NODE_UP) nodes.push_back(node.get());
  }
  std::ranges::sort(nodes, {}, [&](const pb::Node* node) {
    const auto preference = std::ranges::find(preferred, node->id()) - preferred.begin();
    return std::tuple(node->paused(), preference, node->id() < group.owner(), node->id());
  });
  const auto is_acceptable = [trigger](const planner::Refusal& refusal) {
    return trigger == pb::TRIGGER_FAILOVER && refusal.filter == planner::FilterId::kNotPaused;
  };
  for (const pb::Node* node : nodes) {
    if (trigger != pb::TRIGGER_FAILOVER && node->id() == group.owner()) continue;
    if (std::ranges::all_of(planner::refusals(demand, *node), is_acceptable)) return node;
  }
  return nullptr;
}

// Returns true if the resource stays offline, or would be online again without delay.
bool restarts_at_once(const ClusterState& state, pb::Resource resource) {
  if (resource.state() == pb::RESOURCE_OFFLINE) return true;
  if (resource.state() != pb::RESOURCE_ONLINE) return false;
  resource.set_state(pb::RESOURCE_ONLINE_PENDING);
  const std::optional<ResourceTransition> turn = next_transition(state, resource);
  return turn && turn->to == pb::RESOURCE_ONLINE && turn->at == resource.since_ns();
}

void move_core_group(Change& change, pb::Vm group, const pb::Node& to, pb::Trigger trigger) {
  const ClusterState& state = change.state();
  const std::string from = state.names().node(group.owner());
  const bool moves = group.owner() != to.id();
  if (moves) change.forget_failures(group);
  group.clear_moves_to();
  group.set_moved_by(trigger);
  group.set_owner(to.id());
  group.set_owner_incarnation(to.incarnation());
  change.put(group);
  const auto is_quick = [&state](const pb::Resource* one) { return restarts_at_once(state, *one); };
  if (!std::ranges::all_of(state.resources_of(group.name()), is_quick)) {
    change.lose_resources(group);
  }
  if (!moves) return;
  change.event("group-owner", "group/" + group.name(), to.id())
      .text("from", from)
      .text("to", to.name())
      .text("epoch", to_string(epoch_of(group.epoch())))
      .reason(trigger == pb::TRIGGER_DRAIN     ? why(Why::MOVED)
              : trigger == pb::TRIGGER_FAILURE ? why(Why::RESOURCE_FAILED_THERE)
                                               : why_at(Why::NODE_NOT_UP, from));
}

void settle_core_group(Change& change, const std::string& name) {
  const ClusterState& state = change.state();
  if (!state.core_groups().contains(name)) create_core_group(change, name);
  if (!state.core_groups().contains(name)) return;
  const std::optional<pb::Trigger> trigger = reason_to_leave(state, *state.group(name));
  if (!trigger) return;
  pb::Vm group = *state.group(name);
  if (const pb::Node* to = next_owner(state, group, *trigger)) {
    move_core_group(change, std::move(group), *to, *trigger);
  } else if (trigger == pb::TRIGGER_FAILOVER) {
    // While a forced cluster starts, no node is Up. The first one to join takes the group as it is.
    if (first_node_up(state) == nullptr) return;
    change.lose_resources(group);
  } else if (trigger == pb::TRIGGER_FAILURE) {
    group.clear_gives_up();
    begin_retry_round(group);
    change.put(std::move(group));
  }
  settle_group(change, name);
}

}  // namespace

void add_core_resources(Change& change) {
  add_core_resource(change, kClusterIpAddress, kIpAddress);
  add_core_resource(change, kClusterName, kNetworkName);
  for (const ServiceResource& one : service_resources(change.state()))
    add_core_resource(change, one.name, one.type);
}

Dependencies initial_dependencies(const ClusterState& state, std::string_view resource) {
  const pb::Resource* address = state.resource(std::string(kClusterIpAddress));
  if (resource != kClusterName || address == nullptr || !address->is_core()) return {};
  return {Clause{address->name()}};
}

void settle_core_groups(Change& change) {
  const Applied& applied = change.applied();
  if (!applied.nodes && applied.vms.empty() && applied.replanned.empty()) return;
  for (const std::string_view core : kCoreGroups) {
    const std::string name(core);
    if (applied.nodes || applied.vms.contains(name) || applied.replanned.contains(name)) {
      settle_core_group(change, name);
    }
  }
}

std::optional<Error> core_property_refused(const pb::Vm& group, std::string_view property) {
  constexpr std::string_view kEffective[] = {"Description", "LockedFromMoving", "PossibleOwners",
                                             "PreferredOwners"};
  if (!group.is_core() || std::ranges::count(kEffective, property) != 0) return std::nullopt;
  return Error{Code::kInvalidParameter,
               std::string(property) + " cannot be set for the core group '" + group.name() + "'.",
               "You can set Description, LockedFromMoving, PossibleOwners and PreferredOwners."};
}

}  // namespace failsim
