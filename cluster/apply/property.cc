#include "cluster/apply/property.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/configuration.h"
#include "cluster/apply/core_groups.h"
#include "cluster/apply/group.h"
#include "cluster/apply/leases.h"
#include "cluster/apply/members.h"
#include "cluster/apply/networks.h"
#include "cluster/apply/node.h"
#include "cluster/apply/resource.h"
#include "cluster/apply/stored_hardware.h"
#include "cluster/apply/volume.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/networks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/post_copy_deadline.h"
#include "cluster/state/providers.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

void write_migration_state(Change& change, const pb::Vm& vm, const Value& value) {
  if (vm.job() != 0) {
    return change.refuse({Code::kInvalidState,
                          "MigrationState of VM '" + vm.name() + "' cannot be written while job " +
                              std::to_string(vm.job()) + " is in flight.",
                          "Wait for the migration, or run 'failsim migrate cancel " +
                              quoted_name(vm.name()) + "'."});
  }
  const auto to = migration_state_of(static_cast<std::uint32_t>(value.number()));
  change.set_migration_state(vm, *to, 0);
  change.accept();
}

// What the node may send together concerns each transfer that it sends.
void note_transfers(Change& change, const pb::Node& node) {
  for (const auto& [name, vm] : change.state().vms()) {
    const pb::Task* task = change.state().job_of(*vm);
    if (task != nullptr && task->job().source() == node.id()) change.applied().vms.insert(name);
  }
}

// The owners of a group are nodes, and whoever has its VM now is one that may.
std::optional<Error> owners_refused(const ClusterState& state, const std::string& vm,
                                    std::string_view property, const Value& value) {
  const bool is_possible = property == "PossibleOwners";
  if (!is_possible && property != "PreferredOwners") return std::nullopt;
  for (const std::string& name : value.texts()) {
    if (state.node_named(name) == nullptr) return no_such_node(name);
  }
  GroupRules rules;
  if (is_possible) rules.possible = nodes_in(state, value);
  const pb::Vm& row = *state.group(vm);
  const pb::Task* job = state.open_migration(row);
  for (const NodeId node : {row.owner(), job == nullptr ? row.owner() : job->job().target()}) {
    if (rules.may_own(node)) continue;
    return Error{Code::kNoPossibleOwner,
                 "VM '" + vm + "' is on " + state.node(node)->name() +
                     " or is moving there, so that node has to stay a possible owner.",
                 "Migrate it first, or leave the node in the list."};
  }
  return std::nullopt;
}

std::optional<Error> providers_refused(const ClusterState& state, const std::string& group,
                                       const Value& value) {
  for (const std::string& typed : value.texts()) {
    const std::string name = state.vm_name(typed);
    if (state.group(name) == nullptr) return no_such_group(typed);
    if (state.group(name)->is_unclustered()) return not_clustered(name);
    if (name != group && !depends_on_group(state, name, group)) continue;
    return Error{Code::kCircularDependency,
                 "Group '" + group + "' cannot wait for '" + name + "', which waits for it.",
                 "Check the ProviderNames of the other group."};
  }
  return std::nullopt;
}

// How the resource of a VM behaves is up to its guest.
std::optional<Error> behaviour_refused(const ClusterState& state, const std::string& resource,
                                       std::string_view property) {
  const bool is_free = property.starts_with("Restart") || property == "Description" ||
                       property == "RetryPeriodOnFailure" || property == "SeparateMonitor";
  if (is_free || state.resource(resource) != nullptr) return std::nullopt;
  if (is_witness_resource(state, resource)) {
    return find(ObjectKind::kResource, property)->is_private()
               ? std::nullopt
               : std::optional(witness_is_fixed(resource));
  }
  return Error{Code::kPropertyUnchangeable,
               "Resource '" + resource + "' follows the state of its VM, so it has no " +
                   std::string(property) + " of its own.",
               "You can set the Restart* properties, RetryPeriodOnFailure and Description."};
}

