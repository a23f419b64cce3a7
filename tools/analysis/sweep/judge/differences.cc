#include "tools/analysis/sweep/judge/differences.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "node/api/model_json.h"
#include "node/incident/history.h"
#include "node/model/records/property_views.h"
#include "tools/analysis/sweep/judge/output_pattern.h"

namespace failsim::cli::sweep::checks {
namespace {

// A class of the object model, and those of its properties that no fault changes.
struct ComparedClass {
  std::string type;
  std::string kind;
  std::string operations;
  std::string key;
  std::string owner;
  std::vector<std::string> fields = {};
};

const std::vector<ComparedClass>& compared_classes() {
  static const std::vector<ComparedClass> kClasses = {
      {"vm",
       "VM",
       "Vm|vmMethod|moveStorage",
       "name",
       "",
       {"vm_id", "memory_bytes", "volume", "is_clustered"}},
      {"hardware",
       "hardware of VM",
       "setVm",
       "name",
       "name",
       {"version", "processor_count", "dynamic_memory", "minimum_memory_bytes",
        "maximum_memory_bytes", "notes", "start_action", "start_delay_seconds", "stop_action",
        "checkpoint_type", "automatic_checkpoints", "processor", "firmware"}},
      {"checkpoint", "checkpoint", "Checkpoint", "name", "vm"},
      {"adapter", "network adapter", "Adapter", "name", "vm", {"switch", "vlan"}},
      {"drive", "drive", "Drive|moveStorage", "name", "vm", {"path"}},
      {"disk", "virtual hard disk", "Disk", "path", "", {"size_bytes"}},
      {"switch", "virtual switch", "Switch", "name", "node"},
      {"group", "group", "Group", "name", ""},
      {"resource",
       "resource",
       "Resource|lineGroup",
       "name",
       "group",
       {"state", "group", "dependency_expression"}},
      {"volume", "volume", "Volume", "name", "", {"is_offline"}},
      {"network", "network", "Network", "name", ""},
      {"affinity_rule", "affinity rule", "Object", "name", ""},
      {"group_set", "group set", "Object", "name", ""},
      {"fault_domain", "fault domain", "Object", "name", ""}};
  return kClasses;
}

struct Item {
  std::string name;
  std::string owner;
  Topic topic;
  std::map<std::string, std::string> fields = {};
};
using Items = std::map<std::string, Item>;

std::string numbered_name(const std::string& name, std::map<std::string, std::size_t>& counts) {
  const std::size_t number = ++counts[name];
  return number == 1 ? name : name + " (number " + std::to_string(number) + ")";
}

json::value json_field(const model::Object& object, std::string_view field) {
  const model::Property& property = *model::find_property(*object.type, field);
  return node::json_of(property.type, model::read(property, object));
}

bool follows_from_others(const std::string& type, const model::Object& object) {
  if (type == "disk") return shown_field(object, "path").ends_with(".avhdx");
  if (type == "group") return !object.state().groups_without_vm().contains(object.key);
  return type == "resource" && (shown_field(object, "type").starts_with("Virtual Machine") ||
                                json_field(object, "is_core").as_bool());
}

void read_field(const model::Object& object, const std::string& field, Item& item) {
  const json::value value = json_field(object, field);
  if (!value.is_object() || !value.get_object().contains("vm")) {
    item.fields[field] = plain(value);
    return;
  }
  for (const auto& [key, part] : value.get_object()) {
    if (key != "count") item.fields[field + " " + std::string(key)] = plain(part);
  }
}

// The hardware has most of the fields, and few runs change it.
bool has_same_hardware(const ClusterState& one, const ClusterState& other, const std::string& vm) {
  const auto stored = [&vm](const ClusterState& state) {
    const auto row = state.hardware().find(vm);
    return row == state.hardware().end() ? "" : row->second->SerializeAsString();
  };
  return other.vm(vm) != nullptr && stored(one) == stored(other);
}

Items items_of(const ComparedClass& compared, const ClusterState& state,
               const ClusterState& other) {
  const model::Snapshot snapshot{state};
  Items items;
  std::map<std::string, std::size_t> counts;
  for (const model::Object& object : model::find_class(compared.type)->list(snapshot)) {
    if (follows_from_others(compared.type, object)) continue;
    const std::string name = shown_field(object, compared.key);
    if (compared.type == "hardware" && has_same_hardware(state, other, name)) continue;
    const std::string owner = compared.owner.empty() ? "" : shown_field(object, compared.owner);
    const bool is_part = compared.owner == "vm" || compared.owner == "node";
    Item item{name, owner, {compared.operations, compared.owner == "vm" ? owner : name}};
    if (is_part) item.name += " of " + owner;
    for (const std::string& field : compared.fields) read_field(object, field, item);
    const std::string key = numbered_name(item.name, counts);
    items[key] = std::move(item);
  }
  return items;
}

// A service has no record until it is changed. Most services start automatically, and run.
Item service_item(Item item) {
  for (const auto& [field, usual] :
       {std::pair("State", "Running"), std::pair("StartMode", "Auto")}) {
    if (!item.fields.contains(field)) item.fields[field] = usual;
  }
  return item;
}

void add_records(const records::RecordClass& type, const records::RecordSet& set,
                 const std::string& node, Items& items) {
  for (const records::Record& record : set.list(type.name, "")) {
    Item item{record.key + " of " + node, node, {"changeRecords", node}};
    for (const auto& [field, value] : record.fields) {
      if (!value.is_null()) item.fields[field] = plain(value);
    }
    items[item.name] = item;
  }
}

records::RecordSet records_of(const EndState& state, const pb::Node& node) {
  const auto found = state.records.find(node.id());
  records::RecordSet set = found == state.records.end() ? records::RecordSet() : found->second;
  records::convert_properties(set, state.cluster, node);
  return set;
}

class StateComparison {
 public:
  StateComparison(const EndState& start, const EndState& end) : start_(start), end_(end) {}

