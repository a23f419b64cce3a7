#include "tools/analysis/sweep/end_state.h"

#include <vector>

#include <boost/algorithm/string/join.hpp>

#include "node/model/records/property_views.h"
#include "tools/backend/computer_records.h"

namespace failsim::cli::sweep {
namespace {

// A class of the object model, and the properties of it that are compared.
struct Compared {
  std::string type;
  std::string kind;
  std::vector<std::string> key;  // the name, and then the VM or node that the object belongs to
  std::vector<std::string> fields;
  std::string where = {};
};

const std::vector<Compared>& compared_classes() {
  static const std::vector<Compared> kClasses = {
      {"vm", "VM", {"name"}, {"memory_bytes", "volume", "is_clustered"}},
      {"hardware",
       "hardware of VM",
       {"name"},
       {"version", "processor_count", "dynamic_memory", "minimum_memory_bytes",
        "maximum_memory_bytes", "notes", "start_action", "stop_action", "checkpoint_type",
        "current_checkpoint_name"}},
      {"checkpoint", "checkpoint", {"name", "vm"}, {}},
      {"adapter", "network adapter", {"name", "vm"}, {"switch", "vlan"}},
      {"drive", "drive", {"name", "vm"}, {"path"}},
      {"disk", "virtual hard disk", {"path"}, {"size_bytes"}, "NOT path LIKE '%.avhdx'"},
      {"switch", "virtual switch", {"name", "node"}, {}},
      {"group", "group", {"name"}, {}, "has_vm=FALSE"},
      {"resource",
       "resource",
       {"name"},
       {"state", "group", "dependency_expression"},
       "is_core=FALSE AND NOT type LIKE 'Virtual Machine%'"},
      {"volume", "volume", {"name"}, {"is_offline", "is_in_maintenance"}},
      {"network", "network", {"name"}, {}},
      {"affinity_rule", "affinity rule", {"name"}, {"groups"}},
      {"group_set", "group set", {"name"}, {"groups", "providers"}},
      {"fault_domain", "fault domain", {"name"}, {"parent"}}};
  return kClasses;
}

std::vector<json::object> select(Client& client, const std::string& type, const std::string& fields,
                                 const std::string& where = "") {
  json::value found = client.get("/v1/objects/" + type + "?select=" + fields +
                                 (where.empty() ? "" : "&where=" + percent_encoded(where)));
  std::vector<json::object> rows;
  for (json::value& row : found.as_array()) rows.push_back(std::move(row.as_object()));
  return rows;
}

std::map<std::string, Fields> read_objects(Client& client, const Compared& compared) {
  std::vector<std::string> selected = compared.key;
  selected.insert(selected.end(), compared.fields.begin(), compared.fields.end());
  std::map<std::string, Fields> objects;
  std::map<std::string, std::size_t> namesakes;
  for (const json::object& row :
       select(client, compared.type, boost::join(selected, ","), compared.where)) {
    std::string name = plain_in(row, compared.key.front());
    if (compared.key.size() > 1) name += " of " + plain_in(row, compared.key.back());
    if (const std::size_t number = ++namesakes[name]; number > 1)
      name += " (number " + std::to_string(number) + ")";
    Fields& fields = objects[name];
    for (const std::string& field : compared.fields) fields[field] = plain_in(row, field);
  }
  return objects;
}

std::string read_property(Client& client, const std::string& object, const std::string& name) {
  try {
    return plain_in(client
                        .get("/v1/property?object=" + percent_encoded(object) +
                             "&name=" + percent_encoded(name))
                        .as_object(),
                    "value");
  } catch (const Failure& failure) {
    if (failure.exit != kExitNotFound) throw;
    return "missing";
  }
}

}  // namespace

PropertyNames properties_with_records(Client& client) {
  PropertyNames names;
  for (const auto& computer : read_computer_records(client.directory())) {
    const std::string object = "node/" + client.directory().names().node(computer.first);
    const json::value rows = client.get("/v1/properties?object=" + percent_encoded(object));
    for (const json::value& row : rows.as_array()) {
      const std::string name = plain(row.at("name"));
      if (records::view_named(name) != nullptr && row.at("value") != row.at("default"))
        names.emplace(object, name);
    }
  }
  return names;
}

EndState read_end_state(Client& client, const PropertyNames& properties) {
  EndState state;
  for (const json::object& node : select(client, "node", "name,state")) {
    state.nodes[text_in(node, "name")] = enum_name_in(node, "state");
  }
  for (const json::object& vm : select(client, "vm", "name,state,owner_node,boots")) {
    state.roles["vm/" + text_in(vm, "name")] = {enum_name_in(vm, "state"),
                                                text_in(vm, "owner_node"), number_in(vm, "boots")};
  }
  for (const json::object& group :
       select(client, "group", "name,state,owner_node", "has_vm=FALSE AND is_core=FALSE")) {
    state.roles["group/" + text_in(group, "name")] = {enum_name_in(group, "state"),
                                                      text_in(group, "owner_node")};
  }
  for (const Compared& compared : compared_classes())
    state.objects[compared.kind] = read_objects(client, compared);
  const json::object witness = object_in(client.get("/v1/quorum").as_object(), "witness");
  std::map<std::string, Fields>& witnesses = state.objects["witness"];
  if (!witness.empty()) witnesses[text_in(witness, "name")] = {};
  std::map<std::string, Fields>& values = state.objects[kPropertyKind];
  for (const auto& [object, name] : properties) {
    values[std::string(name).append(" of ").append(object)] = {
        {"value", read_property(client, object, name)}};
  }
  return state;
}

}  // namespace failsim::cli::sweep
