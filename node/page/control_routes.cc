#include "node/page/control_routes.h"

#include <set>

#include <boost/json/serialize.hpp>

#include "node/api/governing_route.h"
#include "node/page/dashboard.h"

namespace failsim::node {
namespace {

bool is_control_route(const HttpRoute* route) {
  static const std::set<std::string_view> kOperations = {
      "injectFault", "listFaults",   "healFault",      "healFaults",      "killNode",
      "stopNode",    "restartNode",  "cancelShutdown", "startNode",       "waitFor",
      "reset",       "saveSnapshot", "listSnapshots",  "restoreSnapshot", "deleteSnapshot",
      "runTime",     "pauseTime",    "resumeTime"};
  return route != nullptr && kOperations.contains(route->operation);
}

// The control endpoint passes requests on with the cluster secret, so it checks them just as a node
// does.
std::optional<Error> refusal_without_faults(const HttpRequest& request) {
  const HttpRoute* const route = governing_route(request.method, request.target, request.body);
  if (route == nullptr) return std::nullopt;
  const bool is_forged = route->effect == RouteEffect::kInternal && !request.is_proven;
  if (route->effect != RouteEffect::kBreaks && !is_forged) return std::nullopt;
  return Error{Code::kInvalidState,
               std::string("The cluster was started with --no-faults, so ") +
                   (is_forged ? "only failsim's own programs may send this request."
                              : "clients cannot inject faults, or stop and start nodes."),
               "Restart the cluster without that option: failsim down && failsim up --detach"};
}

}  // namespace

bool is_wait_route(const HttpRoute& route) {
  return route.operation == "waitFor" || route.operation == "runTime";
}

HttpHandler with_control_routes(HttpHandler serve, HttpHandler control, bool may_break) {
  return [serve = std::move(serve), control = std::move(control), may_break](
             const HttpRequest& request, Respond respond) {
    if (const auto refusal = may_break ? std::nullopt : refusal_without_faults(request))
      return respond(response_of(*refusal));
    const bool is_control = is_control_route(find_route(request.method, request.target));
    (is_control ? control : serve)(request, std::move(respond));
  };
}

void serve_command(const HttpRequest& request, const Respond& respond, CommandEffect most,
                   const std::function<void(const Words&, CommandDone)>& run) {
  Arguments arguments = Arguments::of_body(request.body);
  const Words words = arguments.required_texts("words");
  if (const auto error = arguments.finish()) return respond(response_of(*error));
  const auto effect = effect_of(words);
  if (!effect || *effect > most) {
    return respond(response_of({Code::kAccessDenied, "This command cannot be run over HTTP here.",
                                "For the commands that can, see: failsim help --markdown http"}));
  }
  run(words, [respond](const Printed& printed) {
    respond({200, boost::json::serialize(boost::json::object{{"exit", printed.exit},
                                                             {"output", printed.output},
                                                             {"messages", printed.messages}})});
  });
}

}  // namespace failsim::node
