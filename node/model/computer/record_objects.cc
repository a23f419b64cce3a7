// Derives a class of the object model from each record class. The key of an object is NODE/KEY.
#include <array>
#include <deque>
#include <utility>

#include "cluster/base/unicode.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

Value value_from_json(const boost::json::value& value) {
  if (value.is_bool()) return value.get_bool();
  if (value.is_int64()) return value.get_int64();
  if (value.is_uint64()) return value.get_uint64();
  if (value.is_string()) return std::string(value.get_string());
  if (!value.is_array()) return {};
  std::vector<Value> items;
  for (const boost::json::value& item : value.get_array()) items.push_back(value_from_json(item));
  return items;
}

Value record_field(const Object& object, std::size_t position) {
  return value_from_json(object.record->fields.at(object.type->record->fields[position].name));
}

Objects list_records(const Snapshot& snapshot, std::size_t position) {
  const Class& type = classes_of_records()[position];
  Objects objects;
  for (const auto& [id, node] : snapshot.state.nodes()) {
    if (snapshot.computer != kNoNode && snapshot.computer != id) continue;
    for (Object& object : record_objects(type, snapshot, *node, type.record->name)) {
      object.key = node->name() + "/" + object.key;
      objects.push_back(std::move(object));
    }
  }
  return objects;
}

// The model takes plain function pointers, so each position needs a function of its own.
template <auto kFunction, typename Argument, std::size_t kPosition>
auto call_with_position(const Argument& argument) {
  return kFunction(argument, kPosition);
}
template <auto kFunction, typename Argument, std::size_t... kPositions>
constexpr auto for_each_position(std::index_sequence<kPositions...> /*positions*/) {
  return std::array{&call_with_position<kFunction, Argument, kPositions>...};
}
constexpr auto kFieldGetters =
    for_each_position<record_field, Object>(std::make_index_sequence<64>());
constexpr auto kRecordLists =
    for_each_position<list_records, Snapshot>(std::make_index_sequence<128>());

// "VMGroupID" becomes "vm_group_id", and "LsoIPv4Enabled" becomes "lso_ipv4_enabled".
std::string snake_case(std::string_view name) {
  const auto is_upper = [name](std::size_t i) {
    return i >= name.size() || name[i] != ascii_lower(name[i]);
  };
  std::string result;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const bool begins_word = i > 0 && is_upper(i) && (!is_upper(i - 1) || !is_upper(i + 1));
    if (begins_word && !name.substr(i - 1).starts_with("IPv")) result += '_';
    result += ascii_lower(name[i]);
  }
  return result;
}

// Owns what the derived classes refer to.
class DerivedClasses {
 public:
  DerivedClasses() {
    for (const records::RecordClass* declared : records::record_classes()) add(*declared);
  }
  std::span<const Class> all() const { return classes_; }

 private:
  std::string_view json_name(std::string_view name) {
    return names_.emplace_back(snake_case(name));
  }

  void add(const records::RecordClass& declared) {
    std::vector<Property>& properties = properties_.emplace_back();
    const auto add_field = [&](const records::Field& field, Getter get) {
      properties.push_back({{json_name(field.name), declared.wmi_name.empty() ? "" : field.name},
                            field.type,
                            field.help,
                            get});
    };
    add_field(declared.key, [](const Object& one) -> Value { return one.record->key; });
    properties.push_back(
        {{"node"}, reference_to(kNode), "The computer that has the record.", name_of_node});
    for (std::size_t i = 0; i < declared.fields.size(); ++i)
      add_field(declared.fields[i], kFieldGetters.at(i));
    constexpr std::size_t kMostShown = 6;
    std::vector<std::string_view>& columns = columns_.emplace_back();
    for (const Property& property : properties) {
      if (columns.size() < kMostShown) columns.push_back(property.names.json);
    }
    classes_.push_back({.name = json_name(declared.name),
                        .help = declared.help,
                        .list = kRecordLists.at(classes_.size()),
                        .properties = properties,
                        .columns = columns,
                        .needs_quorum = false,
                        .wmi = {declared.wmi_namespace, declared.wmi_name, {&declared.key.name, 1}},
                        .record = &declared});
  }

  std::deque<std::string> names_;
  std::deque<std::vector<Property>> properties_;
  std::deque<std::vector<std::string_view>> columns_;
  std::vector<Class> classes_;
};

}  // namespace

std::span<const Class> classes_of_records() {
  static const DerivedClasses kDerived;
  return kDerived.all();
}

}  // namespace failsim::model
