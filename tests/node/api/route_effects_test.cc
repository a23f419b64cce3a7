// These tests are generated from the table of routes. They compare what each route declares with
// what it does, and with what `up --no-faults` lets through.
#include <set>

#include <boost/json/serialize.hpp>

#include "cluster/request/form.h"
#include "node/api/fault_requests.h"
#include "node/page/control_routes.h"
#include "tests/node/api/asked_api.h"

namespace failsim::node {
namespace {

std::string path_with_names(const HttpRoute& route) {
  std::string path(route.path);
  for (std::size_t at = path.find('{'); at != std::string::npos; at = path.find('{')) {
    const std::string placeholder = path.substr(at, path.find('}') - at + 1);
    path.replace(at, placeholder.size(),
                 placeholder == "{node}"     ? "node-2"
                 : placeholder == "{method}" ? "start"
                 : placeholder == "{task}"   ? "1"
                                             : "web");
  }
  return path;
}

// Returns the body of the route's example, or else one with the required fields.
std::string body_for_route(const HttpRoute& route) {
  const std::size_t space = route.example.find(' ');
  if (space != std::string_view::npos) return std::string(route.example.substr(space + 1));
  json::object body;
  if (!route.body.starts_with("as ")) {
    for (const HttpField& field : fields_of(route.body)) {
      if (field.is_required) body[field.name] = field.type == "string" ? json::value("node-2") : 1;
    }
  } else if (route.path.find('{') == std::string_view::npos) {
    for (const request::Argument& word : request::find_form(route.body.substr(3))->words)
      body[word.fields.front().json] = "node-3";
  }
  return json::serialize(body);
}

RouteEffect effect_of_request(const pb::Request& request) {
  if (request.has_note_fault() || request.has_reset() || request.has_mark_snapshot())
    return RouteEffect::kInternal;
  if (injects_fault(request)) return RouteEffect::kBreaks;
  const bool administers = request.has_add_node() || request.has_evict_node() ||
                           request.has_set_node() || request.has_set_quorum() ||
                           request.has_advance_time();
  return administers ? RouteEffect::kAdministers : RouteEffect::kOperates;
}

TEST_F(ApiTest, NoRouteDoesMoreThanItDeclares) {
  Switchboard switchboard([] { return Time{kSecond}; }, 1);
  FaultDesk::Outside outside;
  outside.ask = [](const pb::Request&, const std::function<void(pb::Reply)>&) {};
  outside.call_after = [](Duration, const std::function<void()>&) {};
  outside.changed = [] {};
  switchboard.set_place(1, {1, 2});
  node_.faults = std::make_unique<FaultDesk>(1, 1, switchboard, std::move(outside));
  node_.is_silent = true;

  std::set<RouteEffect> observed_effects;
  for (const HttpRoute& route : http_routes()) {
    node_.asked.clear();
    node_.died.clear();
    const std::size_t faults = node_.faults->in_force().size();
    api_.handle({std::string(route.method), path_with_names(route), "", body_for_route(route)},
                [](const HttpResponse&) {});
    RouteEffect observed = RouteEffect::kReads;
    for (const pb::Request& request : node_.asked)
      observed = std::max(observed, effect_of_request(request));
    if (node_.faults->in_force().size() != faults) observed = RouteEffect::kBreaks;
    if (!node_.died.empty()) observed = RouteEffect::kInternal;
    EXPECT_LE(observed, route.effect) << route.operation;
    if (route.effect == RouteEffect::kInternal) {
      EXPECT_EQ(observed, RouteEffect::kInternal) << route.operation;
    }
    observed_effects.insert(observed);
  }
  EXPECT_EQ(observed_effects.size(), 5U);
  node_.faults.reset();
}

bool is_refused_as_fault(bool may_break, const HttpRequest& request) {
  const auto serve = [](const HttpRequest&, const Respond& respond) { respond({200, "{}"}); };
  std::string body;
  with_control_routes(serve, serve, may_break)(
      request, [&body](const HttpResponse& response) { body = response.body; });
  EXPECT_NE(body, "") << request.target;
  return body.find("--no-faults") != std::string::npos;
}

TEST(RouteEffects, WithoutFaultsEverySpellingOfAFaultIsRefused) {
  for (const HttpRoute& route : http_routes()) {
    const std::string path = path_with_names(route);
    const std::string encoded = (path[1] == 'v' ? "/%76" : "/%6d") + path.substr(2);
    const bool breaks = route.effect == RouteEffect::kBreaks;
    for (const std::string& target : {path, path + "/", path + "?", encoded}) {
      SCOPED_TRACE(std::string(route.method) + " " + target);
      HttpRequest request{std::string(route.method), target, "", ""};
      EXPECT_EQ(find_route(request.method, target), &route);
      EXPECT_FALSE(is_refused_as_fault(true, request));
      EXPECT_EQ(is_refused_as_fault(false, request),
                breaks || route.effect == RouteEffect::kInternal);
      request.is_proven = true;
      EXPECT_EQ(is_refused_as_fault(false, request), breaks);
    }
  }
}

TEST(RouteEffects, WithoutFaultsAClientNeitherStopsANodeNorReportsItsExit) {
  for (const char* target :
       {"/v1/evidence", "/v1/fault-notes", "/v1/database/reset", "/v1/nodes/node-1/kill",
        "/v1/nodes/node-1/stop", "/v1/nodes/node-1/restart", "/v1/nodes/node-1/start",
        "/v1/snapshots/a/restore", "/v1/wmi/MSCluster_Resource/FailResource"}) {
    EXPECT_TRUE(is_refused_as_fault(false, {"POST", target, "", ""})) << target;
  }
}

}  // namespace
}  // namespace failsim::node
