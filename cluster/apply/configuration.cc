#include "cluster/apply/configuration.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "cluster/apply/references.h"
#include "cluster/apply/volume.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/affinity.h"
#include "cluster/state/configuration.h"
#include "cluster/state/object_name.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_defaults.h"

namespace failsim {
namespace {

// A property whose text or texts are names of objects of the kind `target`.
struct Membership {
  ObjectKind kind;
  ObjectKind target;
  std::string_view property;
};
constexpr Membership kMemberships[] = {
    {ObjectKind::kAffinityRule, ObjectKind::kGroup, kMembers},
    {ObjectKind::kAffinityRule, ObjectKind::kVolume, "Volumes"},
    {ObjectKind::kGroupSet, ObjectKind::kGroup, kMembers},
    {ObjectKind::kGroupSet, ObjectKind::kGroupSet, "Providers"},
    {ObjectKind::kFaultDomain, ObjectKind::kFaultDomain, "Parent"},
    {ObjectKind::kNode, ObjectKind::kFaultDomain, "FaultDomain"}};

const Membership* membership_of(ObjectKind kind, std::string_view property) {
  const auto* found = std::ranges::find_if(kMemberships, [&](const Membership& one) {
    return one.kind == kind && one.property == property;
  });
  return found == std::end(kMemberships) ? nullptr : found;
}

std::vector<std::string> members_in(const Value& value) {
  if (value.format() == Format::kMultiSz) return value.texts();
  if (value.format() != Format::kSz || value.text().empty()) return {};
  return {value.text()};
}

Value with_members(Format format, std::vector<std::string> names) {
  if (format == Format::kMultiSz) return Value::multi_sz(std::move(names));
  return Value::sz(names.empty() ? "" : names.front());
}

std::string object_text(const ObjectName& object) {
  return std::string(name(object.kind)) + "/" + object.name;
}

using Rewrites = std::vector<std::tuple<const Membership*, std::string, Value>>;

// Returns the new value of each property that names `from`. An empty `to` removes the name.
Rewrites rewrites_for(const ClusterState& state, const ObjectName& from, const std::string& to) {
  Rewrites rewrites;
  for (const Membership& list : kMemberships) {
    if (list.target != from.kind) continue;
    for (const std::string& object : state.objects_with(list.kind, list.property)) {
      const Value value = state.property(list.kind, object, list.property);
      std::vector<std::string> names = members_in(value);
      if (std::ranges::count(names, from.name) == 0) continue;
      std::ranges::replace(names, from.name, to);
      std::erase(names, "");
      rewrites.emplace_back(&list, object, with_members(value.format(), std::move(names)));
    }
  }
  return rewrites;
}

SiteId existing_site(const ClusterState& state, const std::string& name) {
  const SiteId site = state.names().find_site(name);
  return site <= state.layout().sites ? site : kNoSite;
}

std::optional<Error> member_refused(const ClusterState& state, const Membership& list,
                                    const std::string& member) {
  if (list.kind == ObjectKind::kFaultDomain && existing_site(state, member) != kNoSite)
    return std::nullopt;
  if (!state.has(list.target, member)) return no_such_object({list.target, member});
  if (list.target != ObjectKind::kGroup) return std::nullopt;
  if (state.group(member)->is_unclustered()) return not_clustered(member);
  if (!state.group(member)->is_core()) return std::nullopt;
  return Error{Code::kCoreResource, "The core group '" + member + "' cannot be in a rule or a set.",
               "Set its PreferredOwners instead."};
}

std::optional<Error> rule_refused(const ClusterState& state, const std::string& rule) {
  const auto setting = [&](std::string_view property) {
    return state.property(ObjectKind::kAffinityRule, rule, property);
  };
  if (setting("Volumes").texts().empty() ||
      setting("RuleType").number() == static_cast<std::uint64_t>(RuleType::kSameNode)) {
    return std::nullopt;
  }
  return Error{Code::kInvalidParameter,
               "Only an affinity rule of the type SameNode can have volumes.",
               "Set the RuleType to 2, or remove the volumes."};
}

// Any cycle that a change of this set has closed passes through the set or one of its groups.
bool is_in_cycle(const ClusterState& state, const std::string& set) {
  std::set<std::string> seen;
  for (std::vector<std::string> open = {set}; !open.empty();) {
    const Value providers = state.property(ObjectKind::kGroupSet, open.back(), "Providers");
    open.pop_back();
    for (const std::string& provider : providers.texts()) {
      if (seen.insert(provider).second) open.push_back(provider);
    }
  }
  const Value groups = state.property(ObjectKind::kGroupSet, set, kMembers);
  return seen.contains(set) || std::ranges::any_of(groups.texts(), [&](const std::string& group) {
           return depends_on_group(state, group, group);
         });
}

// A parent is of a larger type than its child, and a node stays in the site that it was created in.
std::optional<Error> topology_refused(const ClusterState& state) {
  const auto of_domain = [&state](const std::string& domain, std::string_view property) {
    return state.property(ObjectKind::kFaultDomain, domain, property);
  };
  for (const std::string& domain : state.objects_with(ObjectKind::kFaultDomain, "Parent")) {
    const std::string parent = of_domain(domain, "Parent").text();
    if (!state.has(ObjectKind::kFaultDomain, parent) ||
        of_domain(parent, "DomainType").number() < of_domain(domain, "DomainType").number()) {
      continue;
    }
    return Error{Code::kInvalidParameter,
                 ("'" + domain).append("' cannot be in '").append(parent).append("'."),
                 "A site contains racks, and a rack contains chassis."};
  }
  for (const auto& [id, node] : state.nodes()) {
    std::string top = state.property(ObjectKind::kNode, node->name(), "FaultDomain").text();
    while (state.has(ObjectKind::kFaultDomain, top)) top = of_domain(top, "Parent").text();
    const SiteId site = state.layout().site_of(id);
    if (top.empty() || existing_site(state, top) == site) continue;
    return Error{
        Code::kInvalidParameter,
        node->name() + " is in the site " + state.names().site(site) + ", not in " + top + ".",
        "The site of a node is chosen when the node is created."};
  }
  return std::nullopt;
}

std::optional<Error> new_name_refused(const ClusterState& state, const ObjectName& object) {
  if (auto error = configuration_name_refused(object)) return error;
  std::vector<std::string> taken = configuration_names(state, object.kind);
  if (object.kind == ObjectKind::kResourceType) {
    taken = addable_resource_types(state);
    for (const std::string_view type : kReservedTypes) taken.emplace_back(type);
    for (const ServiceResource& one : service_resources(state)) taken.emplace_back(one.type);
  }
  const bool is_node_or_site =
      state.find_node(object.name) != nullptr || existing_site(state, object.name) != kNoSite;
  if (std::ranges::count(taken, folded(object.name), folded) == 0 &&
      (object.kind != ObjectKind::kFaultDomain || !is_node_or_site)) {
    return std::nullopt;
  }
  return Error{Code::kAlreadyExists, object_text(object) + " exists.", "Choose another name."};
}

Result<ObjectName> parse_configuration(const std::string& text) {
  const std::optional<ObjectName> object = parse_object(text);
  if (object && is_configuration(object->kind)) return *object;
  std::string kinds;
  for (const ObjectKind kind : kConfigurationKinds) kinds.append(", ").append(name(kind));
  return Error{Code::kInvalidParameter, "'" + shortened(text) + "' is not a configuration object.",
               "Write KIND/NAME with one of these kinds: " + kinds.substr(2) + "."};
}

// Resources refer to their type by name, so a type that is in use can be neither renamed nor
// deleted.
Result<ObjectName> object_to_change(const ClusterState& state, const std::string& text) {
  Result<ObjectName> parsed = parse_configuration(text);
  if (!parsed) return parsed;
  const ObjectName object = {parsed.value().kind, known_name(state, parsed.value())};
  if (!state.has(object.kind, object.name)) return no_such_object(object);
  if (object.kind != ObjectKind::kResourceType) return object;
  for (const auto& [name, resource] : state.resources()) {
    if (resource->type() != object.name) continue;
    return Error{Code::kNotEmpty, "Resource '" + name + "' has the type '" + object.name + "'.",
                 "Remove the resource first."};
  }
  return object;
}

}  // namespace

void apply_create_object(Change& change, const pb::Request::CreateObject& request) {
  ClusterState& state = change.state();
  const Result<ObjectName> parsed = parse_configuration(request.object());
  if (!parsed) return change.refuse(parsed.error());
  const ObjectName& object = parsed.value();
  if (const auto error = new_name_refused(state, object)) return change.refuse(*error);
  if (configuration_names(state, object.kind).size() >= kMostConfigurationObjects) {
    return change.refuse({Code::kNoSystemResources,
                          "A cluster has at most " + std::to_string(kMostConfigurationObjects) +
                              " objects of this kind.",
                          "Delete one first."});
  }
  state.put_property(object.kind, object.name, "Name", Value::sz(object.name));
  change.event("configuration", object_text(object)).text("change", "create");
  change.accept_as_done("create", object_text(object));
}

void apply_delete_object(Change& change, const pb::Request::DeleteObject& request) {
  const Result<ObjectName> found = object_to_change(change.state(), request.object());
  if (!found) return change.refuse(found.error());
  const ObjectName& object = found.value();
  note_configuration(change, object);
  forget_member(change, object);
  change.state().erase_properties(object.kind, object.name);
  change.event("configuration", object_text(object)).text("change", "delete");
  change.accept_as_done("delete", object_text(object));
}

void apply_rename_object(Change& change, const pb::Request::RenameObject& request) {
  ClusterState& state = change.state();
  const Result<ObjectName> found = object_to_change(state, request.object());
  if (!found) return change.refuse(found.error());
  const ObjectName& from = found.value();
  const ObjectName to = {from.kind, request.to()};
  if (from.name == to.name) return change.accept_as_done("rename", object_text(to));
  std::optional<Error> error =
      folded(from.name) == folded(to.name) ? std::nullopt : new_name_refused(state, to);
  if (!error) error = rename_member(change, from, to.name);
  if (error) return change.refuse(*error);
  state.move_properties(from.kind, from.name, to.name);
  state.put_property(to.kind, to.name, "Name", Value::sz(to.name));
  note_configuration(change, to);
  change.event("renamed", object_text(to)).text("from", from.name);
  change.accept_as_done("rename", object_text(to));
}

void use_exact_members(const ClusterState& state, pb::Request::SetProperty& request) {
  const std::optional<ObjectKind> kind = object_kind_named(request.kind());
  const PropertySpec* spec = kind ? find(*kind, request.name()) : nullptr;
  const Membership* list = spec == nullptr ? nullptr : membership_of(spec->kind, spec->name);
  if (list == nullptr) return;
  const Result<Value> value = decode_value(request.value());
  if (!value || validate(*spec, value.value())) return;  // apply_set_property() refuses it
  std::vector<std::string> names;
  std::set<std::string> seen;
  for (const std::string& typed : members_in(value.value())) {
    std::string exact = known_name(state, {list->target, typed});
    if (list->target == ObjectKind::kFaultDomain) exact = state.names().canonical(exact);
    if (seen.insert(exact).second) names.push_back(std::move(exact));
  }
  Result<std::string> bytes = encode_value(with_members(spec->format, std::move(names)));
  if (bytes) request.set_value(bytes.take());
}

std::optional<Error> configuration_refused(const ClusterState& state, const ObjectName& object,
                                           std::string_view property, const Value& value) {
  const Membership* list = membership_of(object.kind, property);
  if (list == nullptr && !is_configuration(object.kind)) return std::nullopt;
  for (const std::string& member :
       list == nullptr ? std::vector<std::string>() : members_in(value)) {
    if (auto error = member_refused(state, *list, member)) return error;
  }
  ClusterState trial = state;
  trial.put_property(object.kind, object.name, property, value);
  if (object.kind == ObjectKind::kAffinityRule) return rule_refused(trial, object.name);
  if (object.kind != ObjectKind::kGroupSet) return topology_refused(trial);
  if (!is_in_cycle(trial, object.name)) return std::nullopt;
  return Error{Code::kCircularDependency,
               "The group set '" + object.name + "' would wait for itself.",
               "See 'failsim object list group_set'."};
}

void note_configuration(Change& change, const ObjectName& object) {
  const ClusterState& state = change.state();
  if (object.kind == ObjectKind::kGroupSet)
    change.applied().nodes = true;  // Any group may wait for it.
  if (object.kind != ObjectKind::kAffinityRule) return;
  for (const pb::Vm* group : groups_of_rule(state, object.name)) {
    change.applied().replanned.insert(group->name());
  }
  const Value volumes = state.property(object.kind, object.name, "Volumes");
  for (const std::string& volume : volumes.texts()) settle_volume(change, volume);
}

void forget_member(Change& change, const ObjectName& gone) {
  for (const auto& [list, object, value] : rewrites_for(change.state(), gone, "")) {
    write_property(change, list->kind, object, list->property, value);
  }
}

std::optional<Error> rename_member(Change& change, const ObjectName& from, const std::string& to) {
  const Rewrites rewrites = rewrites_for(change.state(), from, to);
  for (const auto& [list, object, value] : rewrites) {
    if (to.find(';') == std::string::npos && !validate(*find(list->kind, list->property), value))
      continue;
    return Error{Code::kInvalidParameter,
                 "The new name does not fit into " + object_text({list->kind, object}) + ".",
                 "Choose a shorter name without a semicolon."};
  }
  for (const auto& [list, object, value] : rewrites) {
    change.state().put_property(list->kind, object, list->property, value);
  }
  return std::nullopt;
}

}  // namespace failsim
