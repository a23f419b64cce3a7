#include "node/api/openapi.h"

#include <cctype>
#include <string>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json/array.hpp>

#include "cluster/vm/lifecycle.h"
#include "node/api/json_words.h"
#include "node/api/openapi_schemas.h"
#include "node/api/route_help.h"
#include "node/api/routes.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

using openapi::reference;
using openapi::schema_of;

std::string with_capital(std::string_view words) {
  return static_cast<char>(std::toupper(words.front())) + std::string(words.substr(1));
}

json::object content(std::string_view type, json::object schema) {
  return {{type, json::object{{"schema", std::move(schema)}}}};
}

json::object path_schema(const HttpRoute& route, std::string_view name) {
  const bool is_id = name == "task" || name == "job" || name == "fault";
  json::object schema = schema_of({name, is_id ? "integer" : "string"});
  if (route.operation == "vmMethod" && name == "method") {
    json::array& verbs = schema["enum"].emplace_array();
    for (std::size_t number = 0; number < kVmMethodCount; ++number) {
      const auto method = static_cast<VmMethod>(number);
      if (is_asked_for(method)) verbs.push_back(text(verb(method)));
    }
  }
  return schema;
}

json::array parameters_of(const HttpRoute& route) {
  json::array parameters;
  for (std::size_t at = 0; (at = route.path.find('{', at)) != std::string_view::npos; ++at) {
    const std::string_view name = route.path.substr(at + 1, route.path.find('}', at) - at - 1);
    parameters.push_back(json::object{
        {"name", text(name)},
        {"in", "path"},
        {"description", text(argument_help(route, route.path.substr(at, name.size() + 2)))},
        {"required", true},
        {"schema", path_schema(route, name)}});
  }
  for (const HttpField& field : fields_of(route.query)) {
    parameters.push_back(json::object{{"name", text(field.name)},
                                      {"in", "query"},
                                      {"description", text(argument_help(route, field.name))},
                                      {"required", field.is_required},
                                      {"schema", schema_of(field)}});
  }
  if (route.method != "GET") {
    parameters.push_back(json::object{{"$ref", "#/components/parameters/RequestId"}});
  }
  return parameters;
}

json::object response(std::string_view help, std::string_view answer) {
  return {{"description", text(help)},
          {"content", answer == "text"
                          ? content("text/plain", {{"type", "string"}})
                          : content("application/json",
                                    schema_of(fields_of("it: " + std::string(answer)).front()))}};
}

json::object responses_of(const HttpRoute& route) {
  json::object responses;
  responses["200"] =
      response(route.answer == "Begun" ? "The request was accepted." : "The request was served.",
               route.answer);
  const bool changes_job = route.operation == "requestStateChange";
  if (changes_job || route.operation == "cancelMigration" || route.operation == "cancelTask") {
    responses["202"] = response("There is no leader, so the cancel is accepted but not committed.",
                                changes_job ? route.answer : "Refusal");
  }
  responses["default"] =
      response("The request was rejected, or the cluster is temporarily unavailable.", "Refusal");
  return responses;
}

// Adds the request body to `schemas`, so that generators give its type a meaningful name.
json::object operation_of(const HttpRoute& route, json::object& schemas) {
  json::object operation = {
      {"operationId", text(route.operation)},
      {"tags", json::array(1, text(tag_of(route)))},
      {"summary", with_capital(route.purpose.substr(0, route.purpose.find(';')))},
      {"description", with_capital(route.purpose) + "."},
      {"parameters", parameters_of(route)},
      {"responses", responses_of(route)}};
  if (route.operation == "redeemTicket") operation["security"] = json::array();
  json::object body = openapi::body_schema(route);
  if (!body.at("properties").as_object().empty()) {
    const std::string name = with_capital(route.operation) + "Request";
    operation["requestBody"] =
        json::object{{"required", body.contains("required")},
                     {"content", content("application/json", reference(name))}};
    schemas[name] = std::move(body);
  }
  return operation;
}

json::array tag_list() {
  json::array tags;
  for (const RouteTag& tag : route_tags()) {
    tags.push_back(json::object{{"name", text(tag.name)}, {"description", text(tag.help)}});
  }
  return tags;
}

}  // namespace

json::object openapi_document() {
  json::object schemas = openapi::shape_schemas();
  json::object paths;
  for (const HttpRoute& route : http_routes()) {
    json::value& path = paths[route.path];
    if (path.is_null()) path = json::object();
    path.get_object()[boost::to_lower_copy(std::string(route.method))] =
        operation_of(route, schemas);
  }
  return {
      {"openapi", "3.1.0"},
      {"info", json::object{{"title", "failsim"},
                            {"version", FAILSIM_VERSION},
                            {"description",
                             "A simulated failover cluster. Use the `url` and the `token` from the "
                             "file that `failsim up --ready-file` writes. That URL is the control "
                             "endpoint, which outlives every node."},
                            {"license",
                             json::object{{"name", "Apache-2.0"}, {"identifier", "Apache-2.0"}}}}},
      {"servers", json::array{json::object{{"url", "/"}}}},
      {"security", json::array{json::object{{"token", json::array()}}}},
      {"tags", tag_list()},
      {"paths", std::move(paths)},
      {"components",
       json::object{
           {"schemas", std::move(schemas)},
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
