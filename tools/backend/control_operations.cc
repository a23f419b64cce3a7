#include "tools/backend/control_operations.h"

#include <algorithm>
#include <map>
#include <random>

#include "cluster/base/units.h"
#include "cluster/fault/describe.h"
#include "cluster/request/words.h"
#include "node/api/arguments.h"
#include "node/api/routes.h"
#include "node/base/past_time.h"
#include "node/incident/render.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/clock.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/reset.h"
#include "tools/backend/operations/snapshot.h"
#include "tools/backend/operations/supervised_cluster.h"

namespace failsim::cli {
namespace {

using Perform = std::function<json::value(Client&)>;

struct ControlRequest {
  const node::HttpRoute& route;
  std::string command;
  std::string name;  // This is the variable part of the path.
  node::Arguments body;
  node::Arguments query;
  ServeWait serve_wait;

  Duration milliseconds(std::string_view field) {
    return static_cast<Duration>(body.number(field, 0, kMaximumDuration / kMillisecond)) *
           kMillisecond;
  }
};

// ---- Faults -------------------------------------------------------------------------------------

json::value injected_fault_row(Client& client, const std::string& line, const std::string& by) {
  const Result<std::vector<std::string>> words = split_words(line);
  const ClusterNames names = words && needs_network_names(words.value())
                                 ? names_with_networks(client)
                                 : client.directory().names();
  const Result<fault::Order> parsed = fault::parse_order(line, names);
  if (!parsed) fail_usage(parsed.error().message, parsed.error().next);
  const fault::Order& order = parsed.value();
  const control::InjectedFault fault = faults_of(client, by, std::random_device()())->inject(order);
  const Duration remaining = fault::is_over_at_once(*order.kind) ? 0 : order.lease;
  return fault_row({fault.id, fault.parts.at(0).node, fault.order, by, remaining}, names);
}

Perform inject_route(ControlRequest& request) {
  const std::string line = request.body.required_text("order");
  if (request.body.has("id")) {
    request.body.refuse(
        "Only the process of a node accepts 'id'. The response has the fault's ID.");
  }
  return [line, by = request.body.text("by", "api")](Client& client) {
    return injected_fault_row(client, line, by);
  };
}

Perform list_faults_route(ControlRequest& /*request*/) {
  return [](Client& client) {
    return fault_rows(faults_of(client)->list(), client.directory().names());
  };
}

Perform heal_route(ControlRequest& request) {
  return [text = request.name](Client& client) {
    const Result<std::uint64_t> id = parse_count(text, 1, std::uint64_t{1} << 32);
    if (!id) fail_usage("ID: " + id.error().message, id.error().next);
    return fault_row(faults_of(client)->heal(id.value()).at(0), client.directory().names());
  };
}

Perform heal_all_route(ControlRequest& /*request*/) {
  return [](Client& client) {
    return fault_rows(faults_of(client)->heal(std::nullopt), client.directory().names());
  };
}

// ---- Nodes --------------------------------------------------------------------------------------

// Each field that routes.cc declares for the body is an option of the command.
Perform node_route(ControlRequest& request) {
  request::Typed command{request.command, {request.name}, {}};
  for (const node::HttpField& field : node::fields_of(request.route.body)) {
    std::string option = "--" + std::string(field.name.substr(0, field.name.rfind("_ms")));
    std::ranges::replace(option, '_', '-');
    if (field.type == "boolean") {
      if (request.body.flag(field.name, false)) command.options[option] = "true";
    } else if (request.body.has(field.name)) {
      command.options[option] =
          std::to_string(request.milliseconds(field.name) / kMillisecond) + "ms";
    }
  }
  return [command](Client& client) { return to_json(perform_node_command(client, command)); };
}

// ---- Waits and explanations ---------------------------------------------------------------------

Perform wait_route(ControlRequest& request) {
  WaitRequest wait{request.body.required_text("condition"), std::nullopt, std::nullopt};
  if (request.body.has("timeout_ms")) wait.timeout = request.milliseconds("timeout_ms");
  if (request.body.has("since")) wait.since = request.body.number("since", 0, node::kNoLimit);
  if (request.serve_wait == nullptr) {
    request.body.refuse(Error{Code::kInvalidState, "This cluster does not serve waits over HTTP.",
                              "Use: failsim wait"});
  }
  return [wait, serve = request.serve_wait](Client& client) { return serve(client, wait); };
}

Perform run_time_route(ControlRequest& request) {
  if (!request.body.has("duration_ms")) request.body.required_text("duration_ms");
  const std::chrono::nanoseconds duration(request.milliseconds("duration_ms"));
  return [duration](Client& client) { return let_time_pass(client, duration); };
}

Perform pause_route(ControlRequest& request) {
  return [pauses = request.command == "time pause"](Client& client) {
    return pause_clock(client, pauses);
  };
}

Perform incidents_route(ControlRequest& request) {
  return [since = request.query.text("since", "1970-01-01")](Client& client) {
    const incident::Evidence evidence = cluster_evidence(client.directory());
    const Result<std::int64_t> time = node::parse_past_time(since, present_of(evidence));
    if (!time) fail_usage(time.error().message, time.error().next);
    return incident::to_json(incident::account_of(evidence, time.value()));
  };
}

Perform migration_account_route(ControlRequest& request) {
  return [vm = request.name](Client& client) {
    const incident::Evidence evidence = cluster_evidence(client.directory());
    return incident::to_json(must(incident::migration_account_of(evidence, vm)));
  };
}

// ---- Resets and snapshots -----------------------------------------------------------------------

Perform reset_route(ControlRequest& /*request*/) {
  return [](Client& client) { return to_json(reset_cluster(client)); };
}

Perform list_snapshots_route(ControlRequest& /*request*/) {
  return [](Client& client) { return list_snapshots(client.directory()); };
}

Perform snapshot_route(ControlRequest& request) {
  const std::string name =
      request.command == "snapshot save" ? request.body.required_text("name") : request.name;
  return [name, command = request.command](Client& client) {
    check_name("snapshot", name);
    if (command == "snapshot save") return save_snapshot(client, name);
    return command == "reset" ? reset_to_snapshot(client, name)
                              : delete_snapshot(client.directory(), name);
  };
}

}  // namespace

Result<ControlOperation> control_operation(const node::HttpRequest& request, ServeWait serve_wait) {
  using Translation = std::pair<const char*, Perform (*)(ControlRequest&)>;
  static const std::map<std::string_view, Translation> kByOperation = {
      {"injectFault", {"fault inject", inject_route}},
      {"listFaults", {"fault list", list_faults_route}},
      {"healFault", {"fault heal", heal_route}},
      {"healFaults", {"fault heal", heal_all_route}},
      {"killNode", {"node kill", node_route}},
      {"stopNode", {"node stop", node_route}},
      {"restartNode", {"node restart", node_route}},
      {"cancelShutdown", {"node cancel-shutdown", node_route}},
      {"startNode", {"node start", node_route}},
      {"waitFor", {"wait", wait_route}},
      {"runTime", {"time run", run_time_route}},
      {"pauseTime", {"time pause", pause_route}},
      {"resumeTime", {"time resume", pause_route}},
      {"getIncidents", {"explain incident", incidents_route}},
      {"explainMigration", {"explain migration", migration_account_route}},
      {"reset", {"reset", reset_route}},
      {"listSnapshots", {"snapshot list", list_snapshots_route}},
      {"saveSnapshot", {"snapshot save", snapshot_route}},
      {"restoreSnapshot", {"reset", snapshot_route}},
      {"deleteSnapshot", {"snapshot delete", snapshot_route}}};
  const node::HttpRoute& route = *node::find_route(request.method, request.target);
  const std::optional<node::Target> target = node::parse_target(request.target);
  if (!target)
    return Error{Code::kInvalidParameter, "The path or query of the request is malformed.", ""};
  const auto& [command, translate] = kByOperation.at(route.operation);
  const bool has_name = route.path.find('{') != std::string_view::npos;
  ControlRequest read{route,
                      command,
                      has_name ? target->path.at(2) : "",
                      node::Arguments::of_body(request.body),
                      node::Arguments::of_query(target->query),
                      serve_wait};
  if (read.name.starts_with('-') || read.name.find('\0') != std::string::npos) {
    read.body.refuse("\"" + shortened(read.name) +
                     "\" begins with a hyphen or contains a null character.");
  }
  ControlOperation operation{command, translate(read)};
  if (auto error = read.body.finish()) return *error;
  if (auto error = read.query.finish()) return *error;
  return operation;
}

}  // namespace failsim::cli
