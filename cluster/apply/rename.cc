#include "cluster/apply/rename.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/apply/configuration.h"
#include "cluster/apply/disks.h"
#include "cluster/apply/resource.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/disks.h"
#include "cluster/state/links.h"
#include "cluster/state/networks.h"
#include "cluster/state/node_names.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

Error name_is_taken(std::string_view kind, const std::string& name) {
  return {Code::kAlreadyExists, "A " + std::string(kind) + " called '" + name + "' already exists.",
          "Choose another name."};
}

Error core_object_keeps_name(const std::string& name) {
  return {Code::kCoreResource, "'" + name + "' is a core object and cannot be renamed.",
          "Set its Description instead."};
}

void report_rename(Change& change, std::string_view kind, const std::string& from,
                   const std::string& to) {
  const std::string object = std::string(kind) + "/" + to;
  if (from != to) change.event("renamed", object).text("from", from);
  change.accept_as_done("rename", object);
}

using Lists = std::vector<std::pair<std::string, Value>>;

// Returns the new value of each list that contains the name.
Result<Lists> renamed_lists(const ClusterState& state, ObjectKind kind, std::string_view property,
                            const std::string& from, const std::string& to) {
  Lists lists;
  const auto is_old = [old = folded(from)](const std::string& name) { return folded(name) == old; };
  for (const std::string& object : state.objects_with(kind, property)) {
    std::vector<std::string> names = state.property(kind, object, property).texts();
    if (std::ranges::none_of(names, is_old)) continue;
    std::ranges::replace_if(names, is_old, to);
    lists.emplace_back(object, Value::multi_sz(std::move(names)));
    if (to.find(';') != std::string::npos || validate(*find(kind, property), lists.back().second)) {
      return Error{Code::kInvalidParameter,
                   "The new name does not fit into the list " + std::string(property) + ".",
                   "Choose a shorter name without a semicolon."};
    }
  }
  return lists;
}

void rename_provider(Change& change, const std::string& group, const std::string& from,
                     const std::string& to) {
  for (const pb::Resource* found : change.state().resources_of(group)) {
    if (!depends(*found, from)) continue;
    pb::Resource resource = *found;
    Dependencies dependencies = dependencies_of(resource);
    for (Clause& clause : dependencies) std::ranges::replace(clause, from, to);
    set_dependencies(resource, dependencies);
    change.put(std::move(resource));
  }
}

std::optional<Error> group_rename_refused(const ClusterState& state, const pb::Vm& group,
                                          const std::string& to) {
  if (group.is_core()) return core_object_keeps_name(group.name());
  if (auto error = group.only_group() ? group_name_refused(to) : vm_name_refused(to)) return error;
  if (auto error = vm_resource_name_taken(state, to); error && !group.only_group()) return error;
  const pb::Vm* namesake = state.group(state.vm_name(to));
  if (namesake != nullptr && namesake != &group) return name_is_taken("group", namesake->name());
  if (auto error = vm_busy(group)) return error;
  const bool is_at_work = group.group_task() != 0 || group.moves_to() != kNoNode ||
                          state.open_migration(group) != nullptr;
  if (!is_at_work) return std::nullopt;
  return Error{Code::kInvalidState, "Group '" + group.name() + "' has a task in progress.",
               "Wait for it: 'failsim task list' names it."};
}

// The migrations of a VM are found by its name.
void rename_in_tasks(ClusterState& state, const std::string& from, const std::string& to) {
  for (const auto& [id, row] : SharedMap(state.tasks())) {
    if (!row->has_job() || row->job().vm() != from) continue;
    pb::Task task = *row;
    task.set_object("vm/" + to);
    task.mutable_job()->set_vm(to);
    state.erase_task(id);
    state.put(std::move(task));
  }
}

