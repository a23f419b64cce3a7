#include "node/page/control_routes.h"

#include <algorithm>
#include <deque>
#include <map>
#include <memory>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "cluster/fault/kind.h"
#include "node/api/governing_route.h"
#include "node/api/routes.h"
#include "node/page/dashboard.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

constexpr int kMostWaits = 64;
constexpr std::size_t kRememberedResponses = 256;

json::value injected_fault_row(const json::value& printed) {
  const std::string order(printed.at("order").as_string());
  const fault::Kind& kind = *fault::find_kind(order.substr(0, order.find(' ')));
  return {{"id", printed.at("id")},
          {"node", printed.at("hits").at(0).at("node")},
          {"order", order},
          {"kind", kind.name},
          {"by", printed.at("by")},
          {"undo", kind.undo},
          {"remaining_ms", printed.at("is_over").as_bool() ? 0 : printed.at("lease_ms")}};
}

json::value first_row(const json::value& printed) {
  return printed.at(0);
}

struct ControlCommand {
  enum class Does : std::uint8_t { kAct, kWait, kExplain };

  // The name in the path, or the required field of the body, follows these words.
  Words words;
  Does does = Does::kAct;
  json::value (*reshape)(const json::value& printed) = nullptr;
};

const ControlCommand* find_control_command(const HttpRoute* route) {
  using enum ControlCommand::Does;
  static const std::map<std::string_view, ControlCommand> kByOperation = {
      {"injectFault", {{"fault", "inject"}, kAct, injected_fault_row}},
      {"listFaults", {{"fault", "list"}}},
      {"healFault", {{"fault", "heal"}, kAct, first_row}},
      {"healFaults", {{"fault", "heal", "--all"}}},
      {"killNode", {{"node", "kill"}}},
      {"stopNode", {{"node", "stop"}}},
      {"restartNode", {{"node", "restart"}}},
      {"cancelShutdown", {{"node", "cancel-shutdown"}}},
      {"startNode", {{"node", "start"}}},
      {"waitFor", {{"wait"}, kWait}},
      {"getIncidents", {{"explain", "incident"}, kExplain}},
      {"explainMigration", {{"explain", "migration"}, kExplain}},
      {"reset", {{"reset"}}},
      {"saveSnapshot", {{"snapshot", "save"}}},
      {"listSnapshots", {{"snapshot", "list"}}},
      {"restoreSnapshot", {{"reset", "--to"}}},
      {"deleteSnapshot", {{"snapshot", "delete"}}},
      {"runTime", {{"time", "run"}, kWait}},
      {"pauseTime", {{"time", "pause"}}},
      {"resumeTime", {{"time", "resume"}}}};
  const auto found = route == nullptr ? kByOperation.end() : kByOperation.find(route->operation);
  return found == kByOperation.end() ? nullptr : &found->second;
}

// A client's text must not become an option, or be cut short.
void add_value(const std::string& value, Arguments& arguments, Words& words) {
  if (value.starts_with('-') || value.find('\0') != std::string::npos) {
    arguments.refuse("\"" + shortened(value) +
                     "\" begins with a hyphen or contains a null character.");
  }
  words.push_back(value);
}

void add_field(const HttpField& field, Arguments& arguments, Words& words) {
  if (!arguments.has(field.name)) {
    if (field.is_required) arguments.required_text(field.name);
    if (field.name == "by") words.insert(words.end(), {"--by", "api"});
    return;
  }
  if (field.name == "id") {
    return arguments.refuse(
        "Only the process of a node accepts 'id'. The response has the fault's ID.");
  }
  const bool is_duration = field.name.ends_with("_ms");
  std::string option = "--" + std::string(field.name.substr(0, field.name.rfind("_ms")));
  std::ranges::replace(option, '_', '-');
  if (field.type == "boolean") {
    if (arguments.flag(field.name, false)) words.push_back(option);
    return;
  }
  if (!field.is_required) words.push_back(option);
  if (field.type == "string") return add_value(arguments.text(field.name), arguments, words);
  words.push_back(std::to_string(arguments.number(field.name, 0, kNoLimit)) +
                  (is_duration ? "ms" : ""));
}

Result<Words> words_for(const ControlCommand& command, const HttpRoute& route, const Target& target,
                        const std::string& body) {
  Words words = command.words;
  Arguments arguments = Arguments::of_body(body);
  if (route.path.find('{') != std::string_view::npos)
    add_value(target.path.size() > 2 ? target.path[2] : "", arguments, words);
  for (const HttpField& field : fields_of(route.body)) add_field(field, arguments, words);
  if (auto error = arguments.finish()) return *error;
  Arguments query = Arguments::of_query(target.query);
  if (command.does == ControlCommand::Does::kExplain) {
    for (const HttpField& field : fields_of(route.query)) add_field(field, query, words);
  }
  if (auto error = query.finish()) return *error;
  words.insert(words.end(), {"--output", "json"});
  return words;
}