// It is looked at anew: what it said before counts no more.
void note_behaviour(Change& change, const std::string& name, std::string_view property,
                    const Value& value) {
  const pb::Resource* found = change.state().resource(name);
  if (found == nullptr) return;
  pb::Resource resource = *found;
  resource.set_told_ns(change.state().policy_time());
  if (property == "PersistentState") resource.set_wanted(value.number() != 0);
  put_and_settle(change, std::move(resource));
}

// By a mistake made on purpose.
bool is_lost(const Change& change, std::string_view property) {
  return (property == "PossibleOwners" && change.makes(Mistake::kLosePossibleOwners)) ||
         (property == "AntiAffinityClassNames" && change.makes(Mistake::kLoseAntiAffinity)) ||
         (property == "FailoverThreshold" && change.makes(Mistake::kLoseFailoverThreshold));
}

// Disks are not exchanged under a guest, and what undo disks hold is not lost by the way.
std::optional<Error> undoable_refused(const ClusterState& state, const pb::Vm& vm,
                                      const Value& value) {
  if (is_undoable(state, vm) == (value.number() != 0)) return std::nullopt;
  if (!is_off(vm) || vm.has_saved_state()) {
    return Error{Code::kVmRunning,
                 "Undoable can be changed only while VM '" + vm.name() + "' is off.",
                 "Turn it off first."};
  }
  if (vm.undo_bytes() == 0) return std::nullopt;
  return Error{Code::kNotEmpty, "The undo disks of VM '" + vm.name() + "' are not empty.",
               "Use 'failsim vm merge-undo-disks' or 'discard-undo-disks' first."};
}

// Where the configuration lies is said once (event 21152 of the documents).
std::optional<Error> change_refused(const ClusterState& state, ObjectKind kind,
                                    const std::string& object, std::string_view property,
                                    const Value& value) {
  if (find(kind, property)->is_creation_only) {
    const std::string name(property);
    return Error{Code::kPropertyUnchangeable, name + " is fixed when a cluster is created.",
                 "Create one with: failsim up --set " + name + "=" + to_text(value)};
  }
  if (kind == ObjectKind::kGroup) {
    if (auto error = core_property_refused(*state.group(object), property)) return error;
  }
  if (auto error = missing_property(state, object, *find(kind, property))) return error;
  if (auto error = configuration_refused(state, {kind, object}, property, value)) return error;
  if (property == "Resiliency") return resiliency_refused(state, value.number());
  if (property == "PreferredSite") return site_refused(state, value.text());
  if (property == "ClusSvcRegroupPruningTimeout" && state.ring()) {
    return Error{
        Code::kPropertyUnchangeable,
        "A cluster of more than " + std::to_string(kLastNode) +
            " nodes cannot prune nodes, because it does not track the connectivity of every pair.",
        "Use a smaller cluster."};
  }
  if (property == "FailingNodes" || property == "UnreachableFrom") {
    for (const std::string& node : value.texts()) {
      if (state.node_named(node) == nullptr) return no_such_node(node);
    }
  }
  if (kind == ObjectKind::kResource) {
    if (auto error = behaviour_refused(state, object, property)) return error;
    const pb::Resource* resource = state.resource(object);
    return resource == nullptr ? std::nullopt
                               : owners_refused(state, resource->group(), property, value);
  }
  if (auto error = network_setting_refused(state, kind, object, property, value)) return error;
  if (property == "Undoable") return undoable_refused(state, *state.vm(object), value);
  if (kind == ObjectKind::kGroup && property == "ProviderNames") {
    return providers_refused(state, object, value);
  }
  if (kind == ObjectKind::kGroup) return owners_refused(state, object, property, value);
  if (kind != ObjectKind::kVm || property != "VmStoreRootPath") return std::nullopt;
  const Value before = state.property(kind, object, property);
  if (before.text().empty() || before == value) return std::nullopt;
  return Error{Code::kPropertyUnchangeable,
               "The VmStoreRootPath of VM '" + object + "' is '" + before.text() +
                   "' and cannot be changed once it is set.",
               "Delete the VM and create it again."};
}

}  // namespace

