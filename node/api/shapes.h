// Declares the JSON objects that the HTTP API returns. The OpenAPI document is made from them.
//
// The classes of the object model are derived from their properties. The other objects are declared
// in shape_table.cc, and tests compare them with real responses.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "node/api/routes.h"
#include "node/model/model.h"

namespace failsim::node {

struct ShapeField : HttpField {
  // `declaration` is one field in the notation of fields_of().
  ShapeField(std::string_view declaration, std::string_view sentence,
             std::span<const std::string_view> allowed = {});
  ShapeField(std::string_view json_name, const model::Type& of, std::string_view sentence);
  // Copies the name, the type and the description of a property.
  ShapeField(const model::Class& owner, std::string_view json_name);

  std::string_view help;
  std::span<const std::string_view> words;   // A string is one of these, unless there are none.
  const model::Enum* enumeration = nullptr;  // Without it, an enumeration may have any name.
  bool is_time = false;
};

struct HttpShape {
  std::string_view name;
  std::string_view help;
  std::vector<ShapeField> fields;
  bool has_other_fields = false;
};

// Returns the objects that are not classes of the model.
std::vector<HttpShape> declared_shapes();
// Returns all objects.
std::span<const HttpShape> http_shapes();

}  // namespace failsim::node
