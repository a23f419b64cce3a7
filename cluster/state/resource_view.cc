#include "cluster/state/resource_view.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/witness.h"
#include "cluster/vm/vm_state.h"

namespace failsim {
namespace {

std::string called(std::string_view type, const std::string& vm) {
  return std::string(type) + " " + vm;
}

pb::ResourceState state_of_vm(const pb::Vm& vm) {
  if (vm.left_failed()) return pb::RESOURCE_FAILED;
  return vm_resource_state(vm.state());
}

ResourceView view_of(const pb::Resource& row) {
  return {row.name(),
          row.group(),
          row.type().empty() ? kGenericApplication : std::string_view(row.type()),
          row.state(),
          {row.depends_on().begin(), row.depends_on().end()},
          row.is_core()};
}

std::vector<ResourceView> views_of(const pb::Vm& vm) {
  const std::string configuration = called(kConfigurationType, vm.name());
  const pb::ResourceState of_vm = state_of_vm(vm);
  const pb::ResourceState of_configuration =
      is_registered(vm) ? pb::RESOURCE_ONLINE : pb::RESOURCE_OFFLINE;
  return {{called(kVmType, vm.name()), vm.name(), kVmType, of_vm, {configuration}},
          {configuration, vm.name(), kConfigurationType, of_configuration, {}}};
}

}  // namespace

std::string_view name(pb::ResourceState state) {
  switch (state) {
    case pb::RESOURCE_INHERITED:
      return "Inherited";
    case pb::RESOURCE_INITIALIZING:
      return "Initializing";
    case pb::RESOURCE_ONLINE:
      return "Online";
    case pb::RESOURCE_OFFLINE:
      return "Offline";
    case pb::RESOURCE_FAILED:
      return "Failed";
    case pb::RESOURCE_PENDING:
      return "Pending";
    case pb::RESOURCE_ONLINE_PENDING:
      return "OnlinePending";
    case pb::RESOURCE_OFFLINE_PENDING:
      return "OfflinePending";
    default:
      return "Unknown";
  }
}

std::string_view name(GroupState state) {
  constexpr std::string_view kNames[] = {"Online", "Offline", "Failed", "PartialOnline", "Pending"};
  return kNames[static_cast<std::size_t>(state)];
}

std::string vm_resource(const std::string& vm) {
  return called(kVmType, vm);
}

std::optional<Error> vm_resource_name_taken(const ClusterState& state, const std::string& vm) {
  const pb::Resource* taken = state.resource(state.resource_name(vm_resource(vm)));
  if (taken == nullptr || !taken->is_core()) return std::nullopt;
  return Error{
      Code::kAlreadyExists,
      "The VM's resource would have the name of the core resource '" + taken->name() + "'.",
      "Choose another name."};
}

// Microsoft documents this mapping on the page "Virtual Machine".
pb::ResourceState vm_resource_state(std::uint32_t vm_state) {
  switch (vm_state_of(vm_state).value_or(VmState::kInvalid)) {
    case VmState::kRunning:
    case VmState::kPaused:
      return pb::RESOURCE_ONLINE;
    case VmState::kTurningOn:
    case VmState::kRestoring:
      return pb::RESOURCE_ONLINE_PENDING;
    case VmState::kSaving:
    case VmState::kTurningOff:
    case VmState::kMergingDrives:
    case VmState::kDeleteMachine:
      return pb::RESOURCE_OFFLINE_PENDING;
    case VmState::kInvalid:
    case VmState::kTurnedOff:
    case VmState::kSaved:
      break;
  }
  return pb::RESOURCE_OFFLINE;
}

std::string configuration_resource(const std::string& vm) {
  return called(kConfigurationType, vm);
}

bool is_registered(const pb::Vm& vm) {
  return !vm.stops_configuration() || !is_off(vm);
}

std::optional<ResourceView> witness_resource(const ClusterState& state) {
  const pb::Cluster& cluster = state.cluster();
  const std::string group(kClusterGroup);
  if (cluster.witness() == kNoNode || !state.core_groups().contains(group)) return std::nullopt;
  const bool is_disk = cluster.witness() == kDiskWitness;
  const std::string_view type = is_disk                      ? kPhysicalDisk
                                : cluster.is_cloud_witness() ? kCloudWitness
                                                             : kFileShareWitness;
  const std::string name(is_disk ? kWitnessDisk : type);
  // A resource that a user has given the same name hides it.
  if (state.resource(state.resource_name(name)) != nullptr) return std::nullopt;
  pb::ResourceState now = built_in_witness_state(cluster);
  if (now == pb::RESOURCE_ONLINE && cluster.is_witness_missing()) now = pb::RESOURCE_FAILED;
  return ResourceView{name, group, type, now, {}, true};
}

bool is_witness_resource(const ClusterState& state, const std::string& name) {
  const std::optional<ResourceView> witness = witness_resource(state);
  return witness && witness->name == name;
}

std::string resource_called(const ClusterState& state, const std::string& typed) {
  std::string known = state.resource_name(typed);
  if (state.resource(known) != nullptr) return known;
  for (const std::string_view type : {kConfigurationType, kVmType}) {
    if (typed.size() <= type.size() + 1) continue;
    const bool is_of_type = folded(typed.substr(0, type.size())) == folded(type);
    const std::string vm = state.vm_name(typed.substr(type.size() + 1));
    if (is_of_type && state.vm(vm) != nullptr) return called(type, vm);
  }
  const std::optional<ResourceView> witness = witness_resource(state);
  return witness && folded(witness->name) == folded(typed) ? witness->name : typed;
}

const pb::Vm* vm_of_resource(const ClusterState& state, const std::string& resource) {
  for (const std::string_view type : {kConfigurationType, kVmType}) {
    if (!resource.starts_with(type) || resource.size() <= type.size() + 1) continue;
    const pb::Vm* vm = state.vm(resource.substr(type.size() + 1));
    if (vm != nullptr) return vm;
  }
  return nullptr;
}

std::vector<ResourceView> resources_in(const ClusterState& state, const pb::Vm& group) {
  std::vector<ResourceView> views;
  if (!group.only_group()) views = views_of(group);
  for (const pb::Resource* row : state.resources_of(group.name())) views.push_back(view_of(*row));
  if (group.name() == kClusterGroup) {
    if (std::optional<ResourceView> witness = witness_resource(state))
      views.push_back(*std::move(witness));
  }
  return views;
}

ResourceView resource_named(const ClusterState& state, const std::string& name) {
  if (const pb::Resource* row = state.resource(name)) return view_of(*row);
  const pb::Vm* vm = vm_of_resource(state, name);
  if (vm == nullptr)
    return is_witness_resource(state, name) ? *witness_resource(state) : ResourceView();
  const std::vector<ResourceView> views = views_of(*vm);
  return views.front().name == name ? views.front() : views.back();
}

pb::ResourceState resource_state(const ClusterState& state, const std::string& name) {
  return resource_named(state, name).state;
}

std::optional<Error> missing_property(const ClusterState& state, const std::string& object,
                                      const PropertySpec& spec) {
  if (!spec.is_private()) return std::nullopt;
  const std::string_view type = resource_named(state, object).type;
  if (spec.is_private_to(type)) return std::nullopt;
  return Error{Code::kNotFound,
               "Resource '" + object + "' has the type " + std::string(type) +
                   ", which has no property " + std::string(spec.name) + ".",
               "See 'failsim property list resource/NAME'."};
}

bool depends(const pb::Resource& resource, const std::string& on) {
  const auto& all = resource.depends_on();
  return std::find(all.begin(), all.end(), on) != all.end();
}

std::vector<const pb::Resource*> dependents_first(std::vector<const pb::Resource*> resources) {
  for (auto next = resources.begin(); next != resources.end(); ++next) {
    const auto is_free = [&](const pb::Resource* one) {
      return std::none_of(next, resources.end(),
                          [&](const pb::Resource* other) { return depends(*other, one->name()); });
    };
    std::rotate(next, std::find_if(next, resources.end(), is_free), resources.end());
  }
  return resources;
}

GroupState group_state(const ClusterState& state, const pb::Vm& group) {
  std::vector<pb::ResourceState> states;
  if (!group.only_group()) states.push_back(state_of_vm(group));
  for (const pb::Resource* row : state.resources_of(group.name())) states.push_back(row->state());
  const auto any = [&states](pb::ResourceState wanted) {
    return std::ranges::find(states, wanted) != states.end();
  };
  if (any(pb::RESOURCE_FAILED)) return GroupState::kFailed;
  if (any(pb::RESOURCE_ONLINE_PENDING) || any(pb::RESOURCE_OFFLINE_PENDING)) {
    return GroupState::kPending;
  }
  if (!any(pb::RESOURCE_ONLINE)) return GroupState::kOffline;
  return any(pb::RESOURCE_OFFLINE) ? GroupState::kPartialOnline : GroupState::kOnline;
}

bool is_pending_in_migration(const ClusterState& state, const pb::Vm& group) {
  return group.job() != 0 && group_state(state, group) != GroupState::kFailed;
}

}  // namespace failsim
