#include "cluster/apply/resource.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/attempts.h"
#include "cluster/apply/group.h"
#include "cluster/apply/registration.h"
#include "cluster/apply/witness.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/configuration.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

std::string quoted(const std::string& resource) {
  return "Resource '" + resource + "'";
}

// Whether `resource` has to wait for `other`, directly or not.
bool waits_for(const ClusterState& state, const std::string& resource, const std::string& other) {
  if (resource == other) return true;
  const ResourceView view = resource_named(state, resource);
  return std::any_of(view.depends_on.begin(), view.depends_on.end(),
                     [&](const std::string& needed) { return waits_for(state, needed, other); });
}

std::optional<Error> dependency_refused(const ClusterState& state, const pb::Resource& resource,
                                        const std::string& on) {
  if (on.empty()) {
    return Error{Code::kInvalidParameter,
                 "The resource on which '" + resource.name() + "' should depend is missing.",
                 "Give it with --on."};
  }
  if (!state.has(ObjectKind::kResource, on)) return no_such_resource(on);
  if (is_witness_resource(state, on)) return witness_is_fixed(on);
  if (resource_named(state, on).group != resource.group()) {
    return Error{Code::kInvalidParameter,
                 quoted(resource.name()) + " cannot depend on '" + on + "', which is in group '" +
                     resource_named(state, on).group + "'.",
                 "Choose a resource of its own group, '" + resource.group() + "'."};
  }
  if (depends(resource, on)) {
    return Error{Code::kDependencyAlreadyExists,
                 quoted(resource.name()) + " depends on '" + on + "' already.", ""};
  }
  if (!waits_for(state, on, resource.name())) return std::nullopt;
  return Error{
      Code::kCircularDependency,
      quoted(resource.name()) + " cannot depend on '" + on + "': the dependency would be circular.",
      "See 'failsim resource list' for the dependencies."};
}

void tell_dependency(Change& change, const pb::Resource& resource, const std::string& on,
                     bool no_more) {
  change.event("resource-depends", "resource/" + resource.name())
      .text("on", on)
      .flag("no_more", no_more);
}

void depend(Change& change, pb::Resource& resource, const std::string& on) {
  tell_dependency(change, resource, on, false);
  if (!change.makes(Mistake::kForgetDependency)) resource.add_depends_on(on);
}

// What it depends on has to be online first, so that is wanted, too.
void want_online(Change& change, const std::string& name) {
  const pb::Resource* found = change.state().resource(name);
  if (found == nullptr) return;
  const std::vector<std::string> needed(found->depends_on().begin(), found->depends_on().end());
  want(change, *found, true);
  for (const std::string& one : needed) want_online(change, one);
}

void accept_for_group(Change& change, const std::string& name, std::string_view kind) {
  pb::Vm group = *change.state().group(name);
  change.accept(begin_group_task(change, group, kind));
  put_and_settle(change, std::move(group));
}

void fail(Change& change, pb::Resource resource, const Why& reason) {
  const Duration now = change.state().policy_time();
  const Recovery recovery =
      recovery_of(change.state(), resource.name(), resource.restarts_ns(), now);
  resource.set_again_at_ns(recovery.again_at);
  if (recovery.restarts && !change.makes(Mistake::kForgetRestarts))
    note_restart(*resource.mutable_restarts_ns(), now);
  change.turn(resource, pb::RESOURCE_FAILED, reason);
  if (recovery.leaves) {
    pb::Vm group = *change.state().group(resource.group());
    group.set_gives_up(true);
    note_failure_on_owner(change, group);
    change.put(std::move(group));
  }
  change.put(std::move(resource));
}

void remove(Change& change, const pb::Resource& resource) {
  change.event("resource-removed", "resource/" + resource.name()).text("group", resource.group());
  change.applied().vms.insert(resource.group());
  change.state().erase_resource(std::string(resource.name()));  // the row goes with its name
}

void replace_dependencies(Change& change, pb::Resource resource, const std::string& expression) {
  const ClusterState& state = change.state();
  Result<Dependencies> parsed = parse_dependencies(expression);
  if (!parsed) return change.refuse(parsed.error());
  Dependencies dependencies = parsed.take();
  set_dependencies(resource, {});
  for (Clause& clause : dependencies) {
    for (std::string& provider : clause) {
      provider = resource_called(state, provider);
      if (const auto error = dependency_refused(state, resource, provider))
        return change.refuse(*error);
    }
  }
  set_dependencies(resource, dependencies);
  change.event("resource-dependencies", "resource/" + resource.name())
      .text("expression", expression_of(dependencies));
  change.accept_as_done("depend", "resource/" + resource.name());
  put_and_settle(change, std::move(resource));
}

