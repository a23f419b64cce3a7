#include "node/api/governing_route.h"

#include "node/api/arguments.h"
#include "node/model/wmi.h"

namespace failsim::node {
namespace {

// Returns null if the queried class has no route of its own.
const HttpRoute* route_of_query(std::string_view body) {
  const Result<model::Query> query =
      model::parse_query(Arguments::of_body(std::string(body)).text("query"));
  if (!query) return nullptr;
  for (const model::Class* type : model::classes()) {
    if (type->path.empty() || type->wmi.name.empty()) continue;
    if (model::is_same_name(type->wmi.name, query.value().class_name)) {
      return find_route("GET", type->path);
    }
  }
  return nullptr;
}

// The target is decoded as the node decodes it, so that both find the same method.
const HttpRoute* route_of_method(std::string_view target) {
  const std::optional<Target> parsed = parse_target(target);
  if (!parsed || parsed->path.size() != 4) return nullptr;
  const model::Method* method = model::find_method(parsed->path[2], parsed->path[3]);
  return method == nullptr ? nullptr : route_named(method->operation);
}

}  // namespace

const HttpRoute* governing_route(std::string_view method, std::string_view target,
                                 std::string_view body) {
  const HttpRoute* const route = find_route(method, target);
  if (route == nullptr) return nullptr;
  const HttpRoute* same = nullptr;
  if (route->operation == "queryWmi") same = route_of_query(body);
  if (route->operation == "putWmiInstance") same = route_named("setProperty");
  if (route->operation == "callWmiMethod") same = route_of_method(target);
  if (route->operation == "waitForWmiMethod") same = route_named("getTask");
  return same != nullptr ? same : route;
}

}  // namespace failsim::node
