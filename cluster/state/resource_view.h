// The resources of a group as people see them, those of its VM included, and the state of the group
// that follows from theirs.
//
// A VM has two: "Virtual Machine web" follows the state of the VM, and depends on "Virtual Machine
// Configuration web", which is online while the VM is registered. They are no rows of their own.
// The state of the group does not depend on the configuration resource.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct ResourceView {
  std::string name;
  std::string group;
  std::string_view type;
  pb::ResourceState state = pb::RESOURCE_OFFLINE;
  std::vector<std::string> depends_on;
  bool is_core = false;
};

// CLUSTER_GROUP_STATE (clusapi.h).
enum class GroupState : std::uint8_t { kOnline, kOffline, kFailed, kPartialOnline, kPending };

std::string_view name(pb::ResourceState state);
std::string_view name(GroupState state);

// The name of the resource that is meant: letters may be typed in another case.
std::string resource_called(const ClusterState& state, const std::string& typed);
std::string vm_resource(const std::string& vm);  // "Virtual Machine web"
// Returns an error if the resource of a VM with this name would have the name of a core resource.
std::optional<Error> vm_resource_name_taken(const ClusterState& state, const std::string& vm);
pb::ResourceState vm_resource_state(std::uint32_t vm_state);
std::string configuration_resource(const std::string& vm);
// Returns false while the VM's configuration resource is offline. Hyper-V then does not know the
// VM.
bool is_registered(const pb::Vm& vm);
// The Cluster Group shows the witness as a resource. That resource has no row, and ignores its
// group: quorum must never wait for a group, whose moves need quorum.
std::optional<ResourceView> witness_resource(const ClusterState& state);
bool is_witness_resource(const ClusterState& state, const std::string& name);
// The VM that this resource belongs to; null if it belongs to none.
const pb::Vm* vm_of_resource(const ClusterState& state, const std::string& resource);

// Those of its VM first.
std::vector<ResourceView> resources_in(const ClusterState& state, const pb::Vm& group);
// Of any resource that there is.
ResourceView resource_named(const ClusterState& state, const std::string& name);
pb::ResourceState resource_state(const ClusterState& state, const std::string& name);

// Returns an error if `spec` is private to other types than that of the resource `object`.
std::optional<Error> missing_property(const ClusterState& state, const std::string& object,
                                      const PropertySpec& spec);

bool depends(const pb::Resource& resource, const std::string& on);
// None before one that depends on it: the order in which they go offline.
std::vector<const pb::Resource*> dependents_first(std::vector<const pb::Resource*> resources);

// Failed if one is, else Pending if one is; an empty group is Offline.
GroupState group_state(const ClusterState& state, const pb::Vm& group);
// Returns true if clients see the group as Pending because of a live migration. For the cluster's
// own decisions, such a group keeps its state.
bool is_pending_in_migration(const ClusterState& state, const pb::Vm& group);

}  // namespace failsim
