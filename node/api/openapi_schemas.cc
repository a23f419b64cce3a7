#include "node/api/openapi_schemas.h"

#include <stdexcept>
#include <string>
#include <utility>

#include <boost/json/array.hpp>

#include "cluster/request/form.h"
#include "node/api/json_words.h"
#include "node/api/route_help.h"
#include "node/api/shapes.h"

namespace failsim::node::openapi {
namespace {

namespace json = boost::json;

json::object schema_of_type(std::string_view type) {
  // Given a choice of string and integer, some generators would offer only one of them.
  if (type == "any" || type == "scalar") return {};
  // Even the 32-bit numbers are unsigned, and do not fit into the format int32.
  if (type == "integer") return {{"type", "integer"}, {"format", "int64"}};
  if (type == "string" || type == "boolean") return {{"type", text(type)}};
  return reference(type == "enumeration" ? "Enumeration" : type);
}

json::object nullable(json::object schema) {
  if (schema.contains("$ref")) {
    return {{"oneOf", json::array{std::move(schema), json::object{{"type", "null"}}}}};
  }
  if (json::value* type = schema.if_contains("type")) *type = json::array{*type, "null"};
  if (json::value* words = schema.if_contains("enum")) words->as_array().emplace_back(nullptr);
  return schema;
}

// Turns the schema of one item into that of the field, which may be a list or null.
json::object field_schema(const HttpField& field, json::object schema) {
  if (field.is_list) schema = {{"type", "array"}, {"items", std::move(schema)}};
  return field.may_be_null ? nullable(std::move(schema)) : schema;
}

json::object object_schema(std::string_view help) {
  return {{"type", "object"}, {"description", text(help)}, {"properties", json::object()}};
}

void add_property(json::object& object, std::string_view name, json::object schema,
                  std::string_view help, bool is_required) {
  schema["description"] = text(help);
  object.at("properties").as_object()[name] = std::move(schema);
  if (is_required)
    object.emplace("required", json::array()).first->value().as_array().push_back(text(name));
}

void add_schema(json::object& schemas, std::string_view name, const json::object& schema) {
  if (schemas.emplace(name, schema).first->value().as_object() != schema) {
    throw std::logic_error("Two different schemas are named " + std::string(name) + ".");
  }
}

// Only the names are a closed set: several numbers can share a name such as "Unknown".
json::object add_enumeration(json::object& schemas, const model::Enum& enumeration) {
  const std::string name(enumeration.name);
  json::array words;
  std::string numbers;
  for (const std::uint32_t value : enumeration.values) {
    words.emplace_back(enumeration.word(value));
    numbers += (numbers.empty() ? "" : ", ") + std::to_string(value) + " (" +
               enumeration.word(value) + ")";
  }
  json::object schema = object_schema("A value of the enumeration " + name + ".");
  add_property(
      schema, "value", schema_of_type("integer"),
      (enumeration.is_bits ? "A combination of these bits: " : "The number: ") + numbers + ".",
      true);
  if (enumeration.is_bits) {
    add_property(schema, "name", schema_of_type("string"), "The combination in words.", true);
  } else {
    add_schema(schemas, name + "Name",
               {{"type", "string"},
                {"description", "A name in the enumeration " + name + "."},
                {"enum", std::move(words)}});
    add_property(schema, "name", reference(name + "Name"), "The name of the number.", true);
  }
  add_schema(schemas, name, schema);
  return reference(name);
}

// The API treats null as an omitted argument. Without null, a generated client might send 0 or
// false for every argument that its caller did not set.
void add_argument(json::object& body, std::string_view name, const json::object& schema,
                  std::string_view help, bool is_required) {
  add_property(body, name, is_required ? schema : nullable(schema), help, is_required);
}

json::object declared_schema(const request::Argument& argument, const request::Field& field) {
  if (argument.is_flag()) return schema_of_type("boolean");
  if (const auto choices = argument.choices(); !choices.empty()) {
    return {{"type", "string"}, {"enum", json::array(choices.begin(), choices.end())}};
  }
  if (field.descriptor().type() == google::protobuf::FieldDescriptor::TYPE_STRING ||
      argument.said.takes() == pb::TAKES_NODE) {
    return schema_of_type("string");
  }
  json::object schema = schema_of_type("integer");
  schema["minimum"] = 0;
  if (argument.said.most() > 0) schema["maximum"] = argument.said.most();
  return schema;
}

void add_declared(json::object& body, const request::Argument& argument, bool is_required) {
  std::string help = argument.said.help() + ".";
  if (!argument.said.usual().empty()) help += " The default is " + argument.said.usual() + ".";
  for (const request::Field& field : argument.fields) {
    add_argument(body, field.json, declared_schema(argument, field), help, is_required);
  }
}

}  // namespace

json::object reference(std::string_view schema) {
  return {{"$ref", "#/components/schemas/" + std::string(schema)}};
}

json::object schema_of(const HttpField& field) {
  return field_schema(field, schema_of_type(field.type));
}

json::object body_schema(const HttpRoute& route) {
  constexpr std::string_view kAsVerb = "as ";
  json::object body = object_schema("The arguments of " + std::string(route.operation) + ".");
  body["additionalProperties"] = false;
  if (!route.body.starts_with(kAsVerb)) {
    for (const HttpField& field : fields_of(route.body)) {
      add_argument(body, field.name, schema_of(field), argument_help(route, field.name),
                   field.is_required);
    }
    return body;
  }
  const request::Form& form = *request::find_form(route.body.substr(kAsVerb.size()));
  const bool is_in_path = route.path.find('{') != std::string_view::npos;
  if (!is_in_path && !form.words.empty()) add_declared(body, form.words.front(), true);
  for (const request::Argument& option : form.options) add_declared(body, option, false);
  return body;
}

json::object shape_schemas() {
  json::object schemas;
  for (const HttpShape& shape : http_shapes()) {
    json::object schema = object_schema(shape.help);
    if (shape.has_other_fields) schema["additionalProperties"] = true;
    for (const ShapeField& field : shape.fields) {
      json::object item = field.enumeration == nullptr
                              ? schema_of_type(field.type)
                              : add_enumeration(schemas, *field.enumeration);
      if (field.is_time) item["format"] = "date-time";
      if (!field.words.empty()) item["enum"] = json::array(field.words.begin(), field.words.end());
      add_property(schema, field.name, field_schema(field, std::move(item)), field.help,
                   !field.may_be_missing);
    }
    add_schema(schemas, shape.name, schema);
  }
  return schemas;
}

}  // namespace failsim::node::openapi
