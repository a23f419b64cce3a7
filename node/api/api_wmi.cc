// Serves WMI: queries, changes of instances, and method calls. The gateway and the PowerShell
// modules are both clients of these routes.
#include <algorithm>
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/api/api.h"
#include "node/api/fault_requests.h"
#include "node/api/wmi_json.h"
#include "node/loop/pending_requests.h"
#include "node/model/classes.h"
#include "node/model/put.h"
#include "node/model/records/changes.h"

namespace failsim::node {

namespace json = boost::json;

// The instance that a request names, and the values that it sends.
struct Api::WmiRequest {
  model::ObjectPath path;
  std::string computer;
  model::Input input;
  const model::Method* method = nullptr;
  Duration waited = 0;
  ViewPtr computers;
};

namespace {

// A call that has not finished is answered after a wait in this range, so that the client can ask
// another node if this one fails. The wait grows with the time that has passed.
constexpr Duration kShortestWait = 100 * kMillisecond;
constexpr Duration kLongestWait = kSecond;

Result<NodeId> computer_of(const ClusterState& state, std::string_view space,
                           const std::string& name) {
  if (name.empty() || model::is_cluster_wide(space)) return kNoNode;
  const model::Snapshot snapshot{state};
  const Result<model::Object> found = find_object(model::kNode, snapshot, name);
  if (!found) return found.error();
  return found.value().node->id();
}

// Sets the computer of the snapshot, and finds the instance in it.
Result<model::Object> find_instance(model::Snapshot& snapshot, const model::ObjectPath& path,
                                    const std::string& computer) {
  const Result<NodeId> node = computer_of(snapshot.state, path.space, computer);
  if (!node) return node.error();
  snapshot.computer = node.value();
  return resolve_path(snapshot, "", path);
}

HttpResponse output_response(const model::Fields& output, const std::vector<std::string>& ignored,
                             json::value pending = nullptr) {
  json::object types;
  json::object answer = {{"output", wmi_values(output, types)}};
  answer["types"] = std::move(types);
  answer["ignored"] = json::array(ignored.begin(), ignored.end());
  answer["pending"] = std::move(pending);
  return {200, json::serialize(answer)};
}

HttpResponse method_response(const HttpRequest& sent, const model::Method& method,
                             const model::Input& input, Result<model::Fields> output) {
  if (!output && sent.outcome != nullptr) sent.outcome->refusal = output.error();
  if (!output) output = failure_of(method, output.error());
  if (!output) return response_of(output.error());
  return output_response(output.value(), ignored_arguments(method, input));
}

}  // namespace

// Completes the request with the computer that answers, and with what is known about it.
void Api::after_wmi_read(const CallPtr& call, const std::shared_ptr<WmiRequest>& request,
                         const std::function<void()>& serve) {
  const model::ObjectPath& path = request->path;
  if (!model::is_computer_class(path.space, path.class_name)) {
    const pb::Node* const asked = node_.state().find_node(request->computer);
    if (asked != nullptr && folded(path.space).ends_with("mscluster")) {
      const ComputerStatus status = node_.computers()[asked->id()];
      if (status.is_on() && !status.service) return refuse(call, service_stopped(asked->name()));
    }
    request->computers = computer_view();
    return after_read(call, serve);
  }
  // Scripts look at the services of a node that they have stopped, and expect them to be Stopped.
  const bool may_be_off = model::is_same_name(path.class_name, model::kService.wmi.name);
  after_computer_read(call, request->computer, may_be_off,
                      [request, serve](const pb::Node& node, const ViewPtr& view) {
                        request->computer = node.name();
                        request->computers = view;
                        serve();
                      });
}

void Api::query_wmi(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const auto request = std::make_shared<WmiRequest>();
  const std::string space = arguments.text("namespace");
  request->computer = arguments.text("computer");
  const std::string text = arguments.required_text("query");
  if (!accepts(call, arguments)) return;
  Result<model::Query> query = model::parse_query(text);
  if (!query) return refuse(call, query.error());
  request->path = query.value().source;
  if (request->path.space.empty()) request->path.space = space;
  if (query.value().form == model::Query::Form::kSelect)
    request->path.class_name = query.value().class_name;
  const auto run = [space, request, query = query.take(), subnet = node_.subnet(),
                    now = node_.wall_time()](const ClusterState& state,
                                             const LiveByVm& live) -> HttpResponse {
    const Result<NodeId> node = computer_of(state, space, request->computer);
    if (!node) return response_of(node.error());
    const auto result =
        run_query({state, &live, subnet, node.value(), now, request->computers}, space, query);
    if (!result) return response_of(result.error());
    return checked_response(request->computers, wmi_result(result.value()));
  };
  const auto serve = [this, call, run](LiveByVm live) {
    answer_aside(call, [run, live = std::move(live)](const ClusterState& state) {
      return run(state, live);
    });
  };
  after_wmi_read(call, request, [this, request, serve] {
    if (!request->computers->has_quorum) return serve({});
    node_.live_all(live_vms(model::LiveData::kMigratingVms, node_.state()), serve);
  });
}

// Returns null, and answers the call, if the request is malformed. `values` names the argument
// that holds the input.
std::shared_ptr<Api::WmiRequest> Api::wmi_request(const CallPtr& call, Arguments& arguments,
                                                  std::string_view values) {
  auto request = std::make_shared<WmiRequest>();
  request->path = {arguments.text("namespace"), call->names[0], {}};
  const model::Input keys = wmi_input(arguments.object("keys"));
  for (const std::string& key : keys.names()) request->path.keys.emplace_back(key, keys.text(key));
  request->computer = arguments.text("computer");
  request->input = wmi_input(arguments.object(values));
  if (call->names.size() > 1) {
    request->method = model::find_method(call->names[0], call->names[1]);
    if (request->method == nullptr) {
      arguments.refuse(Error{Code::kNotFound,
                             "failsim does not simulate the method " +
                                 shortened(call->names[0] + "." + call->names[1]) + ".",
                             "GET /v1/model lists the methods."});
    }
  }
  return accepts(call, arguments) ? request : nullptr;
}

void Api::put_wmi(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::shared_ptr<const WmiRequest> request = wmi_request(call, arguments, "properties");
  if (request == nullptr) return;
  after_read(call, [this, call, request] {
    model::Snapshot snapshot{.state = node_.state(), .computers = computer_view()};
    const Result<model::Object> object = find_instance(snapshot, request->path, request->computer);
    if (!object) return refuse(call, object.error());
    Result<model::Put> put = plan_put(object.value(), request->input);
    if (snapshot.computers->error) return refuse(call, *snapshot.computers->error);
    if (!put) return refuse(call, put.error());
    const bool has_fault = std::ranges::any_of(put.value().requests, injects_fault);
    if (has_fault && !accepts_faults(call)) return;
    write_next_property(call, std::make_shared<const model::Put>(put.take()), 0);
  });
}

// A repeated Put plans only the properties that are still unchanged, so the name of the property
// identifies each write, and not its position.
void Api::write_next_property(const CallPtr& call, const std::shared_ptr<const model::Put>& put,
                              std::size_t next) {
  if (next == put->requests.size()) return call->respond(output_response({}, put->ignored));
  const pb::Request::SetProperty& set = put->requests[next].set_property();
  auto part = std::make_shared<Call>(*call);
  part->part = "/" + set.kind() + "." + set.name();
  ask(part, put->requests[next],
      [this, call, put, next](const pb::Reply&) { write_next_property(call, put, next + 1); });
}

void Api::call_wmi_method(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::shared_ptr<WmiRequest> request = wmi_request(call, arguments, "arguments");
  if (request != nullptr)
    after_wmi_read(call, request, [this, call, request] { begin_method(call, request); });
}

void Api::wait_for_wmi_method(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  pb::Reply reply;
  reply.set_task(arguments.number("task", 0, kNoLimit));
  const auto waited_ms = static_cast<Duration>(arguments.number("waited_ms", 0, kMost32));
  const std::shared_ptr<WmiRequest> request = wmi_request(call, arguments, "arguments");
  if (request == nullptr) return;
  request->waited = waited_ms * kMillisecond;
  after_read(call, [this, call, request, reply] {
    model::Snapshot snapshot{node_.state(), nullptr, node_.subnet()};
    const Result<model::Object> object = checked_target(call, snapshot, *request);
    if (object) await_outcome(call, request, object.value(), reply);
  });
}

// Returns the instance whose method is called. On an error, the call has been answered.
Result<model::Object> Api::checked_target(const CallPtr& call, model::Snapshot& snapshot,
                                          const WmiRequest& request) {
  const model::Method& method = *request.method;
  snapshot.computers = request.computers;
  Result<model::Object> object = find_instance(snapshot, request.path, request.computer);
  if (object && find_method(*object.value().type, method.name) != &method) {
    object =
        Error{Code::kNotFound,
              "This instance does not support the method " + std::string(method.name) + ".", ""};
  }
  if (!object) {
    refuse(call, object.error());
  } else if (auto error = check_arguments(method, {object.value(), request.input})) {
    call->respond(method_response(call->request, method, request.input, *error));
    return *error;
  }
  return object;
}

void Api::begin_method(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request) {
  const model::Method& method = *request->method;
  model::Snapshot snapshot{node_.state(), nullptr, node_.subnet()};
  const Result<model::Object> object = checked_target(call, snapshot, *request);
  if (!object) return;
  if (method.changes != nullptr) return change_by_method(call, request, object.value());
  Result<pb::Request> built =
      method.request == nullptr ? pb::Request() : method.request({object.value(), request->input});
  if (!built)
    return call->respond(method_response(call->request, method, request->input, built.error()));
  if (built.value().body_case() == pb::Request::BODY_NOT_SET) {
    return await_outcome(call, request, object.value(), {});
  }
  const model::Object identity{.type = object.value().type, .key = object.value().key};
  ask_any(call, built.take(), [this, call, request, identity](const pb::Reply& reply) {
    if (reply.code() != 0) return await_outcome(call, request, identity, reply);
    after_read(call, [=, this] { await_outcome(call, request, identity, reply); });
  });
}

void Api::change_by_method(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request,
                           const model::Object& object) {
  const auto fail = [call, request](const Error& error) {
    call->respond(method_response(call->request, *request->method, request->input, error));
  };
  const Result<std::vector<records::Change>> changes =
      request->method->changes({object, request->input});
  if (!changes) return fail(changes.error());
  const model::Object identity{.type = object.type, .key = object.key};
  write_records(
      call, object.node->id(),
      [changes](records::RecordSet& set) {
        return apply_batch(set, changes.value(), records::kOperatorRole);
      },
      [=, this](const Result<records::RecordSet>& set) {
        set ? await_outcome(call, request, identity, {}) : fail(set.error());
      });
}

// Only the class and the key of `identity` are used, because its rows may have been replaced.
void Api::await_outcome(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request,
                        const model::Object& identity, const pb::Reply& reply) {
  const Duration wait = std::clamp(request->waited, kShortestWait, kLongestWait);
  const auto attempt = [this, call, request, type = identity.type, key = identity.key, reply,
                        wait](bool is_last) -> std::optional<HttpResponse> {
    const model::Method& method = *request->method;
    model::Snapshot snapshot{node_.state(), nullptr, node_.subnet()};
    const Result<NodeId> node = computer_of(snapshot.state, request->path.space, request->computer);
    if (!node) return response_of(node.error());
    snapshot.computer = node.value();
    snapshot.computers = request->computers;
    const Result<model::Object> object = find_object(*type, snapshot, key);
    if (!object) return method_response(call->request, method, request->input, object.error());
    const Duration waited = request->waited + (is_last ? wait : 0);
    model::Outcome outcome = method.outcome({object.value(), request->input, waited}, reply);
    if (outcome) return method_response(call->request, method, request->input, std::move(*outcome));
    if (!is_last) return std::nullopt;
    return output_response({}, {}, {{"task", reply.task()}, {"waited_ms", waited / kMillisecond}});
  };
  waiters_.wait(wait, attempt, call->respond, call->request.asker);
}

}  // namespace failsim::node