// Returns why the resource cannot leave its group.
std::optional<Error> removal_refused(const ClusterState& state, const pb::Resource& resource) {
  if (resource.is_core()) {
    return Error{Code::kCoreResource,
                 quoted(resource.name()) + " is a core resource and cannot be removed.",
                 "You can take it offline."};
  }
  if (resource.state() != pb::RESOURCE_OFFLINE && resource.state() != pb::RESOURCE_FAILED) {
    return Error{
        Code::kResourceOnline,
        quoted(resource.name()) + " is " + std::string(name(resource.state())) + ".",
        "Take it offline first: 'failsim resource offline " + quoted_name(resource.name()) + "'."};
  }
  for (const pb::Resource* other : state.resources_of(resource.group())) {
    if (!depends(*other, resource.name())) continue;
    return Error{Code::kDependentResourceExists,
                 quoted(other->name()) + " depends on '" + resource.name() + "'.",
                 "Remove the dependent resource first, or run 'failsim resource depend " +
                     quoted_name(other->name()) + " --on " + quoted_name(resource.name()) +
                     " --remove'."};
  }
  return std::nullopt;
}

}  // namespace

Error witness_is_fixed(const std::string& resource) {
  return {Code::kCoreResource, quoted(resource) + " only shows the state of the witness.",
          "Change the witness with 'failsim quorum set'."};
}

const pb::Resource* resource_row(Change& change, const std::string& name,
                                 const std::string& instead) {
  const pb::Resource* row = change.state().resource(name);
  if (row != nullptr) return row;
  if (const pb::Vm* vm = vm_of_resource(change.state(), name)) {
    change.refuse({Code::kDependencyNotAllowed,
                   quoted(name) + " belongs to VM '" + vm->name() + "'.",
                   "Use 'failsim " + instead + " " + quoted_name(vm->name()) + "'."});
  } else {
    change.refuse(is_witness_resource(change.state(), name) ? witness_is_fixed(name)
                                                            : no_such_resource(name));
  }
  return nullptr;
}

std::optional<Error> new_resource_name_refused(const ClusterState& state, const std::string& name) {
  if (auto error = resource_name_refused(name)) return error;
  if (folded(name).starts_with(folded("Virtual Machine "))) {
    return Error{Code::kInvalidParameter,
                 "Only the resources of VMs can have names that begin with 'Virtual Machine'.",
                 "Choose another name."};
  }
  const std::string known = resource_called(state, name);
  if (!state.has(ObjectKind::kResource, known)) return std::nullopt;
  return Error{Code::kAlreadyExists, "A resource called '" + known + "' already exists.",
               "Choose another name."};
}

void want(Change& change, pb::Resource resource, bool online) {
  resource.set_wanted(online);
  // Who gives the order looks after it: it is tried at once, and counts as new.
  if (resource.state() == pb::RESOURCE_FAILED) {
    change.turn(resource, pb::RESOURCE_OFFLINE);
    resource.clear_again_at_ns();
    resource.clear_restarts_ns();
  }
  change.put(std::move(resource));
}

void remove_resources(Change& change, const std::string& group) {
  for (const pb::Resource* one : dependents_first(change.state().resources_of(group))) {
    remove(change, *one);
  }
}

void apply_add_resource(Change& change, const pb::Request::AddResource& request) {
  const ClusterState& state = change.state();
  if (const auto error = new_resource_name_refused(state, request.name()))
    return change.refuse(*error);
  if (request.group().empty()) {
    return change.refuse({Code::kInvalidParameter, "The group of the resource is missing.",
                          "Give it with --group; 'failsim group list' shows the groups."});
  }
  if (state.group(request.group()) == nullptr) return change.refuse(no_such_group(request.group()));
  const std::vector<std::string> addable = addable_resource_types(state);
  const auto type = std::ranges::find(addable, folded(request.type()), folded);
  if (!request.type().empty() && type == addable.end()) {
    std::string types;
    for (const std::string& one : addable) types.append(", ").append(one);
    return change.refuse(
        {Code::kInvalidParameter,
         "A resource of the type '" + shortened(request.type()) + "' cannot be added.",
         "Choose one of: " + types.substr(2) + "."});
  }
  pb::Resource resource;
  if (!request.type().empty()) resource.set_type(*type);
  resource.set_name(request.name());
  resource.set_group(request.group());
  resource.set_state(pb::RESOURCE_OFFLINE);
  resource.set_since_ns(state.policy_time());
  if (!request.depends_on().empty()) {
    if (const auto error = dependency_refused(state, resource, request.depends_on())) {
      return change.refuse(*error);
    }
  }
  const TaskId task = change.create_task("add", "resource/" + resource.name());
  change.event("resource-added", "resource/" + resource.name()).text("group", resource.group());
  if (!request.depends_on().empty()) depend(change, resource, request.depends_on());
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
  change.put(std::move(resource));
}

