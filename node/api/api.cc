#include "node/api/api.h"

#include <utility>

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include "node/api/fault_requests.h"
#include "node/api/openapi.h"
#include "node/api/routes.h"
#include "node/http/error_json.h"
#include "node/loop/pending_requests.h"
#include "node/model/records/property_views.h"

namespace failsim::node {

namespace {

constexpr std::string_view kDeclaredAs = "as ";  // of a route's body: "as vm create"

// Returns the class whose objects the route reads, or null.
const model::Class* class_served_by(const HttpRoute& route) {
  if (route.method != "GET") return nullptr;
  const std::string_view path =
      route.path.ends_with('}') ? route.path.substr(0, route.path.rfind('/')) : route.path;
  for (const model::Class* type : model::classes()) {
    if (type->path == path) return type;
  }
  return nullptr;
}

HttpResponse refusal(unsigned status, std::string message) {
  return {status, error_body({Code::kInvalidParameter, std::move(message),
                              "GET /v1/openapi.json lists the requests."})};
}

// Who asks, as the cluster remembers it. What was refused for now is done when it is asked for
// again: that is another attempt, with an answer of its own.
std::string client_of(const ClusterState& state, const RequestId& id) {
  std::string client = id.client;
  for (int attempt = 2;; ++attempt) {
    const pb::Reply* known = state.reply(client, id.sequence);
    const bool was_busy =
        known != nullptr && static_cast<Code>(known->code()) == Code::kClusterBusy;
    if (!was_busy) return client;
    client = id.client + "+" + std::to_string(attempt);
  }
}

// These routes need no quorum, but only a node that takes part in the cluster can serve them.
bool reports_own_view(const HttpRoute& route, const std::vector<std::string>& names) {
  return route.path.starts_with("/v1/incidents") || route.operation == "explainMigration" ||
         route.operation == "getStatus" || route.operation == "getQuorum" ||
         route.operation == "getState" || route.operation == "reportEvidence" ||
         route.operation == "listProblems" || route.path.starts_with("/v1/nodes") ||
         (route.path.starts_with("/v1/objects/") &&
          (names.front() == "node" || names.front() == "problem"));
}

// getObject reports an unknown class first, and listFaults may have `local` (page/own_faults.h).
bool takes_no_query(const HttpRoute& route) {
  return route.method == "GET" && route.query.empty() && route.operation != "getObject" &&
         route.operation != "listFaults";
}

Error not_now(Code code, const std::string& self) {
  if (code == Code::kNoQuorum) {
    return {code,
            self +
                " is not in contact with a majority of the cluster's nodes, so its data may be out "
                "of date.",
            "Start more nodes; 'failsim status' works without a quorum."};
  }
  if (code == Code::kNotReady) {
    return {code, "The cluster is electing a leader.", "Try again in a moment."};
  }
  return {code, self + " could not confirm that its data is up to date.",
          "Try again, or ask another node."};
}

}  // namespace

HttpResponse response_of(const Error& error) {
  return {http_status(error.code), error_body(error)};
}

// Returns the handler of a route of routes.cc. There is none for a route that only reads objects of
// the model, or only sends the request that its body declares.
Api::Handler Api::handler_of(std::string_view operation) {
  static const std::map<std::string_view, Handler> kHandlers = {
      {"getStatus", &Api::get_status},
      {"getHealth", &Api::get_health},
      {"listComputers", &Api::get_computers},
      {"announceShutdown", &Api::announce_shutdown},
      {"getQuorum", &Api::get_quorum},
      {"getEventLog", &Api::get_event_log},
      {"getClusterLog", &Api::get_cluster_log},
      {"getState", &Api::get_state},
      {"getIncidents", &Api::get_incidents},
      {"explainMigration", &Api::explain_migration},
      {"getIncidentEvidence", &Api::get_incident_evidence},
      {"listVms", &Api::get_vms},
      {"forecastMigration", &Api::forecast_migration},
      {"checkMigration", &Api::check_migration},
      {"controlVm", &Api::control_vm},
      {"vmMethod", &Api::vm_method},
      {"getMetrics", &Api::get_metrics},
      {"getJobError", &Api::get_job_error},
      {"requestStateChange", &Api::request_state_change},
      {"listProperties", &Api::get_properties},
      {"getProperty", &Api::get_property},
      {"setProperty", &Api::put_property},
      {"getTask", &Api::get_task},
      {"cancelTask", &Api::cancel_task},
      {"listRepairs", &Api::get_repairs},
      {"listEvents", &Api::get_events},
      {"getPlacement", &Api::get_placement},
      {"getTime", &Api::get_time},
      {"advanceTime", &Api::advance_time},
      {"resetDatabase", &Api::reset_database},
      {"markSnapshot", &Api::mark_snapshot},
      {"stopUnclusteredVms", &Api::stop_unclustered_vms},
      {"reportEvidence", &Api::report_evidence},
      {"injectFault", &Api::inject_fault},
      {"listFaults", &Api::get_faults},
      {"healFaults", &Api::heal_faults},
      {"healFault", &Api::heal_fault},
      {"noteFault", &Api::note_fault},
      {"listRecords", &Api::get_records},
      {"changeRecords", &Api::change_records},
      {"getModel", &Api::get_model},
      {"listObjects", &Api::get_objects},
      {"getObject", &Api::get_objects},
      {"queryWmi", &Api::query_wmi},
      {"putWmiInstance", &Api::put_wmi},
      {"callWmiMethod", &Api::call_wmi_method},
      {"waitForWmiMethod", &Api::wait_for_wmi_method},
      {"getOpenApi", &Api::get_openapi},
  };
  const auto found = kHandlers.find(operation);
  return found == kHandlers.end() ? nullptr : found->second;
}

Api::Api(NodeService& node)
    : node_(node),
      waiters_(std::bind_front(&NodeService::call_after, &node)),
      event_followers_(std::bind_front(&NodeService::call_after_real_time, &node)) {}

void Api::handle(const HttpRequest& request, Respond respond) {
  auto target = parse_target(request.target);
  if (!target) return respond(refusal(400, "The path or query of the request is malformed."));
  std::string allowed;
  for (const HttpRoute& route : http_routes()) {
    auto names = route.match(target->path);
    if (!names) continue;
    const bool is_new = allowed.find(route.method) == std::string::npos;
    if (is_new) allowed += (allowed.empty() ? "" : ", ") + std::string(route.method);
    if (request.method != route.method) continue;
    const auto call = std::make_shared<const Call>(
        Call{request, std::move(*names), std::move(target->query), std::move(respond)});
    if (!node_.is_service_running() && reports_own_view(route, call->names)) {
      return refuse(call, service_stopped(node_.state().names().node(node_.self())));
    }
    const Handler handler = handler_of(route.operation);
    if (handler != nullptr) {
      Arguments none = takes_no_query(route) ? Arguments::of_query(call->query) : Arguments();
      if (accepts(call, none)) (this->*handler)(call);
      return;
    }
    if (const model::Class* type = class_served_by(route)) {
      return call->names.empty() ? list_at_own_path(call, *type) : get_object(call, *type);
    }
    const auto other = delegates_.find(route.operation);
    if (other != delegates_.end()) return other->second(request, call->respond);
    if (!route.body.starts_with(kDeclaredAs)) {
      return refuse(call, {Code::kNotFound, "This cluster does not support this request.",
                           "GET /v1/openapi.json describes each request."});
    }
    return ask_declared(call, route.body.substr(kDeclaredAs.size()));
  }
  if (!allowed.empty()) {
    HttpResponse other = refusal(405, "This path does not support this HTTP method.");
    if (allowed.find("GET") != std::string::npos) allowed += ", HEAD";
    other.allow = allowed;
    return respond(std::move(other));
  }
  respond({404, error_body({Code::kNotFound, "There is nothing at that path.",
                            "GET /v1/openapi.json lists the paths."})});
}

void Api::get_openapi(const CallPtr& call) {
  answer(call, openapi_document());
}

void Api::answer(const CallPtr& call, const boost::json::value& body) {
  call->respond({200, boost::json::serialize(body)});
}

void Api::refuse(const CallPtr& call, const Error& error) {
  call->respond(response_of(error));
}

// False when something is wrong with the arguments: the call is answered then.
bool Api::accepts(const CallPtr& call, Arguments& arguments) {
  const auto error = arguments.finish();
  if (error) refuse(call, *error);
  return !error;
}

void Api::after_read(const CallPtr& call, std::function<void()> serve) {
  if (!node_.is_service_running()) {
    return refuse(call, service_stopped(node_.state().names().node(node_.self())));
  }
  node_.read([this, call, serve = std::move(serve)](Code code) {
    code == Code::kOk ? serve() : refuse_read(call, code);
  });
}

void Api::refuse_read(const CallPtr& call, Code code) const {
  refuse(call, not_now(code, node_.state().names().node(node_.self())));
}

void Api::ask(const CallPtr& call, pb::Request request,
              std::function<void(const pb::Reply&)> accepted) {
  ask_any(call, std::move(request), [call, accepted = std::move(accepted)](const pb::Reply& reply) {
    if (reply.code() == 0) return accepted(reply);
    refuse(call, {static_cast<Code>(reply.code()), reply.message(), reply.next()});
  });
}

// As ask, but refusals are the caller's affair, too.
void Api::ask_any(const CallPtr& call, pb::Request request,
                  std::function<void(const pb::Reply&)> replied) {
  const auto id = parse_request_id(call->request.request_id);
  if (!id) return refuse(call, malformed_request_id());
  if (injects_fault(request) && !accepts_faults(call)) return;
  request.set_client(client_of(node_.state(), {id->client + call->part, id->sequence}));
  request.set_sequence(id->sequence);
  if (call->request.outcome != nullptr) {
    replied = [outcome = call->request.outcome, next = std::move(replied)](const pb::Reply& reply) {
      *outcome = {reply.task(), std::nullopt};
      if (reply.code() != 0 || reply.return_value() != 0) {
        outcome->refusal = {
            reply.code() == 0 ? Code::kInvalidState : static_cast<Code>(reply.code()),
            reply.message(), reply.next()};
      }
      next(reply);
    };
  }
  const pb::Request::SetProperty& set = request.set_property();
  if (set.kind() == name(ObjectKind::kNode) && records::view_named(set.name()) != nullptr)
    return after_read(call, [=, this] { set_viewed_property(call, request, replied); });
  node_.ask(std::move(request), std::move(replied));
}

void Api::ask_for_task(const CallPtr& call, pb::Request request) {
  ask(call, std::move(request), [call](const pb::Reply& reply) {
    answer(call, {{"task", reply.task()}});
  });
}

void Api::coalesce(const CallPtr& call, std::function<void(const CallPtr& common)> serve) {
  const auto make = [call, serve = std::move(serve)](Respond respond) {
    serve(std::make_shared<const Call>(Call{call->request, {}, {}, std::move(respond)}));
  };
  common_answers_.ask(call->request.target, make, call->respond);
}

// Asks the owners of these VMs what they do this moment, all at once: an owner that does not answer
// costs its limit once. `serve` answers once for all who wait for the same.
void Api::with_live(const CallPtr& call, model::LiveData data,
                    std::function<void(const CallPtr& common, LiveByVm)> serve) {
  coalesce(call, [this, data, serve = std::move(serve)](const CallPtr& common) {
    after_read(common, [this, common, data, serve] {
      node_.live_all(model::live_vms(data, node_.state()),
                     [common, serve](LiveByVm live) { serve(common, std::move(live)); });
    });
  });
}

void Api::answer_aside(const CallPtr& call, std::function<HttpResponse(const ClusterState&)> make) {
  node_.work_aside([call, state = node_.snapshot(), make = std::move(make)] {
    return [call, answer = make(*state)] { call->respond(answer); };
  });
}

}  // namespace failsim::node
