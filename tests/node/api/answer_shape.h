// Whether an answer is what the table of routes says: each field it declares is there and of its
// type, and there is no other.
#pragma once

#include <algorithm>
#include <string>

#include <boost/json/value.hpp>

#include "node/api/shapes.h"

namespace failsim::node {

// The first thing that is not as declared; empty if all is.
inline std::string unlike(const boost::json::value& value, std::string_view type);

inline std::string unlike(const boost::json::value& value, const HttpField& field) {
  const std::string name = std::string(field.name) + ": ";
  if (field.type == "any" || (field.may_be_null && value.is_null())) return "";
  if (!field.is_list) {
    const std::string wrong = unlike(value, field.type);
    return wrong.empty() ? "" : name + wrong;
  }
  if (!value.is_array()) return name + "is no list";
  for (const boost::json::value& one : value.get_array()) {
    if (const std::string wrong = unlike(one, field.type); !wrong.empty()) return name + wrong;
  }
  return "";
}

inline std::string unlike(const boost::json::value& value, std::string_view type) {
  if (type == "any") return "";
  if (type == "string") return value.is_string() ? "" : "is no text";
  if (type == "boolean") return value.is_bool() ? "" : "is neither true nor false";
  if (type == "integer") return value.is_int64() || value.is_uint64() ? "" : "is no whole number";
  if (!value.is_object()) return "is no object";
  if (type == "enumeration") return value.get_object().contains("value") ? "" : "has no value";
  const auto shapes = http_shapes();
  const auto shape = std::find_if(shapes.begin(), shapes.end(),
                                  [type](const HttpShape& one) { return one.name == type; });
  if (shape == shapes.end()) return "is of an unknown shape, " + std::string(type);
  const std::vector<ShapeField>& fields = shape->fields;
  for (const HttpField& field : fields) {
    const boost::json::value* const found = value.get_object().if_contains(field.name);
    if (found == nullptr && field.may_be_missing) continue;
    if (found == nullptr) return "has no field " + std::string(field.name);
    if (std::string wrong = unlike(*found, field); !wrong.empty()) return wrong;
  }
  for (const auto& [key, unused] : value.get_object()) {
    const auto is_it = [name = std::string_view(key)](const HttpField& field) {
      return field.name == name;
    };
    const bool is_known =
        shape->has_other_fields || std::any_of(fields.begin(), fields.end(), is_it);
    if (!is_known) return "has a field that is not declared: " + std::string(key);
  }
  return "";
}

}  // namespace failsim::node