void rename_group(Change& change, pb::Vm group, const std::string& to) {
  ClusterState& state = change.state();
  const std::string from = group.name();
  const std::string_view kind = group.only_group() ? "group" : "vm";
  if (const auto error = group_rename_refused(state, *state.group(from), to))
    return change.refuse(*error);
  if (from == to) return report_rename(change, kind, from, to);
  const Result<Lists> dependents =
      renamed_lists(state, ObjectKind::kGroup, "ProviderNames", from, to);
  if (!dependents) return change.refuse(dependents.error());
  if (const auto error = rename_member(change, {ObjectKind::kGroup, from}, to))
    return change.refuse(*error);
  for (const auto& [dependent, list] : dependents.value()) {
    state.put_property(ObjectKind::kGroup, dependent, "ProviderNames", list);
  }
  state.move_properties(ObjectKind::kGroup, from, to);
  if (!group.only_group()) {
    state.move_properties(ObjectKind::kVm, from, to);
    for (const auto resource_of : {vm_resource, configuration_resource}) {
      state.move_properties(ObjectKind::kResource, resource_of(from), resource_of(to));
      rename_provider(change, from, resource_of(from), resource_of(to));
    }
    if (const auto row = state.hardware().find(from); row != state.hardware().end()) {
      pb::Hardware hardware = *row->second;
      hardware.set_vm(to);
      state.put(std::move(hardware));
    }
    rename_in_tasks(state, from, to);
    const std::string guest = guest_name_of(group);
    group.set_guest_name(guest == to ? "" : guest);
  }
  for (const pb::Resource* found : state.resources_of(from)) {
    pb::Resource resource = *found;
    resource.set_group(to);
    change.put(std::move(resource));
  }
  change.applied().vms.insert(from);
  state.erase_group(from);
  group.set_name(to);
  change.put(std::move(group));
  report_rename(change, kind, from, to);
}

// The adapter's description replaces the network's former name, because it never changes.
void rename_uplinks(ClusterState& state, const std::string& from, const std::string& to) {
  const PropertySpec& property = *find(ObjectKind::kSwitch, "NetAdapters");
  for (const std::string& key : state.objects_with(property.kind, property.name)) {
    std::vector<std::string> uplinks = state.property(property.kind, key, property.name).texts();
    if (std::erase_if(uplinks, [&from](const auto& one) { return folded(one) == folded(from); }) ==
        0)
      continue;
    uplinks.push_back(adapter_description(find_network(state, to)));
    const Value list = Value::multi_sz(std::move(uplinks));
    if (!validate(property, list)) state.put_property(property.kind, key, property.name, list);
  }
}

}  // namespace

void apply_rename_vm(Change& change, const pb::Request::RenameVm& request) {
  const pb::Vm* vm = change.state().vm(request.vm());
  vm == nullptr ? change.refuse(no_such_vm(request.vm())) : rename_group(change, *vm, request.to());
}

void apply_rename_group(Change& change, const pb::Request::RenameGroup& request) {
  const pb::Vm* group = change.state().group(request.group());
  if (group == nullptr) return change.refuse(no_such_group(request.group()));
  rename_group(change, *group, request.to());
}

void apply_rename_resource(Change& change, const pb::Request::RenameResource& request) {
  ClusterState& state = change.state();
  const std::string& from = request.resource();
  const std::string& to = request.to();
  const pb::Resource* found = resource_row(change, from, "vm rename");
  if (found == nullptr) return;
  if (found->is_core()) return change.refuse(core_object_keeps_name(from));
  if (from == to) return report_rename(change, "resource", from, to);
  if (folded(from) != folded(to)) {
    if (const auto error = new_resource_name_refused(state, to)) return change.refuse(*error);
  }
  pb::Resource resource = *found;
  resource.set_name(to);
  state.move_properties(ObjectKind::kResource, from, to);
  rename_provider(change, resource.group(), from, to);
  state.erase_resource(from);
  change.put(std::move(resource));
  report_rename(change, "resource", from, to);
}

