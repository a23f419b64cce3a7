#include "cluster/state/property_views.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/group_status.h"
#include "cluster/state/job_row.h"
#include "cluster/state/leases.h"
#include "cluster/state/links.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/networks.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_defaults.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_transition.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/vm_state.h"

namespace failsim {
namespace {

// A resource has failed, and others are online.
bool has_embedded_failure(const ClusterState& state, const pb::Vm& group) {
  const auto is_in = [](pb::ResourceState wanted) {
    return [wanted](const ResourceView& one) {
      return one.state == wanted && one.type != kConfigurationType;
    };
  };
  if (state.resources_of(group.name()).empty()) return false;
  const std::vector<ResourceView> all = resources_in(state, group);
  return std::any_of(all.begin(), all.end(), is_in(pb::RESOURCE_FAILED)) &&
         std::any_of(all.begin(), all.end(), is_in(pb::RESOURCE_ONLINE));
}

// It would have a node, if ClusterEnforcedAntiAffinity did not keep it from others.
bool is_kept_off(const ClusterState& state, const pb::Vm& group) {
  const bool is_enforced = state.cluster_dword("ClusterEnforcedAntiAffinity") != 0;
  if (!is_enforced || !group.waits_for_room()) return false;
  const planner::Demand demand(state, &group, pb::TRIGGER_START, planner::Way::kStart);
  return std::ranges::any_of(demand.conflicts, [&](const auto& conflict) {
    const auto refusals = planner::refusals(demand, *state.node(conflict.first));
    return !refusals.empty() && refusals.front().filter == planner::FilterId::kAntiAffinity;
  });
}

std::uint32_t status_information(const ClusterState& state, const pb::Vm& group) {
  const pb::Task* task = state.open_migration(group);
  const bool is_locked =
      state.property(ObjectKind::kGroup, group.name(), "LockedFromMoving").number() != 0;
  std::uint32_t bits = is_locked ? kLockedMode : 0;
  if (group.is_preempted()) bits |= kPreempted;
  if (task != nullptr && waits_for_its_turn(task->job())) bits |= kWaitingInQueueForMove;
  if (group.waits_for_room() && !group.waits_for_others()) bits |= kPhysicalResourcesLacking;
  const bool is_deferred = group.requested() == pb::REQUESTED_ONLINE && !group.has_operation();
  if (group.left_failed() || group.waits_for_others() || is_deferred) bits |= kWaitingToStart;
  if (is_owner_absent(state, group) && is_wanted(state, group)) bits |= kWaitingToStart;
  if (has_embedded_failure(state, group)) bits |= kEmbeddedFailure;
  if (is_kept_off(state, group)) bits |= kOfflineForAntiAffinity;
  if (group.disconnected_ns() != 0) bits |= kNetworkFailure;
  if (is_unmonitored(state, group)) bits |= kUnmonitored;
  return bits;
}

std::optional<Value> group_view(const ClusterState& state, const std::string& object,
                                std::string_view name) {
  const bool is_view = name == "Name" || name == "StatusInformation";
  const pb::Vm* group = is_view ? state.group(object) : nullptr;
  if (group == nullptr) return std::nullopt;
  if (name == "Name") return Value::sz(object);
  return Value::ularge_integer(status_information(state, *group));
}

std::optional<Value> resource_view(const ClusterState& state, const std::string& resource,
                                   std::string_view name) {
  if (name == "Name") return Value::sz(resource);
  if (name == "Type") return Value::sz(std::string(resource_named(state, resource).type));
  if (name == "StatusInformation") {
    const pb::Vm* group = state.group(resource_named(state, resource).group);
    const std::uint32_t bits = group == nullptr ? 0 : status_information(state, *group);
    return Value::ularge_integer(resource_bits(bits));
  }
  if (name != "PersistentState") return std::nullopt;
  if (const pb::Resource* row = state.resource(resource))
    return Value::dword(row->wanted() ? 1 : 0);
  return state.property(ObjectKind::kGroup, resource_named(state, resource).group, name);
}

std::optional<Value> vm_view(const ClusterState& state, const std::string& object,
                             std::string_view name) {
  const bool is_view =
      name == "VmState" || name == "Heartbeat" || name == "Volume" || name == "UndoDiskSize";
  const pb::Vm* vm = is_view ? state.vm(object) : nullptr;
  if (vm == nullptr) return hardware_view(state, object, name);
  if (name == "Heartbeat")
    return Value::dword(static_cast<std::uint32_t>(heartbeat_of(state, *vm)));
  if (name == "Volume") return Value::sz(volume_of(*vm));
  if (name == "UndoDiskSize") {
    return Value::dword(static_cast<std::uint32_t>(undo_bytes(state, *vm) / kMebibyte));
  }
  return Value::dword(enabled_state(shown_state(state, *vm)));
}

std::optional<Value> volume_view(const ClusterState& state, const std::string& object,
                                 std::string_view name) {
  if (name != "State" && name != "OwnerNode") return std::nullopt;
  const pb::SharedVolume volume = volume_named(state, object);
  if (name == "State") return Value::dword(static_cast<std::uint32_t>(volume.state()));
  return Value::sz(state.names().node(volume.coordinator()));
}

Value drain_target(const ClusterState& state, const pb::Node& node) {
  constexpr std::uint32_t kNone = 0xFFFFFFFF;
  const pb::Node* target = state.node(node.drain().target());
  return Value::dword(target == nullptr ? kNone : target->id());
}

// Isolated, Quarantined, DrainInProgress, DrainCompleted and DrainFailed.
Value status_of(const ClusterState& state, const pb::Node& node) {
  const std::uint32_t drain = node.drain().status();
  std::uint32_t bits = drain == 0 ? 0 : 2u << drain;
  if (node.isolated()) bits |= kNodeIsolated;
  if (is_quarantined(node, state.policy_time())) bits |= kNodeQuarantined;
  return Value::dword(bits);
}

}  // namespace

Value usual_value(const ClusterState& state, const std::string& object, const PropertySpec& spec) {
  if (spec.kind == ObjectKind::kGroup && spec.name == "PersistentState") {
    const pb::Vm* group = state.group(object);
    const bool is_to_run =
        group != nullptr &&
        (is_wanted(state, *group) || group->left_failed() || group->asked_to_fail() ||
         group->is_preempted() || (group->stopped_for_drain() && group->has_operation()));
    return Value::dword(is_to_run ? 1 : 0);
  }
  return default_in_profile(state, object, spec);
}

Value default_in_profile(const ClusterState& state, const std::string& object,
                         const PropertySpec& spec) {
  if (spec.kind == ObjectKind::kResource) return resource_default(state, object, spec);
  if (spec.kind == ObjectKind::kNetwork && spec.name == "Metric") {
    return Value::dword(automatic_metric(state, object));
  }
  // No real update has these numbers.
  if (spec.name == "HotFixes") return Value::multi_sz({"KB9000000 2025-01-01"});
  if (spec.name == "AvailableUpdates") return Value::multi_sz({"KB9000001"});
  if (spec.name == "BootTime") return Value::dword(state.cluster_dword("DefaultBootTime"));
  for (const Profile::Default& one : state.profile().defaults) {
    if (one.kind != spec.kind || one.property != spec.name) continue;
    // The nodes of a ring do not know which of them can reach each other.
    const bool is_supported = spec.name != "ClusSvcRegroupPruningTimeout" || !state.ring();
    if (is_supported) return Value::dword(one.value);
  }
  return spec.kind == ObjectKind::kCluster ? default_in_release(state, spec) : default_value(spec);
}

std::optional<Value> property_view(const ClusterState& state, ObjectKind kind,
                                   const std::string& object, std::string_view name) {
  if (kind == ObjectKind::kVm) return vm_view(state, object, name);
  if (kind == ObjectKind::kVolume) return volume_view(state, object, name);
  if (kind == ObjectKind::kGroup) return group_view(state, object, name);
  if (kind == ObjectKind::kResource) return resource_view(state, object, name);
  if (kind == ObjectKind::kNetwork) {
    if (name != "AutoMetric") return std::nullopt;
    return Value::dword(state.is_set(kind, object, "Metric") ? 0 : 1);
  }
  if (name == kDisksJson) return hardware_view(state, object, name);
  if (name == "Profile") return Value::sz(std::string(state.profile().name));
  if (name == "FixQuorum") return Value::dword(state.cluster().is_forced() ? 1 : 0);
  if (name == "WitnessDynamicWeight") return Value::dword(state.cluster().witness_votes() ? 1 : 0);
  const pb::Node* node = kind == ObjectKind::kNode ? state.node_named(object) : nullptr;
  if (node == nullptr) return std::nullopt;
  if (name == "NodeName") return Value::sz(object);
  if (name == "Site") return Value::sz(state.names().site(state.layout().site_of(node->id())));
  if (name == "NodeDrainStatus") return Value::dword(node->drain().status());
  if (name == "NodeDrainTarget") return drain_target(state, *node);
  if (name == "StatusInformation") return status_of(state, *node);
  if (name == "DynamicWeight") return Value::dword(node->seat() == pb::SEAT_VOTES ? 1 : 0);
  return std::nullopt;
}

}  // namespace failsim
