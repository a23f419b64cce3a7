#include "node/model/records/description.h"

#include <boost/json/parse.hpp>

#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

// Leaves out what is usual, because every PowerShell session parses the model.
json::object describe_field(const Field& field) {
  json::object description;
  description["default"] = initial_value(field);
  const std::vector<std::string> choices = split_at('|', field.choices);
  if (!choices.empty()) description["choices"] = json::array(choices.begin(), choices.end());
  if (field.maximum != Field().maximum) description["maximum"] = field.maximum;
  if (field.is_required) description["is_required"] = true;
  if (field.is_writer) description["is_writer"] = true;
  return description;
}

}  // namespace

json::object describe(const RecordClass& type) {
  json::object fields;
  for (const Field& field : type.fields) fields[field.name] = describe_field(field);
  json::array built_in;
  for (const BuiltIn& one : type.built_in) built_in.emplace_back(one.key);
  const Change example = example_change(type, 1);
  return {{"name", type.name},
          {"key", type.key.name},
          {"fields", std::move(fields)},
          {"built_in", std::move(built_in)},
          {"is_fixed", type.is_fixed},
          {"max_records", type.max_records},
          {"max_bytes", type.max_bytes},
          {"role", type.needs_administrator ? kAdministratorRole : kOperatorRole},
          {"example", json::object{{"key", example.key}, {"fields", example.fields}}}};
}

Change example_change(const RecordClass& type, int number) {
  const auto numbered = [number](std::string_view pattern) {
    std::string text;
    for (const char c : pattern) text += c == '#' ? std::to_string(number) : std::string(1, c);
    return text;
  };
  return {&type, numbered(type.example.key),
          json::parse(numbered(type.example.fields)).as_object()};
}

}  // namespace failsim::records
