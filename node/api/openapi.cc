#include "node/api/openapi.h"

#include <string>

#include <boost/json/array.hpp>

#include "cluster/request/form.h"
#include "node/api/json_words.h"
#include "node/api/routes.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

json::object reference(std::string_view shape) {
  return {{"$ref", "#/components/schemas/" + std::string(shape)}};
}

// Of a type as routes.h has them.
json::object schema_of_type(std::string_view type) {
  if (type == "any") return {};
  if (type == "scalar") return {{"type", json::array{"string", "integer"}}};
  if (type == "string" || type == "integer" || type == "boolean") return {{"type", text(type)}};
  return reference(type == "enumeration" ? "Enumeration" : type);
}

json::object schema_of(const HttpField& field) {
  json::object schema = schema_of_type(field.type);
  if (field.is_list) schema = {{"type", "array"}, {"items", std::move(schema)}};
  if (!field.may_be_null) return schema;
  return {{"anyOf", json::array{std::move(schema), json::object{{"type", "null"}}}}};
}

json::object object_schema(json::object properties, json::array required) {
  json::object schema = {{"type", "object"}, {"properties", std::move(properties)}};
  if (!required.empty()) schema["required"] = std::move(required);
  return schema;
}

json::object object_schema(const std::vector<HttpField>& fields) {
  json::object properties;
  json::array required;
  for (const HttpField& field : fields) {
    properties[field.name] = schema_of(field);
    if (field.is_required) required.push_back(text(field.name));
  }
  return object_schema(std::move(properties), std::move(required));
}

// ---- What a declared request takes --------------------------------------------------------------

json::object schema_of(const request::Argument& argument, const request::Field& field) {
  json::object schema;
  if (argument.is_flag()) {
    schema["type"] = "boolean";
  } else if (const auto choices = argument.choices(); !choices.empty()) {
    schema["type"] = "string";
    schema["enum"] = json::array(choices.begin(), choices.end());
  } else if (field.descriptor().type() == google::protobuf::FieldDescriptor::TYPE_STRING ||
             argument.said.takes() == pb::TAKES_NODE) {
    schema["type"] = "string";
  } else {
    schema["type"] = "integer";
    schema["minimum"] = 0;
    if (argument.said.most() > 0) schema["maximum"] = argument.said.most();
  }
  schema["description"] = argument.said.help();
  return schema;
}

json::object schema_of_form(std::string_view verb, std::string_view path) {
  const request::Form& form = *request::find_form(verb);
  json::object properties;
  json::array required;
  const auto add = [&](const request::Argument& argument) {
    for (const request::Field& field : argument.fields) {
      properties[field.json] = schema_of(argument, field);
    }
  };
  const bool is_in_path = path.find('{') != std::string_view::npos;
  if (!is_in_path && !form.words.empty()) {
    add(form.words.front());
    required.push_back(text(form.words.front().fields.front().json));
  }
  for (const request::Argument& option : form.options) add(option);
  return object_schema(std::move(properties), std::move(required));
}

constexpr std::string_view kAsVerb = "as ";

json::object body_schema(const HttpRoute& route) {
  if (!route.body.starts_with(kAsVerb)) return object_schema(fields_of(route.body));
  return schema_of_form(route.body.substr(kAsVerb.size()), route.path);
}

// ---- A route ------------------------------------------------------------------------------------

json::object content(std::string_view type, json::object schema) {
  return {{type, json::object{{"schema", std::move(schema)}}}};
}

json::array parameters_of(const HttpRoute& route) {
  json::array parameters;
  for (std::size_t at = 0; (at = route.path.find('{', at)) != std::string_view::npos; ++at) {
    const std::string_view name = route.path.substr(at + 1, route.path.find('}', at) - at - 1);
    parameters.push_back(json::object{{"name", text(name)},
                                      {"in", "path"},
                                      {"required", true},
                                      {"schema", json::object{{"type", "string"}}}});
  }
  for (const HttpField& field : fields_of(route.query)) {
    parameters.push_back(json::object{{"name", text(field.name)},
                                      {"in", "query"},
                                      {"required", field.is_required},
                                      {"schema", schema_of(field)}});
  }
  if (route.method != "GET") {
    parameters.push_back(json::object{{"$ref", "#/components/parameters/RequestId"}});
  }
  return parameters;
}

json::object refused() {
  return {{"description", "the request was rejected, or the cluster is temporarily unavailable"},
          {"content", content("application/json", reference("Refusal"))}};
}

json::object operation_of(const HttpRoute& route) {
  const bool is_text = route.answer == "text";
  json::object answer =
      is_text ? content("text/plain", {{"type", "string"}})
              : content("application/json",
                        schema_of(fields_of("it: " + std::string(route.answer)).front()));
  json::object operation = {
      {"operationId", text(route.operation)},
      {"summary", text(route.purpose)},
      {"parameters", parameters_of(route)},
      {"responses", json::object{{"200", json::object{{"description", "done, or begun"},
                                                      {"content", std::move(answer)}}},
                                 {"4XX", refused()},
                                 {"5XX", refused()}}}};
  if (!route.body.empty()) {
    operation["requestBody"] =
        json::object{{"content", content("application/json", body_schema(route))}};
  }
  return operation;
}

json::object schemas() {
  json::object schemas;
  schemas["Enumeration"] = object_schema(fields_of("value!: integer, name!: string?"));
  for (const HttpShape& shape : http_shapes()) {
    schemas[shape.name] = object_schema(fields_of(shape.fields));
  }
  return schemas;
}

std::string lower_method(std::string_view method) {
  std::string text(method);
  for (char& c : text) c = static_cast<char>(c - 'A' + 'a');
  return text;
}

}  // namespace

json::object openapi_document() {
  json::object paths;
  for (const HttpRoute& route : http_routes()) {
    json::value& path = paths[route.path];
    if (path.is_null()) path = json::object();
    path.get_object()[lower_method(route.method)] = operation_of(route);
  }
  return {
      {"openapi", "3.1.0"},
      {"info",
       json::object{
           {"title", "failsim"},
           {"version", FAILSIM_VERSION},
           {"description",
            "A failover cluster. Its control endpoint and every node accept every request."},
           {"license", json::object{{"name", "Apache-2.0"}, {"identifier", "Apache-2.0"}}}}},
      {"servers", json::array{json::object{{"url", "/"}}}},
      {"security", json::array{json::object{{"token", json::array()}}}},
      {"paths", std::move(paths)},
      {"components",
       json::object{
           {"schemas", schemas()},
           {"parameters",
            json::object{
                {"RequestId",
                 json::object{{"name", "Request-Id"},
                              {"in", "header"},
                              {"description",
                               "CLIENT:SEQUENCE; a repeated request returns the first response"},
                              {"schema", json::object{{"type", "string"}}}}}}},
           {"securitySchemes",
            json::object{{"token", json::object{{"type", "http"}, {"scheme", "bearer"}}}}}}}};
}

}  // namespace failsim::node