void apply_remove_resource(Change& change, const pb::Request::RemoveResource& request) {
  const pb::Resource* found = resource_row(change, request.resource(), "vm delete");
  if (found == nullptr) return;
  if (const auto error = removal_refused(change.state(), *found)) return change.refuse(*error);
  const TaskId task = change.create_task("remove", "resource/" + found->name());
  remove(change, *found);
  change.accept(task);
  change.complete(task, VMTaskResult::kSuccess);
}

void apply_move_resource(Change& change, const pb::Request::MoveResource& request) {
  const ClusterState& state = change.state();
  const pb::Resource* found = resource_row(change, request.resource(), "migrate");
  if (found == nullptr) return;
  if (state.group(request.group()) == nullptr) return change.refuse(no_such_group(request.group()));
  if (const auto error = removal_refused(state, *found)) return change.refuse(*error);
  if (!found->depends_on().empty()) {
    return change.refuse({Code::kDependencyNotAllowed,
                          quoted(found->name()) + " depends on '" + found->depends_on(0) + "'.",
                          "Remove its dependencies first: see 'failsim resource depend --help'."});
  }
  pb::Resource resource = *found;
  const std::string from = resource.group();
  const std::string object = "resource/" + resource.name();
  const Value owners = state.property(ObjectKind::kResource, resource.name(), "PossibleOwners");
  const std::string& owner = state.node(state.group(request.group())->owner())->name();
  if (!owners.texts().empty() && std::ranges::count(owners.texts(), owner) == 0) {
    return change.refuse({Code::kNoPossibleOwner,
                          owner + " is not a possible owner of '" + resource.name() + "'.",
                          "Move the group first, or change the PossibleOwners of the resource."});
  }
  resource.set_group(request.group());
  change.event("resource-removed", object).text("group", from);
  change.event("resource-added", object).text("group", resource.group());
  change.applied().vms.insert(from);
  resource.set_wanted(false);
  resource.set_state(pb::RESOURCE_OFFLINE);
  resource.set_turn(resource.turn() + 1);  // A step that was proposed in the old group is void.
  resource.clear_again_at_ns();
  change.accept_as_done("move", object);
  change.put(std::move(resource));
  settle_group(change, from);
}

void apply_online_resource(Change& change, const pb::Request::OnlineResource& request) {
  if (answer_for_witness(change, request.resource(), pb::RESOURCE_ONLINE)) return;
  if (bring_vm_resource_online(change, request.resource())) return;
  const pb::Resource* found = resource_row(change, request.resource(), "vm start");
  if (found == nullptr) return;
  const std::string group = found->group();
  want_online(change, request.resource());
  accept_for_group(change, group, "online");
}

// Those that depend on it go offline first, and come back with it.
void apply_offline_resource(Change& change, const pb::Request::OfflineResource& request) {
  if (answer_for_witness(change, request.resource(), pb::RESOURCE_OFFLINE)) return;
  if (take_vm_resource_offline(change, request.resource())) return;
  const pb::Resource* found = resource_row(change, request.resource(), "group offline");
  if (found == nullptr) return;
  if (found->state() == pb::RESOURCE_ONLINE_PENDING ||
      found->state() == pb::RESOURCE_OFFLINE_PENDING) {
    return change.refuse(
        {Code::kInvalidState,
         quoted(found->name()) + " is " + std::string(name(found->state())) + ".",
         "Wait for it: 'failsim resource show " + quoted_name(found->name()) + "'."});
  }
  pb::Resource resource = *found;
  resource.set_wanted(false);
  if (resource.state() == pb::RESOURCE_FAILED) change.turn(resource, pb::RESOURCE_OFFLINE);
  const std::string group = resource.group();
  change.put(std::move(resource));
  accept_for_group(change, group, "offline");
}

