#include "cluster/planner/requests.h"

#include <optional>

#include "cluster/planner/placement.h"
#include "cluster/planner/preemption.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"

namespace failsim::planner {
namespace {

template <typename Request>
void choose_target(const ClusterState& state, const std::string& name, pb::MoveType type,
                   Request& request) {
  const pb::Vm* group = state.group(state.vm_name(name));
  if (request.target() != kNoNode || !request.target_name().empty() || group == nullptr) return;
  const Placement placement(state);
  Demand demand = placement.demand(*group, pb::TRIGGER_MOVE, way_of(*group, type));
  // A lock rules out every node. With a target, apply names the lock in its refusal.
  demand.ignores_lock = true;
  std::optional<NodeId> target = placement.best(demand);
  if (!target && demand.way == Way::kLiveMigration) {
    // The same goes for a node on which live migration is disabled.
    demand.way = Way::kStopAndStart;
    target = placement.best(demand);
  }
  if (!target) return;
  request.set_target(*target);
  request.set_target_name(state.names().node(*target));
}

template <typename Request>
void choose_start(const ClusterState& state, const std::string& name, Request& request) {
  const pb::Vm* vm = state.vm(state.vm_name(name));
  if (vm == nullptr || !is_off(*vm) || !owner_lives(state, *vm)) return;
  const Placement placement(state);
  const Demand demand = placement.demand(*vm, pb::TRIGGER_START, Way::kStart);
  const std::optional<NodeId> place = placement.best(demand);
  if (place && place != vm->owner()) request.set_place(*place);
  if (!place && !vm->is_unclustered())
    request.set_preempts(Preemption(state).victims(placement, demand).has_value());
}

// Hyper-V starts a VM where it is. Only the cluster can find memory for it.
bool start_lacks_memory(const ClusterState& state, const std::string& name) {
  const pb::Vm* vm = state.vm(state.vm_name(name));
  return vm != nullptr && state.memory_free(*state.node(vm->owner())) < vm->config().memory_bytes();
}

NodeId first_owner(const ClusterState& state, const std::string& name, const pb::VmConfig* vm) {
  Demand demand(state, nullptr, pb::TRIGGER_CREATE, vm == nullptr ? Way::kOwnership : Way::kStart);
  if (vm != nullptr) {
    demand.memory_bytes = vm->memory_bytes();
    demand.needs = needs_of(state, name);
  }
  return Placement(state).best(demand).value_or(kNoNode);
}

// Returns the group of a VM's resource, or an empty name if the group has other resources, too.
std::string group_of_lone_vm(const ClusterState& state, const std::string& resource) {
  const std::string name = resource_called(state, resource);
  if (!state.has(ObjectKind::kResource, name)) return "";
  const ResourceView view = resource_named(state, name);
  return view.type == kVmType && state.resources_of(view.group).empty() ? view.group : "";
}

// The resource of a VM has no row of its own, and goes online as its group.
void address_group_of_vm(const ClusterState& state, pb::Request& request) {
  if (!request.has_online_resource()) return;
  const std::string group = group_of_lone_vm(state, request.online_resource().resource());
  if (!group.empty()) request.mutable_online_group()->set_group(group);
}

}  // namespace

void choose_place(const ClusterState& state, pb::Request::Migrate& request) {
  if (state.vm(state.vm_name(request.vm())) == nullptr) return;
  choose_target(state, request.vm(), request.type(), request);
}

void choose_place(const ClusterState& state, pb::Request& request) {
  address_group_of_vm(state, request);
  if (request.has_migrate()) choose_place(state, *request.mutable_migrate());
  if (request.has_move_group()) {
    choose_target(state, request.move_group().group(), pb::MOVE_LIVE,
                  *request.mutable_move_group());
  }
  if (request.has_vm_method() && vm_method_of(request.vm_method().method()) == VmMethod::kStartUp &&
      !start_lacks_memory(state, request.vm_method().vm())) {
    choose_start(state, request.vm_method().vm(), *request.mutable_vm_method());
  }
  if (request.has_online_group()) {
    choose_start(state, request.online_group().group(), *request.mutable_online_group());
  }
  if (request.has_create_vm() && request.create_vm().owner() == kNoNode) {
    pb::Request::CreateVm& create = *request.mutable_create_vm();
    create.set_owner(first_owner(state, create.name(), &create.config()));
  }
  if (request.has_create_group() && request.create_group().owner() == kNoNode) {
    request.mutable_create_group()->set_owner(first_owner(state, "", nullptr));
  }
}

}  // namespace failsim::planner
