#include "node/model/records/property_entries.h"

#include <algorithm>
#include <charconv>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "node/base/percent_encoding.h"
#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

using Form = PropertyView::Form;

// Removes the text up to the separator from `rest`, and returns it.
std::string_view take_part(std::string_view& rest, char separator) {
  const std::string_view part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

// Behaves like UnescapeDataString of .NET.
std::string unescaped(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    unsigned char byte = 0;
    const char* const first = text.data();
    const bool is_escape = text.size() >= 3 && *first == '%' &&
                           std::from_chars(first + 1, first + 3, byte, 16).ptr == first + 3;
    result += is_escape ? static_cast<char>(byte) : *first;
    text.remove_prefix(is_escape ? 3 : 1);
  }
  return result;
}

bool has_own_property(const RecordClass& type, std::string_view field) {
  return std::ranges::any_of(kPropertyViews, [&](const PropertyView& view) {
    return view.type == type.name && view.field == field;
  });
}

std::optional<Change> with_field(Change change, const Field& field, const json::value& value) {
  Result<json::value> converted = converted_value(field, value);
  if (!converted) return std::nullopt;
  change.fields[field.name] = converted.take();
  return change;
}

std::optional<Change> host_object_named(std::string_view kind, const std::string& name) {
  for (const RecordClass* type : record_classes()) {
    std::string_view own = type->host_object_kind;
    if (!own.empty() && own == kind && !own.ends_with('*')) return Change{type, name};
    if (!own.ends_with('*')) continue;
    own.remove_suffix(1);
    if (kind.starts_with(own)) return Change{type, unescaped(kind.substr(own.size())) + "/" + name};
  }
  return std::nullopt;
}

std::optional<Change> parse_host_object(std::string_view rest) {
  const std::string_view kind = take_part(rest, '/');
  std::optional<Change> change = host_object_named(kind, unescaped(take_part(rest, '/')));
  const std::string_view name = take_part(rest, '=');
  boost::system::error_code error;
  const json::value value = json::parse(unescaped(rest), error);
  if (!change || error) return std::nullopt;
  if (name == change->type->key.name) return change;
  const Field* field = find_field(*change->type, name);
  if (field == nullptr || has_own_property(*change->type, field->name)) return std::nullopt;
  return value.is_null() ? change : with_field(*change, *field, value);
}

void add_host_object(const RecordClass& type, const Record& record, Entries& entries) {
  std::string prefix(type.host_object_kind);
  std::string_view name = record.key;
  if (prefix.ends_with('*'))
    prefix.replace(prefix.size() - 1, 1, node::percent_encode(take_part(name, '/')));
  prefix += "/" + node::percent_encode(name) + "/";
  const auto add = [&](std::string_view field, const json::value& value) {
    entries.push_back(prefix + std::string(field) + "=" +
                      node::percent_encode(json::serialize(value)));
  };
  if (record.fields.empty()) add(type.key.name, json::value(name));
  for (const auto& [field, value] : record.fields) {
    if (!has_own_property(type, field)) add(field, value);
  }
}

// A feature and an update are shown even without a value.
bool needs_value(const PropertyView& view) {
  return !view.field.empty() && view.separator == '=';
}

void add_entries(const PropertyView& view, const Record& record, Entries& entries) {
  if (view.form == Form::kEachField) {
    for (const auto& [field, value] : record.fields)
      entries.push_back(record.key + "/" + std::string(field) + "=" + plain_text(value));
  } else if (const json::value* value = record.fields.if_contains(view.field)) {
    entries.push_back(record.key + view.separator + plain_text(*value));
  } else if (!needs_value(view)) {
    entries.push_back(record.key);
  }
}

}  // namespace

std::optional<Change> parse_entry(const PropertyView& view, std::string_view entry) {
  if (view.form == Form::kHostObjects) return parse_host_object(entry);
  const RecordClass* type = find_record_class(view.type);
  const bool has_value = entry.find(view.separator) != entry.npos;
  const bool names_field = view.form == Form::kEachField;
  if (!has_value && (names_field || needs_value(view))) return std::nullopt;
  Change change{type, std::string(take_part(entry, names_field ? '/' : view.separator))};
  if (!has_value) return change;
  const Field* field = find_field(*type, names_field ? take_part(entry, '=') : view.field);
  if (field == nullptr) return std::nullopt;
  if (!field->type.is_list) return with_field(change, *field, json::value(entry));
  const std::vector<std::string> items = split_at(' ', entry);
  return with_field(change, *field, json::array(items.begin(), items.end()));
}

Entries format_entries(const PropertyView& view, const RecordSet& set) {
  Entries entries;
  if (view.form == Form::kHostObjects) {
    for (const RecordClass* type : record_classes()) {
      if (type->host_object_kind.empty()) continue;
      for (const Record* record : set.all_stored(type->name))
        add_host_object(*type, *record, entries);
    }
    return entries;
  }
  for (const Record* record : set.all_stored(view.type)) add_entries(view, *record, entries);
  // A list property cannot show these characters. A write of the list leaves such a field alone.
  std::erase_if(entries, [](const std::string& entry) {
    return entry.find(';') != entry.npos || entry.find('\0') != entry.npos;
  });
  return entries;
}

}  // namespace failsim::records
