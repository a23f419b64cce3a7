#include "cluster/apply/adapters.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "cluster/apply/hardware_edit.h"
#include "cluster/apply/references.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/state/configuration.h"
#include "cluster/state/object_name.h"

namespace failsim {
namespace {

constexpr std::string_view kSwitches = "VirtualSwitches";

std::vector<std::string> switches_on(const ClusterState& state, NodeId node) {
  return state.property(ObjectKind::kNode, state.names().node(node), kSwitches).texts();
}

auto adapter_in(HardwareEdit& edit, std::uint32_t slot) {
  return std::ranges::find(*edit.settings().mutable_adapters(), slot, &pb::Adapter::slot);
}

Error no_adapter(const HardwareEdit& edit, std::uint32_t slot) {
  return {
      Code::kNotFound,
      "VM '" + edit.vm.name() + "' has no network adapter in slot " + std::to_string(slot) + ".",
      "See 'failsim adapter list'."};
}

std::optional<Error> configure(const ClusterState& state, HardwareEdit& edit, pb::Adapter& adapter,
                               pb::AdapterOptions changes) {
  if (auto error = options_refused(changes)) return error;
  if (changes.has_name() && changes.name().empty()) {
    return Error{Code::kInvalidParameter, "A network adapter needs a name.",
                 "Give one with --name."};
  }
  const Result<std::string> mac = parse_mac(changes.mac());
  if (!mac) return mac.error();
  if (changes.has_mac()) changes.set_mac(mac.value());
  if (const auto addresses = parse_addresses(changes.addresses()); !addresses)
    return addresses.error();
  if (changes.has_switch_name()) {
    if (auto error = connect(state, edit, adapter, changes.switch_name())) return error;
    changes.clear_switch_name();
  }
  pb::AdapterOptions& options = *adapter.mutable_options();
  Result<std::string> settings =
      passive::merged(passive::Part::kAdapter, options.settings(), changes.settings());
  if (!settings) return settings.error();
  options.MergeFrom(changes);
  settings.value().empty() ? options.clear_settings() : options.set_settings(settings.take());
  return std::nullopt;
}

// The name of a switch may contain a slash, so its properties cannot be erased by their prefix.
void erase_switch_properties(ClusterState& state, const std::string& object) {
  for (const PropertySpec& spec : properties_of(ObjectKind::kSwitch)) {
    state.erase_property(ObjectKind::kSwitch, object, spec.name);
  }
}

std::optional<Error> switch_name_refused(const std::string& name) {
  if (auto error = setting_refused("The name of a switch", name)) return error;
  if (!name.empty() && name.find(';') == std::string::npos) return std::nullopt;
  return Error{Code::kInvalidParameter, "A switch cannot be called '" + shortened(name) + "'.",
               "Choose a name that is not empty and has no semicolon."};
}

void reconnect_vms(Change& change, NodeId node, const std::string& from, const std::string& to) {
  for (const pb::Vm* vm : change.state().groups_on(node)) {
    if (vm->only_group()) continue;
    HardwareEdit edit = begin_edit(change.state(), *vm);
    bool has_changed = edit.first_switch == from;
    if (has_changed) edit.first_switch = to;
    for (pb::Adapter& adapter : *edit.settings().mutable_adapters()) {
      if (adapter.options().switch_name() != from) continue;
      adapter.mutable_options()->set_switch_name(to);
      has_changed = true;
    }
    if (has_changed) put_hardware(change, std::move(edit));
  }
}

// Adds the switch to one node or to all, or removes it. A node that is as wanted is skipped.
void change_switches(Change& change, const std::string& name, NodeId only, bool adds) {
  const ClusterState& state = change.state();
  if (only != kNoNode && !state.nodes().contains(only)) {
    return change.refuse(no_such_node(node_name(only)));
  }
  std::map<std::string, Value> lists;
  for (const auto& [id, node] : state.nodes()) {
    if (only != kNoNode && id != only) continue;
    std::vector<std::string> names = switches_on(state, id);
    const auto found = std::ranges::find(names, folded(name), folded);
    if (adds != (found == names.end())) continue;
    adds ? names.push_back(name) : void(names.erase(found));
    const Value& list =
        lists.emplace(node->name(), Value::multi_sz(std::move(names))).first->second;
    if (auto error = validate(*find(ObjectKind::kNode, kSwitches), list))
      return change.refuse(*error);
  }
  if (lists.empty()) {
    const std::string what = " a virtual switch '" + shortened(name) + "'.";
    const std::string node = state.names().node(only);
    return change.refuse(
        adds ? Error{Code::kAlreadyExists,
                     (only == kNoNode ? "Every node" : node) + " already has" + what,
                     "Choose another name."}
             : Error{Code::kNotFound,
                     (only == kNoNode ? "No node has" : node + " does not have") + what,
                     "See 'failsim switch list'."});
  }
  for (const auto& [node, list] : lists) {
    const std::string object = (node + "/").append(name);
    erase_switch_properties(change.state(), switch_called(state, object).value_or(object));
    write_property(change, ObjectKind::kNode, node, kSwitches, list);
  }
  change.applied().nodes = true;  // A waiting VM may fit on a node now.
  change.note_slots();
  change.accept_as_done(adds ? "add-switch" : "remove-switch", "cluster");
}

}  // namespace

std::optional<Error> connect(const ClusterState& state, HardwareEdit& edit, pb::Adapter& adapter,
                             const std::string& typed) {
  const std::vector<std::string> switches = switches_on(state, edit.vm.owner());
  const auto found = std::ranges::find(switches, folded(typed), folded);
  if (!typed.empty() && found == switches.end()) {
    return Error{
        Code::kNotFound,
        state.names().node(edit.vm.owner()) + " has no virtual switch '" + shortened(typed) + "'.",
        "Create it with 'failsim switch add'."};
  }
  const std::string name = typed.empty() ? "" : *found;
  if (auto error = validate(*find(ObjectKind::kVm, "VirtualSwitch"), Value::sz(name))) return error;
  if (adapter.slot() == 0) {
    edit.first_switch = name;
  } else {
    adapter.mutable_options()->set_switch_name(name);
  }
  return std::nullopt;
}

std::optional<Error> add_adapter(const Change& change, HardwareEdit& edit,
                                 const pb::Request::AddAdapter& request) {
  std::uint32_t slot = 0;
  while (adapter_in(edit, slot) != edit.settings().mutable_adapters()->end()) ++slot;
  if (slot == kMostAdapters) {
    return Error{
        Code::kNoSystemResources,
        "VM '" + edit.vm.name() + "' has " + std::to_string(kMostAdapters) + " network adapters.",
        "Remove one first."};
  }
  pb::Adapter& adapter = *edit.settings().add_adapters();
  adapter = default_settings().adapters(0);
  adapter.set_slot(slot);
  return configure(change.state(), edit, adapter, request.options());
}

std::optional<Error> set_adapter(const Change& change, HardwareEdit& edit,
                                 const pb::Request::SetAdapter& request) {
  const auto adapter = adapter_in(edit, request.slot());
  if (adapter == edit.settings().mutable_adapters()->end()) return no_adapter(edit, request.slot());
  const pb::AdapterOptions before = adapter->options();
  if (auto error = configure(change.state(), edit, *adapter, request.options())) return error;
  if (change_that_needs_off(before, adapter->options()).empty()) return std::nullopt;
  return edit.unless_off(change.state(), "a MAC address");
}

std::optional<Error> remove_adapter(const Change&, HardwareEdit& edit,
                                    const pb::Request::RemoveAdapter& request) {
  const auto adapter = adapter_in(edit, request.slot());
  if (adapter == edit.settings().mutable_adapters()->end()) return no_adapter(edit, request.slot());
  if (request.slot() == 0) edit.first_switch.clear();
  edit.settings().mutable_adapters()->erase(adapter);
  return std::nullopt;
}

void apply_add_switch(Change& change, const pb::Request::AddSwitch& request) {
  if (auto error = switch_name_refused(request.name())) return change.refuse(*error);
  change_switches(change, request.name(), request.node(), true);
}

void apply_rename_switch(Change& change, const pb::Request::RenameSwitch& request) {
  ClusterState& state = change.state();
  if (!state.nodes().contains(request.node())) {
    return change.refuse({Code::kNodeNotFound, "The node of the switch is missing or unknown.",
                          "Give it with --node."});
  }
  const std::string node = state.names().node(request.node());
  const std::optional<std::string> old = switch_called(state, node + "/" + request.name());
  if (!old)
    return change.refuse(no_such_object({ObjectKind::kSwitch, node + "/" + request.name()}));
  const std::string renamed = node + "/" + request.to();
  if (switch_called(state, renamed).value_or(*old) != *old) {
    return change.refuse(
        {Code::kAlreadyExists, "The switch " + renamed + " exists.", "Choose another name."});
  }
  const std::string from = old->substr(node.size() + 1);
  std::vector<std::string> names = switches_on(state, request.node());
  std::ranges::replace(names, from, request.to());
  const Value list = Value::multi_sz(std::move(names));
  std::optional<Error> error = switch_name_refused(request.to());
  if (!error) error = validate(*find(ObjectKind::kNode, kSwitches), list);
  if (!error) error = validate(*find(ObjectKind::kVm, "VirtualSwitch"), Value::sz(request.to()));
  if (error) return change.refuse(*error);
  const ClusterState before = state;
  erase_switch_properties(state, *old);
  erase_switch_properties(state, renamed);
  for (const PropertySpec& spec : properties_of(ObjectKind::kSwitch)) {
    const Value* value = before.stored_property(ObjectKind::kSwitch, *old, spec.name);
    if (value != nullptr) state.put_property(ObjectKind::kSwitch, renamed, spec.name, *value);
  }
  write_property(change, ObjectKind::kNode, node, kSwitches, list);
  reconnect_vms(change, request.node(), from, request.to());
  change.applied().nodes = true;
  change.note_slots();
  change.accept_as_done("rename", "switch/" + renamed);
}

void apply_remove_switch(Change& change, const pb::Request::RemoveSwitch& request) {
  change_switches(change, request.name(), request.node(), false);
}

}  // namespace failsim
