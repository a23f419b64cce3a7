#include "tools/backend/cluster_file/record_section.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "node/model/records/field_value.h"
#include "node/model/records/property_views.h"
#include "tools/backend/cluster_file/hardware_yaml.h"
#include "tools/backend/cluster_file/step_builder.h"
#include "tools/backend/cluster_file/yaml_text.h"
#include "tools/base/errors.h"

namespace failsim::whatif {
namespace {

namespace json = boost::json;

// Returns the scalars as text, which the type of the field then converts.
json::value untyped_value(const YAML::Node& node) {
  if (node.IsScalar()) return json::value(node.Scalar());
  if (!node.IsSequence()) return nullptr;
  json::array items;
  for (const YAML::Node& item : node)
    items.push_back(item.IsScalar() ? json::value(item.Scalar()) : json::value());
  return items;
}

records::Change read_record(const records::RecordClass& type, const Entry& record,
                            StepBuilder& builder) {
  records::Change change{&type, record.key};
  builder.each_in(&record, [&](const Entry& entry) {
    json::value& value = change.fields[entry.key];
    const records::Field* field = find_field(type, entry.key);
    if (field == nullptr || entry.value.IsNull())
      return;  // load_change() refuses an unknown field.
    // A long value counts as many entries, because an alias can repeat it.
    const json::value written = untyped_value(entry.value);
    builder.count_entries(json::serialize(written).size() / 16);
    Result<json::value> typed = converted_value(*field, written);
    if (!typed) return builder.refuse(entry, typed.error());
    value = typed.take();
  });
  return change;
}

void read_computer(const Entry& computer, StepBuilder& builder,
                   std::vector<records::Change>& changes) {
  records::RecordSet trial;
  builder.each_in(&computer, [&](const Entry& of_class) {
    const Result<const records::RecordClass*> type = records::record_class_named(of_class.key);
    if (!type) return builder.refuse(of_class, type.error());
    builder.each_in(&of_class, [&](const Entry& record) {
      changes.push_back(read_record(*type.value(), record, builder));
      if (const auto error = load_change(trial, changes.back())) builder.refuse(record, *error);
    });
  });
}

std::string computer_text(const records::RecordSet& set) {
  std::string text;
  for (const records::RecordClass* type : records::record_classes()) {
    if (set.usage(type->name).records != 0) text += "\n    " + std::string(type->name) + ":";
    for (const records::Record* record : set.all_stored(type->name)) {
      std::vector<std::string> fields;
      for (const auto& [name, value] : record->fields)
        fields.push_back(std::string(name) + ": " + flow_yaml(value));
      for (const std::string& line : records::split_at('\n', on_one_line(record->key, fields)))
        text += "\n      " + line;
    }
  }
  return text;
}

// A property is left out unless it has entries that are not records, or its default has entries.
void keep_only_unconverted(ClusterState& state, const std::string& node,
                           const records::RecordSet& set) {
  for (const records::PropertyView& view : records::kPropertyViews) {
    state.erase_property(ObjectKind::kNode, node, view.property);
    const records::Entries rest = unconverted_entries(set, view);
    if (rest != state.property(ObjectKind::kNode, node, view.property).texts())
      state.put_property(ObjectKind::kNode, node, view.property, Value::multi_sz(rest));
  }
}

}  // namespace

void read_record_section(const Entry* section, StepBuilder& builder, ClusterFile& file) {
  builder.each_in(section, [&](const Entry& computer) {
    for (const auto& [id, name] : file.names.nodes) {
      if (folded(name) == folded(computer.key))
        return read_computer(computer, builder, file.records[id]);
    }
    builder.refuse(computer,
                   {Code::kNodeNotFound, "The file has no such node.", "List it under 'nodes'."});
  });
}

cli::ComputerRecords imported_records(const ClusterFile& file, const ClusterState& state) {
  cli::ComputerRecords computers;
  for (const auto& [id, changes] : file.records) {
    convert_properties(computers[id], state, *state.node(id));
    for (const records::Change& change : changes) {
      if (const auto error = load_change(computers[id], change)) cli::fail(*error);
    }
  }
  return computers;
}

std::string to_cluster_file(ClusterState state, const Names& names,
                            cli::ComputerRecords computers) {
  std::string section;
  for (const auto& [id, node] : SharedMap(state.nodes())) {
    if (!computers.contains(id)) continue;
    records::RecordSet& set = computers.at(id);
    convert_properties(set, state, *node);
    keep_only_unconverted(state, node->name(), set);
    section += "\n  " + scalar(names.nodes.at(id)) + ":" + computer_text(set);
  }
  return to_cluster_file(state, names) + (section.empty() ? "" : "\nrecords:" + section + "\n");
}

}  // namespace failsim::whatif