void recover_vm(Change& change, pb::Vm& vm, pb::ResourceState from) {
  const Duration now = change.state().policy_time();
  const Recovery recovery =
      recovery_of(change.state(), vm_resource(vm.name()), vm.restarts_ns(), now);
  if (recovery.restarts) note_restart(*vm.mutable_restarts_ns(), now);
  change.event("resource-state", "resource/" + vm_resource(vm.name()), vm.owner())
      .named("from", from)
      .named("to", pb::RESOURCE_FAILED)
      .text("group", vm.name())
      .reason(vm.fails_because().empty() ? why(Why::FAILED_BY_CLIENT)
                                         : why(vm.fails_for(), vm.fails_because()));
  vm.clear_fails_because();
  vm.clear_fails_for();
  vm.set_asked_to_fail(false);
  vm.set_left_failed(true);
  vm.set_gives_up(recovery.leaves);
  if (recovery.leaves) {
    note_failure_on_owner(change, vm);
    vm.set_retry_at_ns(recovery.keeps_trying ? 0 : recovery.again_at);
  }
  vm.set_failed_until_ns(recovery.leaves          ? now
                         : recovery.again_at == 0 ? kNever
                                                  : recovery.again_at);
}

// A VM is turned off for that, and then dealt with as after any failure.
void apply_fail_resource(Change& change, const pb::Request::FailResource& request) {
  if (answer_for_witness(change, request.resource(), pb::RESOURCE_FAILED)) return;
  const ClusterState& state = change.state();
  if (!state.has(ObjectKind::kResource, request.resource())) {
    return change.refuse(no_such_resource(request.resource()));
  }
  if (is_witness_resource(state, request.resource())) {
    return change.refuse(witness_is_fixed(request.resource()));
  }
  const pb::Vm* of_vm = vm_of_resource(state, request.resource());
  const pb::Resource* found = state.resource(request.resource());
  // Failing either resource of a VM fails the VM.
  const pb::ResourceState now =
      found != nullptr ? found->state() : resource_state(state, vm_resource(of_vm->name()));
  const bool is_busy = found == nullptr && (of_vm->has_operation() || of_vm->job() != 0);
  if (now != pb::RESOURCE_ONLINE || is_busy) {
    return change.refuse({Code::kResourceNotRunning,
                          quoted(request.resource()) + " is " +
                              (is_busy ? "busy" : std::string(name(now))) + " and cannot fail.",
                          "Bring it online first, and wait for it."});
  }
  const TaskId task = change.create_task("fail", "resource/" + request.resource());
  change.accept(task);
  if (found == nullptr) {
    pb::Vm vm = *of_vm;
    vm.set_asked_to_fail(true);
    change.begin(vm, VmMethod::kTurnOff, task);
    return change.put(std::move(vm));
  }
  change.complete(task, VMTaskResult::kSuccess);
  const std::string group = found->group();
  fail(change, *found, why(Why::FAILED_BY_CLIENT));
  settle_group(change, group);
}

void apply_depend_resource(Change& change, const pb::Request::DependResource& request) {
  const pb::Resource* found = resource_row(change, request.resource(), "vm show");
  if (found == nullptr) return;
  pb::Resource resource = *found;
  if (request.has_expression()) {
    if (request.on().empty() && !request.remove())
      return replace_dependencies(change, resource, request.expression());
    return change.refuse({Code::kInvalidParameter, "An expression replaces all dependencies.",
                          "Leave --on and --remove out."});
  }
  if (request.remove()) {
    if (!depends(resource, request.on())) {
      return change.refuse({Code::kDependencyNotFound,
                            quoted(resource.name()) + " does not depend on '" + request.on() + "'.",
                            "See 'failsim resource show " + quoted_name(resource.name()) + "'."});
    }
    Dependencies rest = dependencies_of(resource);
    for (Clause& clause : rest) std::erase(clause, request.on());
    set_dependencies(resource, rest);
    tell_dependency(change, resource, request.on(), true);
  } else {
    if (const auto error = dependency_refused(change.state(), resource, request.on())) {
      return change.refuse(*error);
    }
    depend(change, resource, request.on());
  }
  change.accept_as_done("depend", "resource/" + resource.name());
  put_and_settle(change, std::move(resource));
}

void apply_resource_step(Change& change, const pb::Command::ResourceStep& command) {
  const pb::Resource& witness = change.state().cluster().witness_resource();
  if (witness.again_at_ns() != 0 && witness.name() == command.resource())
    return witness.turn() == command.turn() ? restart_witness(change) : change.too_late();
  const pb::Resource* found = change.state().resource(command.resource());
  const bool stands = found != nullptr && found->turn() == command.turn() &&
                      may_become(change.state(), *found, command.to());
  if (!stands) return change.too_late();
  const std::string group = found->group();
  if (command.to() == pb::RESOURCE_FAILED) {
    fail(change, *found, change.reason());
  } else {
    pb::Resource resource = *found;
    resource.clear_again_at_ns();
    change.turn(resource, command.to());
    change.put(std::move(resource));
  }
  settle_group(change, group);
}

}  // namespace failsim
