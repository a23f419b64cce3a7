#include "node/model/wmi.h"

#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/model/classes.h"
#include "node/model/condition.h"

namespace failsim::model {
namespace {

// An association with the class that declares it.
struct Link {
  const Class* owner;
  const Association* association;
};

Value private_properties(const Object& object) {
  const std::optional<ObjectName> name = object.type->wmi.private_object(object);
  if (!name) return {};
  Fields fields;
  for (const auto& [private_name, spec] : private_specs(object, name->kind)) {
    Type type = type_of(*spec);
    Value value = convert(read_stored(*object.snapshot, *name, *spec), type);
    if (spec->unit == kUnixTime) {
      type = or_null(kTime);
      value = value.number == 0 ? Value() : Value(value.signed_number() * kSecond);
    }
    fields.push_back({private_name, type, std::move(value)});
  }
  return fields;
}

std::vector<Property> collect_wmi_properties(const Class& type) {
  std::vector<Property> all;
  const auto add = [&all](std::string_view name, Property property) {
    const auto has_name = [name](const Property& one) { return is_same_name(one.names.wmi, name); };
    if (name.empty() || std::ranges::any_of(all, has_name)) return;
    property.names.wmi = name;
    all.push_back(property);
  };
  for (const Property& property : type.properties) add(property.names.wmi, property);
  if (type.wmi.space != kMsCluster) return all;
  // Get-CimInstance has always shown the members of the cmdlets' objects, too.
  for (const Property& property : type.properties) add(property.names.cmdlet, property);
  if (type.stored) {
    for (const PropertySpec& spec : properties_of(*type.stored)) {
      if (!spec.is_private()) add(spec.name, stored({}, type_of(spec), spec.name));
    }
  }
  if (type.wmi.private_object != nullptr) {
    add(kPrivateProperties, {{}, {Kind::kEmbedded}, "The private properties.", private_properties});
  }
  return all;
}

std::string normalized(std::string_view space) {
  std::string normal = folded(space);
  std::replace(normal.begin(), normal.end(), '\\', '/');
  return normal;
}

bool is_in(const Class& type, const std::string& space) {
  return !type.wmi.name.empty() && (space.empty() || type.wmi.space == space);
}

std::vector<const Class*> classes_named(const std::string& space, std::string_view name) {
  std::vector<const Class*> found;
  for (const Class* type : classes()) {
    if (is_in(*type, space) && is_same_name(type->wmi.name, name)) found.push_back(type);
  }
  return found;
}

// An empty name selects every association.
std::vector<Link> links_named(const std::string& space, std::string_view name) {
  std::vector<Link> found;
  for (const Class* type : classes()) {
    if (!is_in(*type, space)) continue;
    for (const Association& one : type->wmi.associations) {
      if (name.empty() || is_same_name(one.name, name)) found.push_back({type, &one});
    }
  }
  return found;
}

std::optional<Error> unavailable(const Snapshot& snapshot, const std::string& space) {
  if (space != kMsCluster || is_formed(snapshot.state)) return std::nullopt;
  return Error{Code::kInvalidState, "The computer has not joined a cluster.",
               "Create a cluster with New-Cluster."};
}

Error unknown_class(const std::string& space, std::string_view name) {
  return {Code::kNotFound,
          "failsim does not simulate the class '" + shortened(name) + "'" +
              (space.empty() ? "." : " in " + shortened(space) + "."),
          "See 'failsim object classes'."};
}

Value make_path(std::string_view class_name, Fields keys) {
  std::string text(class_name);
  for (const Field& key : keys) {
    text += &key == keys.data() ? '.' : ',';
    text += std::string(key.name) + "=" + quoted_constant(scalar_text(key.type, key.value));
  }
  Value path = std::move(keys);
  path.text = path.fields.empty() ? text + "=@" : text;
  return path;
}

Value path_of(const Object& object) {
  Fields keys;
  for (const std::string_view key : object.type->wmi.keys) {
    const Property& property = *find_wmi_property(*object.type, key);
    keys.push_back({key, property.type, read(property, object)});
  }
  return make_path(object.type->wmi.name, std::move(keys));
}

// `path` is called only if the property needs it.
template <typename Path>
std::optional<Field> system_property(std::string_view name, const Snapshot& snapshot,
                                     std::string_view space, std::string_view class_name,
                                     Path path) {
  if (!name.starts_with("__")) return std::nullopt;
  if (is_same_name(name, "__CLASS")) return Field{"__CLASS", kText, class_name};
  if (is_same_name(name, "__RELPATH")) return Field{"__RELPATH", kText, path().text};
  std::string folder(space);
  std::replace(folder.begin(), folder.end(), '/', '\\');
  const std::string& server = host_of(snapshot).name();
  if (is_same_name(name, "__NAMESPACE")) return Field{"__NAMESPACE", kText, folder};
  if (is_same_name(name, "__SERVER")) return Field{"__SERVER", kText, server};
  if (!is_same_name(name, "__PATH")) return std::nullopt;
  return Field{"__PATH", kText, "\\\\" + server + "\\" + folder + ":" + path().text};
}

PropertyReader reader_of(const Object& object) {
  return [&object](std::string_view name) -> std::optional<Field> {
    if (const Property* property = find_wmi_property(*object.type, name)) {
      return Field{property->names.wmi, property->type, read(*property, object)};
    }
    return system_property(name, *object.snapshot, object.type->wmi.space, object.type->wmi.name,
                           [&object] { return path_of(object); });
  };
}

Fields selected_fields(const std::vector<std::string>& names, const PropertyReader& read) {
  Fields fields;
  for (const std::string& name : names) {
    std::optional<Field> field = read(name);
    if (field && find_field(fields, name) == nullptr) fields.push_back(std::move(*field));
  }
  return fields;
}

Instance instance_of(const Object& object, const std::vector<std::string>& selected = {}) {
  Instance instance{object.type->wmi.space, object.type->wmi.name, path_of(object),
                    selected_fields(selected, reader_of(object))};
  if (!selected.empty()) return instance;
  for (const Property& property : wmi_properties(*object.type)) {
    instance.properties.push_back({property.names.wmi, property.type, read(property, object)});
  }
  return instance;
}

Instance link_instance(const Link& link, const Object& owner, const Object& target) {
  const Association& association = *link.association;
  Fields ends = {path_field(association.role, owner), path_field(association.target_role, target)};
  // GroupComponent comes before PartComponent, and Antecedent before Dependent.
  if (ends[1].name < ends[0].name) std::swap(ends[0], ends[1]);
  return {link.owner->wmi.space, association.name, make_path(association.name, ends), ends};
}

bool is_unknown_to_hyperv(const Object& object) {
  return object.group != nullptr && !is_registered(*object.group) &&
         object.type->wmi.space == kVirtualization;
}

Objects wmi_objects(const Class& type, const Snapshot& snapshot) {
  Objects objects = type.list(snapshot);
  std::erase_if(objects, is_unknown_to_hyperv);
  return objects;
}

// A target may be missing, for example a VM that was deleted after its job had ended.
Objects targets_of(const Link& link, const Object& owner) {
  Value keys = link.association->targets(owner);
  if (!keys.text.empty()) keys.items = {keys.text};
  Objects targets;
  for (const Value& key : keys.items) {
    Result<Object> target = find_object(*link.association->target, *owner.snapshot, key.text);
    if (target && !is_unknown_to_hyperv(target.value())) targets.push_back(target.take());
  }
  return targets;
}

std::vector<std::string> names_in(const Query& query) {
  std::vector<std::string> names = names_in(query.condition);
  names.insert(names.end(), query.selected.begin(), query.selected.end());
  return names;
}

bool is_system_property(std::string_view name) {
  constexpr std::string_view kNames[] = {"__CLASS", "__RELPATH", "__NAMESPACE", "__SERVER",
                                         "__PATH"};
  return std::ranges::any_of(kNames,
                             [name](std::string_view one) { return is_same_name(one, name); });
}

QueryResult select_objects(const Snapshot& snapshot, const std::vector<const Class*>& types,
                           const Query& query) {
  QueryResult result{{}, names_in(query)};
  for (const Class* type : types) {
    std::erase_if(result.unknown_properties, [type](const std::string& name) {
      return is_system_property(name) || find_wmi_property(*type, name) != nullptr;
    });
    for (const Object& object : wmi_objects(*type, snapshot)) {
      if (!holds(query.condition, reader_of(object))) continue;
      result.instances.push_back(instance_of(object, query.selected));
    }
  }
  return result;
}

void select_links(const Snapshot& snapshot, const Link& link, const Query& query,
                  QueryResult& result) {
  std::erase_if(result.unknown_properties, [&link](const std::string& name) {
    return is_system_property(name) || is_same_name(name, link.association->role) ||
           is_same_name(name, link.association->target_role);
  });
  for (const Object& owner : wmi_objects(*link.owner, snapshot)) {
    for (const Object& target : targets_of(link, owner)) {
      Instance instance = link_instance(link, owner, target);
      const PropertyReader read = [&](std::string_view name) -> std::optional<Field> {
        if (const Field* end = find_field(instance.properties, name)) return *end;
        return system_property(name, snapshot, instance.space, instance.class_name,
                               [&instance] { return instance.path; });
      };
      if (!holds(query.condition, read)) continue;
      if (!query.selected.empty()) instance.properties = selected_fields(query.selected, read);
      result.instances.push_back(std::move(instance));
    }
  }
}

// Adds the results of ASSOCIATORS OF or REFERENCES OF that one association contributes.
void follow(const Link& link, const Object& source, const Query& query, QueryResult& result) {
  const Association& association = *link.association;
  const auto is_wanted = [&query](std::string_view role, std::string_view result_role,
                                  const Class& result_class) {
    const auto matches = [](const std::string& filter, std::string_view name) {
      return filter.empty() || is_same_name(filter, name);
    };
    return matches(query.role, role) && matches(query.result_role, result_role) &&
           matches(query.result_class, result_class.wmi.name);
  };
  const auto add = [&](const Object& owner, const Object& target, const Object& endpoint) {
    result.instances.push_back(query.form == Query::Form::kReferences
                                   ? link_instance(link, owner, target)
                                   : instance_of(endpoint));
  };
  if (source.type == link.owner &&
      is_wanted(association.role, association.target_role, *association.target)) {
    for (const Object& target : targets_of(link, source)) add(source, target, target);
  }
  if (source.type != association.target ||
      !is_wanted(association.target_role, association.role, *link.owner)) {
    return;
  }
  for (const Object& owner : wmi_objects(*link.owner, *source.snapshot)) {
    for (const Object& target : targets_of(link, owner)) {
      if (target.key == source.key) add(owner, source, owner);
    }
  }
}

}  // namespace

PrivateSpecs private_specs(const Object& resource, ObjectKind kind) {
  PrivateSpecs specs;
  for (const PropertySpec& spec : properties_of(kind)) {
    if (kind == ObjectKind::kVm) specs.emplace_back(spec.name, &spec);
    if (spec.is_private_to(resource.resource.type)) specs.emplace_back(spec.private_name, &spec);
  }
  return specs;
}

std::string canonical_space(std::string_view space) {
  return is_cluster_wide(space) ? std::string(kVirtualization) : normalized(space);
}

bool is_cluster_wide(std::string_view space) {
  return normalized(space) == "root/hypervcluster/v2";
}

std::string_view wmi_class_name(std::string_view space, std::string_view name) {
  const std::vector<const Class*> types = classes_named(canonical_space(space), name);
  if (!types.empty()) return types.front()->wmi.name;
  const std::vector<Link> links = links_named(canonical_space(space), name);
  return name.empty() || links.empty() ? "" : links.front().association->name;
}

bool is_computer_class(std::string_view space, std::string_view name) {
  std::vector<const Class*> types = classes_named(canonical_space(space), name);
  for (const Link& link : links_named(canonical_space(space), name)) types.push_back(link.owner);
  return !types.empty() && std::ranges::all_of(types, [](const Class* type) {
    if (type->record != nullptr) return true;
    // The other storage classes show the health of Storage Spaces Direct.
    if (type->wmi.space == kStorageSpace)
      return type == &kStorageVolume || type == &kStorageDisk || type == &kStoragePartition;
    return type->wmi.space != kMsCluster && type->wmi.space != kVirtualization;
  });
}

const std::vector<Property>& wmi_properties(const Class& type) {
  static const auto kByClass = [] {
    std::map<const Class*, std::vector<Property>> by_class;
    for (const Class* one : classes()) by_class[one] = collect_wmi_properties(*one);
    return by_class;
  }();
  return kByClass.at(&type);
}

const Property* find_wmi_property(const Class& type, std::string_view name) {
  for (const Property& property : wmi_properties(type)) {
    if (is_same_name(property.names.wmi, name)) return &property;
  }
  return nullptr;
}

const Method* find_method(const Class& type, std::string_view name) {
  for (const Method& method : type.wmi.methods) {
    if (is_same_name(method.name, name)) return &method;
  }
  return nullptr;
}

const Method* find_method(std::string_view class_name, std::string_view name) {
  for (const Class* type : classes_named("", class_name)) {
    if (const Method* method = find_method(*type, name)) return method;
  }
  return nullptr;
}

Result<QueryResult> run_query(const Snapshot& snapshot, std::string_view typed_space,
                              const Query& query) {
  const std::string space = canonical_space(typed_space);
  if (auto error = unavailable(snapshot, space)) return *error;
  if (query.form == Query::Form::kSelect) {
    const std::vector<const Class*> types = classes_named(space, query.class_name);
    if (!types.empty()) return select_objects(snapshot, types, query);
    const std::vector<Link> links = links_named(space, query.class_name);
    if (links.empty()) return unknown_class(space, query.class_name);
    QueryResult result{{}, names_in(query)};
    for (const Link& link : links) select_links(snapshot, link, query, result);
    return result;
  }
  const Result<Object> source = resolve_path(snapshot, space, query.source);
  if (!source) return source.error();
  const std::string own_space(source.value().type->wmi.space);
  if (!query.result_class.empty() && classes_named(own_space, query.result_class).empty()) {
    return unknown_class(own_space, query.result_class);
  }
  const std::vector<Link> links = links_named(own_space, query.association);
  if (links.empty() && !query.association.empty())
    return unknown_class(own_space, query.association);
  QueryResult result;
  for (const Link& link : links) follow(link, source.value(), query, result);
  return result;
}

Result<Object> resolve_path(const Snapshot& snapshot, std::string_view typed_space,
                            const ObjectPath& path) {
  const std::string space = canonical_space(path.space.empty() ? typed_space : path.space);
  if (auto error = unavailable(snapshot, space)) return *error;
  const std::vector<const Class*> types = classes_named(space, path.class_name);
  if (types.empty()) return unknown_class(space, path.class_name);
  for (const Class* type : types) {
    if (path.keys.empty() != type->wmi.keys.empty()) continue;
    Condition has_keys;
    for (const auto& [key, value] : path.keys) {
      has_keys.parts.push_back(
          {Condition::Test::kEqual, key.empty() ? std::string(type->wmi.keys.back()) : key, value});
    }
    for (Object& object : wmi_objects(*type, snapshot)) {
      if (holds(has_keys, reader_of(object))) return std::move(object);
    }
  }
  return Error{Code::kResourceNotFound,
               "No instance of " + std::string(types.front()->wmi.name) + " has these keys.", ""};
}

Field path_field(std::string_view name, const Object& object) {
  return {name, {Kind::kPath, nullptr, object.type}, path_of(object)};
}

}  // namespace failsim::model
