#include "tools/analysis/sweep/faults/request.h"

#include <algorithm>
#include <map>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/state/control_code.h"
#include "node/api/arguments.h"
#include "node/api/request_origin.h"
#include "node/api/routes.h"
#include "node/model/records/record_class.h"
#include "node/model/wmi.h"
#include "tools/backend/client/http.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kTitleColumns = 80;
constexpr std::size_t kLineColumns = 300;

void collect_words(const json::value& value, std::set<std::string>& words) {
  if (value.is_string()) words.insert(failsim::folded(plain(value)));
  if (const json::array* const items = value.if_array()) {
    for (const json::value& item : *items) collect_words(item, words);
  }
  if (const json::object* const fields = value.if_object()) {
    for (const auto& field : *fields) collect_words(field.value(), words);
  }
}

// Returns the parts of the path that stand for a {name} of the route, except tasks and jobs.
std::vector<std::string> names_in_path(std::string_view pattern,
                                       const std::vector<std::string>& path) {
  std::vector<std::string> names;
  for (const std::string& part : path) {
    pattern.remove_prefix(std::min<std::size_t>(1, pattern.size()));
    const std::string_view expected = pattern.substr(0, pattern.find('/'));
    pattern.remove_prefix(expected.size());
    if (expected.starts_with('{') && expected != "{task}" && expected != "{job}")
      names.push_back(part);
  }
  return names;
}

// Returns the class of the first change in a batch of records, or null.
const records::RecordClass* changed_record_class(const json::object& body) {
  const json::array& changes = array_in(body, "changes"_opt);
  if (changes.empty() || !changes[0].is_object()) return nullptr;
  return records::find_record_class(text_in(changes[0].get_object(), "class"_opt));
}

std::vector<std::string> objects_of(const node::HttpRoute& route, const node::Target& target,
                                    const json::object& body) {
  std::vector<std::string> objects = names_in_path(route.path, target.path);
  for (const char* key : {"object", "name"}) {
    if (target.query.contains(key)) objects.push_back(target.query.at(key));
  }
  for (const char* key : {"name", "object", "path"}) {
    if (objects.empty() && !text_in(body, optional_key(key)).empty())
      objects.push_back(text_in(body, optional_key(key)));
  }
  if (const std::string key = text_in(object_in(body, "keys"_opt), "Name"_opt); !key.empty())
    objects.push_back(key);
  for (const json::value& word : array_in(body, "words"_opt)) objects.push_back(plain(word));
  // The key of a record may be random, so only its class names the request.
  if (const records::RecordClass* type = changed_record_class(body))
    objects.emplace_back(type->name);
  return objects;
}

// Any other command sends requests of its own, which are intercepted in their turn.
bool starts_or_stops_node(const std::vector<std::string>& words) {
  return words.size() > 2 && words[0] == "node" &&
         (words[1] == "start" || words[1] == "stop" || words[1] == "kill");
}

// Returns the word of the HTTP API for what the request does, where its verb leaves that open.
std::string action_word(const Request& request, const node::Target& target,
                        const json::object& body) {
  static const std::map<std::string, std::string> kRequestedStates = {
      {"2", "start"}, {"32777", "start"}, {"3", "turn-off"}, {"4", "shutdown"},
      {"6", "save"},  {"32769", "save"},  {"32773", "save"}};
  const json::object& arguments = object_in(body, "arguments"_opt);
  const auto state = kRequestedStates.find(plain_in(arguments, "RequestedState"_opt));
  if (request.operation == "vmMethod" && state != kRequestedStates.end()) return state->second;
  if (request.operation == "pauseNode") {
    const std::string type = plain_in(arguments, "DrainType"_opt);
    return flag_in(body, "drain"_opt) || type == "1" || type == "2" ? "drain" : "";
  }
  if (request.operation == "controlVm") {
    const auto code = control_code_of(plain_in(body, "code"_opt));
    return code == ControlCode::kCancelMigration ? "cancel" : "";
  }
  return request.operation.starts_with("offline") ? "offline"
         : request.operation == "shutDownGuest"   ? target.path.back()
                                                  : "";
}

std::string title_of(const node::HttpRoute& route, const std::vector<std::string>& objects,
                     const json::object& body) {
  std::string title;
  const auto add = [&title](std::string_view word) {
    title.append(title.empty() ? "" : " ").append(word);
  };
  if (route.body.starts_with("as ")) add(route.body.substr(3));
  if (route.operation == "vmMethod") add("vm");
  if (route.operation == "announceShutdown")
    add(flag_in(body, "restarts"_opt) ? "restart computer" : "shut down computer");
  if (title.empty() && route.operation != "runCommand" && !route.path.starts_with("/v1/wmi/"))
    add(route.operation);
  for (const std::string& object : objects) add(object);
  if (flag_in(body, "drain"_opt)) add("--drain");
  if (const std::string to = text_in(body, "to"_opt); !to.empty()) add("--to " + to);
  return cut_to_columns(as_one_line(title), kTitleColumns);
}

// The command line sends a User-Agent such as "failsim/1.0 (vm list; 4711)".
void read_user_agent(const std::string& agent, Request& request) {
  // Go does not use the C library, so its timeouts ignore virtual time.
  request.is_direct = !agent.starts_with("failsim/") && !agent.starts_with("Go-http-client/");
  const std::size_t verb = agent.find(" (");
  const std::size_t process = agent.find("; ", verb);
  if (!agent.starts_with("failsim/") || process == std::string::npos) return;
  request.command = "failsim " + agent.substr(verb + 2, process - verb - 2);
  request.process = agent.substr(process + 2);
}