void apply_set_property(Change& change, const pb::Request::SetProperty& request) {
  ClusterState& state = change.state();
  const auto kind = object_kind_named(request.kind());
  if (kind && !state.has(*kind, request.object())) {
    Error error = no_such_object({*kind, request.object()});
    error.code = Code::kResourceNotFound;  // for every kind of object
    return change.refuse(error);
  }
  if (!kind) {
    return change.refuse({Code::kResourceNotFound,
                          "There is no object '" + std::string(cut_to_bytes(request.kind(), 20)) +
                              "/" + std::string(cut_to_bytes(request.object(), 80)) + "'.",
                          "Use vm/NAME, group/NAME, node/NAME or cluster."});
  }
  const Result<const PropertySpec*> spec = lookup(*kind, request.name());
  if (!spec.ok()) return change.refuse(spec.error());
  Result<Value> value = decode_value(request.value());
  if (!value.ok()) return change.refuse(value.error());
  if (const auto error = check_client_write(*spec.value(), value.value())) {
    return change.refuse(*error);
  }
  const std::string_view property = spec.value()->name;
  if (request.has_expected() &&
      request.expected() != to_text(state.property(*kind, request.object(), property))) {
    return change.refuse({Code::kRevisionMismatch,
                          std::string(property) + " has changed since it was read.",
                          "Read the property again, and repeat the change."});
  }
  if (*kind == ObjectKind::kVm && property == "MigrationState") {
    return write_migration_state(change, *state.vm(request.object()), value.value());
  }
  if (const auto error = change_refused(state, *kind, request.object(), property, value.value())) {
    return change.refuse(*error);
  }
  if (property == "NodeWeight" && value.value().number() == 0) {
    const auto error = vote_needed(state, *state.node_named(request.object()));
    if (error) return change.refuse(*error);
  }
  if (*kind == ObjectKind::kVolume) settle_volume(change, request.object());  // as it was until now
  note_configuration(change, {*kind, request.object()});
  const Value previous = state.property(*kind, request.object(), property);
  if (is_hardware_json(property)) {
    const auto error = write_hardware_json(state, request.object(), property, value.value().text());
    if (error) return change.refuse(*error);
  } else if (*kind == ObjectKind::kNetwork) {
    set_network_property(state, request.object(), property, value.value());
  } else if (!is_lost(change, property)) {
    state.put_property(*kind, request.object(), property, value.value());
  }
  extend_post_copies(state);
  change.note_slots();
  if (*kind == ObjectKind::kResource) {
    note_behaviour(change, request.object(), property, value.value());
  }
  if (*kind == ObjectKind::kNode) note_transfers(change, *state.node_named(request.object()));
  if (*kind == ObjectKind::kCluster) {
    change.applied().cluster_properties = true;
    raise_lease_bound(change);
    if (property == "MigrationLinkSpeed") {
      for (const auto& [id, node] : state.nodes()) note_transfers(change, *node);
    }
  }
  const std::string object =
      request.object().empty() ? request.kind() : request.kind() + "/" + request.object();
  const bool is_long = is_hardware_json(property) && is_long_json(value.value().text());
  change.event("property", object)
      .replaces(previous)
      .text("name", property)
      .text("value", is_long ? shortened(value.value().text()) : to_text(value.value()));
  if (*kind == ObjectKind::kVolume) settle_volume(change, request.object());
  note_configuration(change, {*kind, request.object()});
  if (*kind == ObjectKind::kGroup) change.applied().replanned.insert(request.object());
  if (*kind == ObjectKind::kVm) change.applied().vms.insert(request.object());  // its next turn
  change.accept();
}

}  // namespace failsim
