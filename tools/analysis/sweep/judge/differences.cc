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

// A stored property that clients can write is compared under its own name instead.
bool is_setting(const model::Class& type, const model::Property& property) {
  if (property.names.json.empty() || property.is_ticking ||
      property.type.kind == model::Kind::kTime)
    return false;
  if (property.stored.empty()) return property.get != nullptr;
  return failsim::find(*type.stored, property.stored)->access == Access::kReadOnly;
}

void add_field(const std::string& name, model::Type type, const model::Value& value, Item& item) {
  if (type.kind != model::Kind::kEmbedded || type.is_list) {
    item.fields[name] = plain(node::json_of(type, value));
    return;
  }
  for (const model::Field& part : value.fields)
    add_field(name + " " + std::string(part.name), part.type, part.value, item);
}

Item item_of(const model::Object& object) {
  const model::Class& type = *object.type;
  const bool has_name = model::find_property(type, "name") != nullptr;
  const std::string name = has_name ? shown_field(object, "name") : object.key;
  Item item{name, owner_of(object), {.type = std::string(type.name), .object = name}};
  if (type.comparison.is_named_by_owner) {
    item.name += " of " + item.owner;
    // A request for a part of a VM names the VM, and may choose the part in several ways.
    if (object.state().vm(item.owner) != nullptr) item.topic.object = item.owner;
  }
  if (type.stored == ObjectKind::kCluster) item.topic.object.clear();
  return item;
}

Items items_of(const model::Class& type, const ClusterState& state) {
  const std::set<std::string> derived = declared_names(type.comparison.derived);
  std::vector<const model::Property*> settings;
  for (const model::Property& property : type.properties) {
    if (is_setting(type, property) && !derived.contains(std::string(property.names.json)))
      settings.push_back(&property);
  }
  const model::Snapshot snapshot{state};
  Items items;
  std::map<std::string, std::size_t> counts;
  for (const model::Object& object : compared_objects(type, snapshot)) {
    Item item = item_of(object);
    for (const model::Property* one : settings)
      add_field(std::string(one->names.json), one->type, model::read(*one, object), item);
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
    Item item{record.key + " of " + node, node, write_of(node, std::string(type.name))};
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
    for (const model::Class* type : model::classes()) {
      compare(kObject, term_of(*type), items_of(*type, start_.cluster),
              items_of(*type, end_.cluster));
    }
    compare_properties();
    for (const auto& [id, node] : end_.cluster.nodes()) {
      if (const pb::Node* before = start_.cluster.node(id))
        compare_records(node->name(), records_of(start_, *before), records_of(end_, *node));
    }
    return std::move(found_);
  }

 private:
  using enum Difference::Source;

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
                write_of(owner, property),
                {{"value", *value}}};
      after[item.name] = item;
      if (const auto first = shown_property(start_.cluster, object, property)) {
        item.fields["value"] = *first;
        before[item.name] = item;
      }
    }
    compare(kProperty, "property", before, after);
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
        if (type->name != "ServiceSetting") break;
        for (auto& [name, item] : *items) {
          item = service_item(item);
          others->emplace(name, service_item({name, node, item.topic}));
        }
      }
      compare(kRecord, std::string(type->term.empty() ? type->name : type->term), before, after);
    }
  }

  static bool has_owner(const EndState& state, const Item& item) {
    return state.cluster.group(item.owner) != nullptr || state.nodes.contains(item.owner);
  }

  void compare(Difference::Source source, const std::string& kind, const Items& before,
               const Items& after) {
    const auto describe = [&](const std::string& name, const Item& item, const std::string& key) {
      return Difference{source, kind, name,       "",         false,
                        "",     "",   item.owner, item.topic, kind + "\n" + key + "\n"};
    };
    for (const auto& [name, item] : before) {
      const bool has_lost_owner = has_owner(start_, item) && !has_owner(end_, item);
      if (!after.contains(name) && !has_lost_owner) add(describe(name, item, name));
    }
    std::map<std::string, std::size_t> counts;
    for (const auto& [name, item] : after) {
      const bool is_new = !before.contains(name);
      Difference one = describe(
          name, item, is_new ? "+" + numbered_name(without_times(item.name), counts) : name);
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

  void add(const Difference& one) { found_[one.object_key + one.field] = one; }

  const EndState& start_;
  const EndState& end_;
  Differences found_;
};

}  // namespace

const model::Comparison& Difference::declared() const {
  static constexpr model::Comparison kUsual = {};
  return source == Source::kObject ? model::find_class(topic.type)->comparison : kUsual;
}

bool Difference::is_replacement() const {
  return !is_of_new_object && !field.empty() && field == declared().identity;
}

std::string term_of(const model::Class& type) {
  std::string term(type.comparison.term.empty() ? type.name : type.comparison.term);
  std::ranges::replace(term, '_', ' ');
  return term;
}

// Records are read from the computers instead.
model::Objects compared_objects(const model::Class& type, const model::Snapshot& snapshot) {
  const auto is_derived = type.comparison.is_derived;
  if (type.name.empty() || type.record != nullptr || is_derived == model::kNotCompared.is_derived)
    return {};
  model::Objects objects = type.list(snapshot);
  if (is_derived != nullptr) std::erase_if(objects, is_derived);
  return objects;
}

std::string owner_of(const model::Object& object) {
  const model::Getter owner = object.type->comparison.owner;
  return owner == nullptr ? "" : owner(object).text;
}

std::string shown_field(const model::Object& object, std::string_view field) {
  const model::Property& property = *model::find_property(*object.type, field);
  return plain(node::json_of(property.type, model::read(property, object)));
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
