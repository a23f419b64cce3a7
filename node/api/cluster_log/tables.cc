// Declares the tables of a cluster.log as views of the object model.
#include <functional>

#include "cluster/property/resource_types.h"
#include "cluster/state/networks.h"
#include "node/api/cluster_log/group_history.h"
#include "node/api/cluster_log/sections.h"
#include "node/model/classes.h"

namespace failsim::node::cluster_log {
namespace {

using model::Object;
using Cell = std::function<std::string(const Object&)>;

struct Column {
  std::string_view name;
  Cell read;
};

std::string cell_text(model::Type type, const model::Value& value) {
  if (value.is_null) return "";
  if (type.is_list) {
    std::string text;
    for (const model::Value& item : value.items)
      text.append(" ").append(cell_text(item_of(type), item));
    return text.erase(0, 1);
  }
  if (type.kind != model::Kind::kEnum) return scalar_text(type, value);
  return type.enumeration->word(static_cast<std::uint32_t>(value.number));
}

std::string flag_text(bool flag) {
  return flag ? "true" : "false";
}

// Shows the property of the model that has this JSON name.
Cell shown(std::string_view json_name) {
  return [json_name](const Object& object) {
    const model::Property& property = *find_property(*object.type, json_name);
    return cell_text(property.type, read(property, object));
  };
}

// Shows a stored property that is a number.
Cell setting(std::string_view name) {
  return [name](const Object& object) {
    return std::to_string(read(model::stored({}, model::kUint64, name), object).number);
  };
}

// Shows the IDs of the objects that have these names. The ID of a node is its number.
std::string ids_of(const model::Class& type, const Object& near, const model::Value& names) {
  std::vector<std::string> ids;
  for (const model::Value& name : names.text.empty() ? names.items : std::vector{names}) {
    const Result<Object> found = find_object(type, *near.snapshot, name.text);
    if (found) ids.push_back(shown("id")(found.value()));  // A listed node may have been evicted.
  }
  return cell_text(many(model::kText), ids);
}

Cell ids_in(std::string_view json_name) {
  return [json_name](const Object& object) {
    const model::Property& property = *find_property(*object.type, json_name);
    return ids_of(*property.type.target, object, read(property, object));
  };
}

std::string failure_count(const Object& resource) {
  if (const pb::Resource* row = resource.state().resource(resource.key))
    return std::to_string(row->restarts_ns_size());
  return std::to_string(resource.resource.type == kVmType ? resource.group->restarts_ns_size() : 0);
}

std::string preferred_owner_ids(const Object& group) {
  return ids_of(model::kNode, group,
                group.state().property(ObjectKind::kGroup, group.key, "PreferredOwners").texts());
}

std::string all_node_ids(const Object& any) {
  std::vector<std::string> ids;
  for (const auto& [id, node] : any.state().nodes()) ids.push_back(std::to_string(id));
  return cell_text(many(model::kText), ids);
}

std::string interface_ids(const Object& network) {
  std::vector<std::string> ids;
  for (const Object& interface : model::kInterface.list(*network.snapshot)) {
    if (interface.network == network.network) ids.push_back(shown("id")(interface));
  }
  return cell_text(many(model::kText), ids);
}

std::string is_connected(const Object& interface) {
  const InterfaceState state =
      interface_state(interface.state(), interface.network, interface.node->id());
  return flag_text(state == InterfaceState::kUp || state == InterfaceState::kUnreachable);
}

// Reads a WMI property of the node's physical adapter on the object's network.
model::Value adapter_value(const model::Class& type, const Object& object, std::string_view name) {
  model::Snapshot there = *object.snapshot;
  if (object.node != nullptr) there.computer = object.node->id();
  const auto property = std::ranges::find(type.properties, name,
                                          [](const model::Property& one) { return one.names.wmi; });
  const model::Objects adapters = type.list(there);
  const auto adapter = std::ranges::find(adapters, object.network, &Object::network);
  return adapter == adapters.end() ? model::Value() : read(*property, *adapter);
}

std::string link_speed(const Object& network) {
  return cell_text(model::kUint64, adapter_value(model::kHostAdapter, network, "Speed"));
}

std::string has_gateway(const Object& interface) {
  return flag_text(!adapter_value(model::kHostAdapterConfiguration, interface, "DefaultIPGateway")
                        .items.empty());
}

void write_table(LogWriter& log, std::string_view title, const model::Objects& objects,
                 const std::vector<Column>& columns) {
  log.section(title);
  std::vector<std::string> cells(columns.size());
  std::ranges::transform(columns, cells.begin(), &Column::name);
  log.row(cells);
  for (const Object& object : objects) {
    std::ranges::transform(columns, cells.begin(),
                           [&](const Column& column) { return column.read(object); });
    log.row(cells);
  }
}

void write_resources(LogWriter& log, const model::Snapshot& snapshot) {
  write_table(log, "Resources", model::kResource.list(snapshot),
              {{"ObjectId", shown("id")},
               {"ObjectName", shown("name")},
               {"resourceType", shown("type")},
               {"OwnerGroup", shown("group")},
               {"_state", shown("state")},
               {"_persistentState", setting("PersistentState")},
               {"_restartAction", setting("RestartAction")},
               {"_restartPeriod", setting("RestartPeriod")},
               {"_restartThreshold", setting("RestartThreshold")},
               {"_pendingTimeout", setting("PendingTimeout")},
               {"_deadlockTimeout", setting("DeadlockTimeout")},
               {"_looksAliveInterval", setting("LooksAlivePollInterval")},
               {"_isAliveInterval", setting("IsAlivePollInterval")},
               {"_separateMonitor", setting("SeparateMonitor")},
               {"_failureCount", failure_count}});
}

void write_groups(LogWriter& log, const model::Snapshot& snapshot) {
  GroupHistory history;
  for (const auto& [number, event] : snapshot.state.events()) history.follow(*event);
  const auto previous_owner = [&](const Object& group) {
    return ids_of(model::kNode, group, history.of(group.key).previous_owner);
  };
  const auto last_failover = [&](const Object& group) {
    return log.time_text(history.of(group.key).last_failover_ns);
  };
  write_table(log, "Groups", model::kGroup.list(snapshot),
              {{"ObjectId", shown("id")},
               {"ObjectName", shown("name")},
               {"resources", ids_in("resources")},
               {"_groupType", shown("group_type")},
               {"_state", shown("state")},
               {"_pOwnerNode", ids_in("owner_node")},
               {"_previousOwner", previous_owner},
               {"_preferredOwners", preferred_owner_ids},
               {"_priority", setting("Priority")},
               {"_failoverThreshold", setting("FailoverThreshold")},
               {"_failoverPeriod", setting("FailoverPeriod")},
               {"_autoFailbackType", setting("AutoFailbackType")},
               {"_lastFailoverTime", last_failover},
               {"_groupStartDelay", setting("GroupStartDelay")},
               {"_groupStatusInformation", setting("StatusInformation")},
               {"_isCore", shown("is_core")}});
}

void write_configuration(LogWriter& log, const model::Snapshot& snapshot) {
  write_table(log, "Group Sets", model::kGroupSet.list(snapshot),
              {{"Name", shown("name")},
               {"GroupNames", shown("groups")},
               {"ProviderNames", shown("providers")},
               {"IsGlobal", shown("is_global")}});
  write_table(log, "Resource Types", model::kResourceType.list(snapshot),
              {{"ObjectName", shown("name")},
               {"DisplayName", shown("display_name")},
               {"DllName", shown("dll")},
               {"PossibleNodes", all_node_ids}});
  write_table(log, "Affinity Rules", model::kAffinityRule.list(snapshot),
              {{"Name", shown("name")},
               {"RuleType", shown("type")},
               {"Groups", shown("groups")},
               {"Enabled", shown("enabled")}});
}

void write_nodes(LogWriter& log, const model::Snapshot& snapshot, Computers computers) {
  const auto is_stopped = [&](const Object& node) {
    return flag_text(!computers[node.node->id()].service);
  };
  const auto is_shutting_down = [&](const Object& node) {
    return flag_text(computers[node.node->id()].state == ComputerState::kShuttingDown);
  };
  const auto is_local = [&](const Object& node) {
    return flag_text(node.node->id() == snapshot.computer);
  };
  write_table(log, "Nodes", model::kNode.list(snapshot),
              {{"Name", shown("name")},
               {"Id", shown("id")},
               {"NodeNumber", shown("id")},
               {"state", shown("state")},
               {"paused", [](const Object& node) { return flag_text(node.node->paused()); }},
               {"stopped", is_stopped},
               {"isShuttingDown", is_shutting_down},
               {"IsLocalNode", is_local}});
}

void write_networks(LogWriter& log, const model::Snapshot& snapshot) {
  const auto prefix = [](const Object& network) {
    return shown("address")(network) + "/" + shown("ipv4_prefix_lengths")(network);
  };
  write_table(log, "Networks", model::kNetwork.list(snapshot),
              {{"Name", shown("name")},
               {"Id", shown("id")},
               {"role", shown("role")},
               {"state", shown("state")},
               {"metric", shown("metric")},
               {"autoMetric", shown("auto_metric")},
               {"linkSpeed", link_speed},
               {"PrefixList", prefix},
               {"AssociatedInterfaces", interface_ids}});
  write_table(log, "Network Interfaces", model::kInterface.list(snapshot),
              {{"Name", shown("name")},
               {"Id", shown("id")},
               {"NodeId", ids_in("node")},
               {"NetworkId", ids_in("network")},
               {"AdapterName", shown("adapter")},
               {"Address", shown("address")},
               {"STATE", shown("state")},
               {"HasDefaultGateway", has_gateway},
               {"Connected", is_connected}});
}

}  // namespace

void write_tables(LogWriter& log, const model::Snapshot& snapshot, const Computers& computers) {
  write_resources(log, snapshot);
  write_groups(log, snapshot);
  write_configuration(log, snapshot);
  write_nodes(log, snapshot, computers);
  write_networks(log, snapshot);
  write_table(log, "Volumes", model::kVolume.list(snapshot),
              {{"_friendlyName", shown("name")},
               {"ResourceName", shown("resource_name")},
               {"CsvFsState", shown("state")},
               {"MdsNodeId", ids_in("owner_node")},
               {"FileSystemLength", shown("capacity_bytes")}});
}

}  // namespace failsim::node::cluster_log