  Differences run() {
    for (const ComparedClass& compared : compared_classes()) {
      compare(compared.kind, items_of(compared, start_.cluster, end_.cluster),
              items_of(compared, end_.cluster, start_.cluster));
    }
    compare("cluster", witness_of(start_), witness_of(end_));
    compare_properties();
    for (const auto& [id, node] : end_.cluster.nodes()) {
      if (const pb::Node* before = start_.cluster.node(id))
        compare_records(node->name(), records_of(start_, *before), records_of(end_, *node));
    }
    return std::move(found_);
  }

 private:
  static Items witness_of(const EndState& state) {
    const NodeId witness = state.cluster.cluster().witness();
    Item item{"quorum", "", {"setQuorum"}};
    item.fields["witness"] = witness == kNoNode ? "none" : node_name(witness);
    return {{item.name, item}};
  }

  void compare_properties() {
    Items before;
    Items after;
    for (const auto& [number, event] : end_.cluster.events()) {
      if (number <= start_.cluster.cluster().last_event() || !incident::is(*event, "property"))
        continue;
      const std::string& object = event->object();
      const std::string property = incident::field(*event, "name");
      const std::optional<std::string> value = shown_property(end_.cluster, object, property);
      if (!value || records::view_named(property) != nullptr) continue;
      const std::string owner = object == "cluster" ? "" : bare_name(object);
      Item item{std::string(property).append(" of ").append(object),
                owner,
                {std::string(kPropertyWrite), owner, property},
                {{"value", *value}}};
      after[item.name] = item;
      if (const auto first = shown_property(start_.cluster, object, property)) {
        item.fields["value"] = *first;
        before[item.name] = item;
      }
    }
    compare("property", before, after);
  }

  void compare_records(const std::string& node, const records::RecordSet& first,
                       const records::RecordSet& last) {
    for (const records::RecordClass* type : records::record_classes()) {
      const bool is_unused = first.usage(type->name).records + last.usage(type->name).records == 0;
      if (type->drops_oldest || is_unused) continue;
      Items before;
      Items after;
      add_records(*type, first, node, before);
      add_records(*type, last, node, after);
      for (auto [items, others] : {std::pair(&before, &after), std::pair(&after, &before)}) {
        for (auto& [name, item] : *items) {
          item.topic.detail = type->name;
          if (type->name != "ServiceSetting") continue;
          item = service_item(item);
          others->emplace(name, service_item({name, node, item.topic}));
        }
      }
      compare(std::string(type->term.empty() ? type->name : type->term), before, after);
    }
  }

  void compare(const std::string& kind, const Items& before, const Items& after) {
    for (const auto& [name, item] : before) {
      const bool has_lost_owner =
          start_.cluster.group(item.owner) != nullptr && end_.cluster.group(item.owner) == nullptr;
      if (!after.contains(name) && !has_lost_owner) add(about(kind, name, item, name));
    }
    std::map<std::string, std::size_t> counts;
    for (const auto& [name, item] : after) {
      const bool is_new = !before.contains(name);
      Difference one = about(kind, name, item,
                             is_new ? "+" + numbered_name(without_times(item.name), counts) : name);
      one.is_of_new_object = is_new;
      if (is_new) add(one);
      std::map<std::string, std::pair<std::string, std::string>> values;
      for (const auto& [field, value] : (is_new ? item : before.at(name)).fields)
        values[field].first = is_new ? "" : value;
      for (const auto& [field, value] : item.fields) values[field].second = value;
      for (const auto& [field, both] : values) {
        one.field = field;
        std::tie(one.before, one.after) = both;
        if (one.before != one.after) add(one);
      }
    }
  }

  static Difference about(const std::string& kind, const std::string& name, const Item& item,
                          const std::string& key) {
    return {kind, name, "", false, "", "", item.owner, item.topic, kind + "\n" + key + "\n"};
  }
  void add(const Difference& one) { found_[one.object_key + one.field] = one; }

  const EndState& start_;
  const EndState& end_;
  Differences found_;
};

}  // namespace

std::string shown_field(const model::Object& object, std::string_view field) {
  return plain(json_field(object, field));
}

// The order of possible owners means nothing, and an empty list stands for all nodes.
std::optional<std::string> shown_property(const ClusterState& state, const std::string& object,
                                          const std::string& property) {
  const std::optional<ObjectName> parsed = failsim::parse_object(object);
  if (!parsed || !state.has(parsed->kind, parsed->name) ||
      failsim::find(parsed->kind, property) == nullptr)
    return std::nullopt;
  const failsim::Value value = state.property(parsed->kind, parsed->name, property);
  if (property != "PossibleOwners") return failsim::to_text(value);
  std::vector<std::string> owners = value.texts();
  if (owners.empty() || owners.size() == state.nodes().size()) return "all nodes";
  std::ranges::sort(owners);
  return failsim::to_text(failsim::Value::multi_sz(owners));
}

Differences differences_between(const EndState& start, const EndState& end) {
  return StateComparison(start, end).run();
}

}  // namespace failsim::cli::sweep::checks