// Returns what tells the kinds of read apart that have the same operation, or an empty text.
std::string subject_of_read(const node::HttpRoute& route, const node::Target& target,
                            const json::object& body) {
  if (route.operation == "queryWmi") {
    const Result<model::Query> query = model::parse_query(text_in(body, "query"_opt));
    return query ? query.value().class_name : "";
  }
  if (route.operation == "getProperty" && target.query.contains("name"))
    return target.query.at("name");
  if (route.operation == "listRecords") return target.path.back();
  return route.path.starts_with("/v1/objects/") ? target.path.at(2) : "";
}

void set_read_name(Request& request, const std::string& kind, const std::string& detail) {
  const auto as_name = [](std::string text) {
    std::ranges::replace(text, ' ', '-');
    return percent_encoded(text);
  };
  request.name = as_name(kind) + (detail.empty() ? "" : "/" + as_name(detail));
  request.title =
      cut_to_columns(as_one_line(kind + (detail.empty() ? "" : ", " + detail)), kTitleColumns);
}

// Without a node, the command acts on the whole cluster.
void describe_power_action(const std::string& verb, Request& request) {
  request.is_power_action = true;
  request.name = request.operation;
  request.title = "cluster " + verb;
  if (request.node.empty()) return;
  request.name += "/" + percent_encoded(request.node);
  request.title = cut_to_columns(as_one_line("node " + verb + " " + request.node), kTitleColumns);
  request.objects = {request.node};
}

}  // namespace

Request describe_request(const json::object& message, const ClusterNames& names) {
  const std::string method = text_in(message, "method");
  const std::string target = text_in(message, "target");
  const std::string body_text = text_in(message, "body");
  Request request;
  request.operation = text_in(message, "operation");
  request.line = cut_to_columns(as_one_line(method + " " + target + " " + body_text), kLineColumns);
  request.id = text_in(message, "id");
  request.node = text_in(message, "node");
  request.leader = text_in(message, "leader");
  request.last_event = number_in(message, "last_event");
  if (const auto origin = node::parse_request_origin(text_in(message, "origin"_opt)))
    request.origin = {origin->script, origin->line, origin->cmdlet};
  read_user_agent(text_in(message, "agent"_opt), request);
  if (flag_in(message, "is_machine_command"_opt)) {
    describe_power_action(target.substr(target.rfind('/') + 1), request);
    return request;
  }

  const node::HttpRoute* const route = node::find_route(method, target);
  const std::optional<node::Target> parsed = node::parse_target(target);
  if (route == nullptr || !parsed || route->path.starts_with("/v1/faults")) return request;
  json::object body = parse_object(body_text).value_or(json::object());
  if (!flag_in(message, "is_change")) {
    request.is_read = true;
    set_read_name(request, request.operation, subject_of_read(*route, *parsed, body));
    return request;
  }
  // An entry in a log is not a step of the procedure.
  if (const auto* type = changed_record_class(body); type != nullptr && type->drops_oldest)
    return request;
  if (!text_in(body, "to"_opt).empty()) body["to"] = names.canonical(text_in(body, "to"_opt));
  std::vector<std::string> objects = objects_of(*route, *parsed, body);
  for (std::string& object : objects) object = names.canonical(object);
  request.is_change = request.operation != "runCommand" || starts_or_stops_node(objects);
  request.name = request.operation;
  for (const std::string& object : objects) request.name += "/" + percent_encoded(object);
  request.title = title_of(*route, objects, body);
  collect_words(body, request.words);
  for (const auto& property : object_in(body, "properties"_opt))
    request.words.insert(failsim::folded(property.key()));
  if (const std::string word = action_word(request, *parsed, body); !word.empty())
    request.words.insert(word);
  request.arguments = body_text;
  request.objects = std::move(objects);
  return request;
}

Request describe_failed_call(const json::object& note, const ClusterNames& names) {
  Request call;
  call.operation = text_in(note, "operation");
  call.caller = text_in(note, "caller");
  const std::string object = names.canonical(text_in(note, "object"));
  if (!object.empty()) call.objects = {object};
  set_read_name(call, call.caller, object);
  call.title = cut_to_columns(as_one_line(call.caller + (object.empty() ? "" : " ") + object),
                              kTitleColumns);
  // A pause is taken for a drain, which is harder to settle.
  const std::string verb = failsim::folded(call.caller);
  const bool starts = verb.find("start") != verb.npos || verb.find("resume") != verb.npos;
  call.words = {"drain", starts && verb.find("restart") == verb.npos ? "start" : "stop"};
  if (const auto origin = node::parse_request_origin(text_in(note, "origin"_opt)))
    call.origin = {origin->script, origin->line, origin->cmdlet};
  read_user_agent(text_in(note, "agent"_opt), call);
  call.time_ns = call.answered_ns = static_cast<std::int64_t>(number_in(note, "time_ns"));
  call.status = http_status(Code::kInvalidState);
  call.refusal = text_in(note, "refusal");
  call.message = as_one_line(text_in(note, "message"));
  return call;
}

std::string caller_of(const Request& request) {
  return request.origin.cmdlet.empty() ? request.command : request.origin.cmdlet;
}

void name_read(Request& request) {
  const Origin& origin = request.origin;
  if (origin != Origin()) {
    set_read_name(request, origin.cmdlet.empty() ? "property" : origin.cmdlet,
                  "line " + std::to_string(origin.line));
  } else if (!request.command.empty()) {
    set_read_name(request, request.command, "");
  }
}

std::string unnumbered_name(const Request& request) {
  return request.name.substr(0, request.name.find('@'));
}

}  // namespace failsim::cli::sweep