void apply_rename_network(Change& change, const pb::Request::RenameNetwork& request) {
  ClusterState& state = change.state();
  const NetworkId id = find_network(state, request.network());
  if (id == 0) return change.refuse(no_such_network(request.network()));
  const std::string from = state.names().network(id);
  const std::string& to = request.to();
  const NetworkId namesake = find_network(state, to);
  if (namesake != 0 && namesake != id) {
    return change.refuse(name_is_taken("network", state.names().network(namesake)));
  }
  std::vector<std::string> all;
  for (NetworkId one = 1; one <= state.layout().networks; ++one) {
    all.push_back(one == id ? to : state.names().network(one));
  }
  ClusterNames names = state.names();
  if (const auto error = name_networks(names, all)) return change.refuse(*error);
  if (from == to) return report_rename(change, "network", from, to);
  pb::Cluster cluster = state.cluster();
  cluster.mutable_network_names()->Assign(names.own_networks().begin(), names.own_networks().end());
  state.put(std::move(cluster));
  state.move_properties(ObjectKind::kNetwork, from, to);
  for (const auto& [kind, property] : {std::pair(ObjectKind::kCluster, kMigrationOrder),
                                       std::pair(ObjectKind::kCluster, kMigrationExcluded)}) {
    // Four names of networks always fit into a list.
    for (const auto& [object, list] : renamed_lists(state, kind, property, from, to).take()) {
      state.put_property(kind, object, property, list);
    }
  }
  for (const auto& [name, resource] : state.resources()) {
    const Value* network = state.stored_property(ObjectKind::kResource, name, "Network");
    if (network == nullptr || folded(network->text()) != folded(from)) continue;
    state.put_property(ObjectKind::kResource, name, "Network", Value::sz(to));
  }
  rename_uplinks(state, from, to);
  report_rename(change, "network", from, to);
}

void apply_rename_volume(Change& change, const pb::Request::RenameVolume& request) {
  ClusterState& state = change.state();
  const std::string from = volume_called(state, request.volume());
  const std::string& to = request.to();
  if (!state.has(ObjectKind::kVolume, from)) return change.refuse(no_such_volume(request.volume()));
  if (const auto error = volume_name_refused(to)) return change.refuse(*error);
  const std::string namesake = volume_called(state, to);
  if (namesake != from && state.has(ObjectKind::kVolume, namesake)) {
    return change.refuse(name_is_taken("volume", namesake));
  }
  if (from == to) return report_rename(change, "volume", from, to);
  const auto moved = [&](const std::string& path) {
    // The configuration folder of a VM may be the root of the volume.
    return volume_of_path(state, as_folder(path)) == from ? path_on(path, to) : path;
  };
  for (const auto& [key, disk] : state.disks()) {
    const std::string path = moved(disk->path());
    if (folded(path) == key || !state.disks().contains(folded(path))) continue;
    return change.refuse(
        {Code::kFileExists, "The file '" + path + "' exists.", "Choose another name."});
  }
  if (const auto error = rename_member(change, {ObjectKind::kVolume, from}, to))
    return change.refuse(*error);
  move_paths(change, moved);
  for (const auto& [name, row] : SharedMap(state.vms())) {
    if (volume_of(*row) != from && row->storage_move().to() != from) continue;
    pb::Vm vm = *row;
    volume_of(vm) == from ? vm.set_volume(to) : vm.mutable_storage_move()->set_to(to);
    change.put(std::move(vm));
  }
  pb::SharedVolume volume = volume_named(state, from);
  volume.set_name(to);
  if (from == first_volume(state)) {
    pb::Cluster cluster = state.cluster();
    cluster.set_first_volume(to);
    state.put(std::move(cluster));
  }
  state.move_properties(ObjectKind::kVolume, from, to);
  state.erase_volume(from);
  state.put(std::move(volume));
  change.applied().volumes = true;
  report_rename(change, "volume", from, to);
}

}  // namespace failsim
