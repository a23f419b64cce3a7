#include "cluster/apply/registration.h"

#include <utility>

#include "cluster/apply/group.h"
#include "cluster/apply/intent.h"
#include "cluster/apply/job.h"
#include "cluster/apply/vm.h"
#include "cluster/base/units.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"

namespace failsim {
namespace {

// Returns the VM in the field `vm` of the request's body, or null.
const pb::Vm* vm_of_request(const ClusterState& state, const pb::Request& request) {
  const auto* kind = pb::Request::GetDescriptor()->FindFieldByNumber(request.body_case());
  if (kind == nullptr) return nullptr;
  const google::protobuf::Message& body = pb::Request::GetReflection()->GetMessage(request, kind);
  const auto* field = body.GetDescriptor()->FindFieldByName("vm");
  return field == nullptr ? nullptr : state.vm(body.GetReflection()->GetString(body, field));
}

const pb::Vm* vm_with_separate_resource(const ClusterState& state, const std::string& resource) {
  const pb::Vm* vm = vm_of_resource(state, resource);
  return vm == nullptr || vm->is_unclustered() ? nullptr : vm;
}

}  // namespace

std::optional<Error> unregistered_refusal(const ClusterState& state, const pb::Request& request) {
  const bool is_for_role = request.has_migrate() || request.has_cancel_migration() ||
                           request.has_delete_vm() || request.set_vm().has_clustered();
  if (is_for_role) return std::nullopt;
  const pb::Vm* vm = vm_of_request(state, request);
  if (vm == nullptr || is_registered(*vm)) return std::nullopt;
  return Error{Code::kGroupNotFound,
               "Hyper-V does not know VM '" + vm->name() +
                   "', because its configuration resource is offline.",
               "Start the role with 'failsim group online " + quoted_name(vm->name()) +
                   "', or only that resource with 'failsim resource online " +
                   quoted_name(configuration_resource(vm->name())) + "'."};
}

void stop_configuration(Change& change, const std::string& group) {
  const pb::Vm* found = change.state().vm(group);
  if (found == nullptr) return;
  pb::Vm vm = *found;
  vm.set_stops_configuration(true);
  if (vm.has_operation() && vm.requested() != pb::REQUESTED_OFFLINE)
    vm.mutable_operation()->set_is_for_offline(true);
  change.put(std::move(vm));
}

bool needs_configuration(const pb::Vm& vm) {
  if (vm.is_unclustered()) return true;
  if (vm.requested() != pb::REQUESTED_NOTHING) return vm.requested() == pb::REQUESTED_ONLINE;
  return vm.has_operation() ? is_starting(vm) : !is_off(vm);
}

bool bring_vm_resource_online(Change& change, const std::string& resource) {
  const pb::Vm* found = vm_with_separate_resource(change.state(), resource);
  if (found == nullptr) return false;
  pb::Vm vm = *found;
  const bool is_vm = resource == vm_resource(vm.name());
  if (is_vm && is_off(vm)) {
    request_start(change, std::move(vm));
    return true;
  }
  if (is_vm && resource_state(change.state(), resource) != pb::RESOURCE_ONLINE) return false;
  vm.clear_stops_configuration();
  change.accept_as_done("online", "resource/" + resource);
  change.put(std::move(vm));
  return true;
}

// The VM depends on its configuration, so it stops for either resource.
bool take_vm_resource_offline(Change& change, const std::string& resource) {
  const pb::Vm* found = vm_with_separate_resource(change.state(), resource);
  if (found == nullptr) return false;
  const std::string name = found->name();
  cancel_migration_if_possible(change, *found);
  pb::Vm vm = *change.state().vm(name);
  request_stop(vm);
  if (resource == configuration_resource(name)) vm.set_stops_configuration(true);
  note_persistent_state(change, name, false);
  change.accept(begin_group_task(change, vm, "offline"));
  put_and_settle(change, std::move(vm));
  return true;
}

}  // namespace failsim