HttpResponse response_to(const ControlCommand& command, const Printed& printed) {
  const std::size_t error_at =
      std::min(printed.messages.rfind(R"({"error":)"), printed.messages.size());
  boost::system::error_code malformed;
  const json::value body = json::parse(
      printed.exit == 0 ? printed.output : printed.messages.substr(error_at), malformed);
  if (malformed) {
    const bool is_busy = printed.exit == exit_code(Code::kClusterBusy);
    return response_of(
        {is_busy ? Code::kClusterBusy : Code::kOperationAborted, printed.messages, ""});
  }
  if (printed.exit != 0) {
    const auto code = static_cast<Code>(body.at("error").at("code").to_number<std::uint32_t>());
    return {http_status(code), json::serialize(body)};
  }
  return {200, json::serialize(command.reshape == nullptr ? body : command.reshape(body))};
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

// Gives a request that is repeated under its Request-Id the response of the first attempt.
class FirstResponses {
 public:
  // Returns the function with which to respond, or nothing if the request is a repetition.
  Respond begin(const HttpRequest& request, std::uint64_t run, Respond respond) {
    if (request.request_id.empty() || request.method == "GET") return respond;
    const std::string key = std::to_string(run) + " " + request.request_id + " " + request.target;
    for (const std::shared_ptr<Entry>& known : entries_) {
      if (known->key != key) continue;
      known->response ? respond(*known->response) : known->waiting.push_back(std::move(respond));
      return nullptr;
    }
    if (entries_.size() == kRememberedResponses) entries_.pop_front();
    entries_.push_back(std::make_shared<Entry>(Entry{key, {std::move(respond)}, std::nullopt}));
    return [entry = entries_.back()](const HttpResponse& response) {
      entry->response = response;
      if (response.status == http_status(Code::kClusterBusy))
        entry->key.clear();  // It may be tried again.
      for (const Respond& one : std::exchange(entry->waiting, {})) one(response);
    };
  }

 private:
  struct Entry {
    std::string key;
    std::vector<Respond> waiting;
    std::optional<HttpResponse> response;
  };

  std::deque<std::shared_ptr<Entry>> entries_;
};

class ControlRoutes {
 public:
  ControlRoutes(HttpHandler serve, const ControlConfig& config)
      : serve_(std::move(serve)),
        may_break_(config.may_break),
        explains_(config.explains),
        run_number_(config.run_number),
        actions_(config.commands),
        waits_(for_waits(config.commands)) {}

  void handle(const HttpRequest& request, Respond respond) {
    if (const auto refusal = may_break_ ? std::nullopt : refusal_without_faults(request))
      return respond(response_of(*refusal));
    const HttpRoute* const route = find_route(request.method, request.target);
    const ControlCommand* const command = find_control_command(route);
    const auto target = command == nullptr ? std::nullopt : parse_target(request.target);
    if (command == nullptr || !target ||
        (command->does == ControlCommand::Does::kExplain && !explains_))
      return serve_(request, std::move(respond));
    const Result<Words> words = words_for(*command, *route, *target, request.body);
    if (!words) return respond(response_of(words.error()));
    const Respond first =
        responses_.begin(request, run_number_ ? run_number_() : 0, std::move(respond));
    if (!first) return;
    const auto done = [command, first](const Printed& printed) {
      first(response_to(*command, printed));
    };
    if (command->does == ControlCommand::Does::kWait)
      return waits_.run(words.value(), done, request.asker);
    // An action is never left half done, however long it takes and whoever waits for it.
    actions_.run(words.value(), done, std::make_shared<Asker>());
  }

 private:
  static Commands::Config for_waits(Commands::Config config) {
    config.most_at_once = kMostWaits;
    return config;
  }

  const HttpHandler serve_;
  const bool may_break_;
  const bool explains_;
  const std::function<std::uint64_t()> run_number_;
  Commands actions_;
  Commands waits_;  // They have a limit of their own, so that they cannot block what they wait for.
  FirstResponses responses_;
};

}  // namespace

HttpHandler with_control_routes(HttpHandler serve, const ControlConfig& config) {
  return std::bind_front(&ControlRoutes::handle,
                         std::make_shared<ControlRoutes>(std::move(serve), config));
}

void serve_command(const HttpRequest& request, const Respond& respond, CommandEffect most,
                   const std::function<void(const Words&, Commands::Done)>& run) {
  Arguments arguments = Arguments::of_body(request.body);
  const Words words = arguments.required_texts("words");
  if (const auto error = arguments.finish()) return respond(response_of(*error));
  const auto effect = effect_of(words);
  if (!effect || *effect > most) {
    return respond(response_of({Code::kAccessDenied, "This command cannot be run over HTTP here.",
                                "For the commands that can, see: failsim help --markdown http"}));
  }
  run(words, [respond](const Printed& printed) {
    respond({200, json::serialize(json::object{{"exit", printed.exit},
                                               {"output", printed.output},
                                               {"messages", printed.messages}})});
  });
}

}  // namespace failsim::node
