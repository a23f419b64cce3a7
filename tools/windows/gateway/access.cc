#include "tools/windows/gateway/access.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "cluster/request/form.h"
#include "node/api/arguments.h"
#include "node/api/fault_requests.h"
#include "node/api/governing_route.h"
#include "node/api/wmi_json.h"
#include "node/page/commands.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/command_runner.h"

namespace failsim::remote {
namespace {

constexpr std::chrono::seconds kPatience{30};
constexpr std::chrono::seconds kSignOfLife{3};
// The control endpoint ends a command before this time.
constexpr std::chrono::seconds kLongestRun{(cli::kLongestCommand / kSecond) + 5};
constexpr const char* kCommands = "/v1/commands";

// `Formed` dissolves or forms the cluster, which concerns the membership of every node.
bool needs_role_break(const std::string& property) {
  return node::is_fault_property(property) || model::is_same_name(property, "Formed");
}

// A command that sends a request needs the role of that request.
std::optional<Role> role_of_command(const json::object& body) {
  node::Words words;
  for (const json::value& word : cli::array_in(body, "words"_opt))
    words.push_back(cli::plain(word));
  const auto effect = node::effect_of(words);
  if (!effect || effect == node::CommandEffect::kBreaks) return Role::kBreak;
  // Options can stand anywhere, so the positions of the words are not known.
  const bool sets_property = words[0] == "property" && std::ranges::count(words, "set") != 0;
  if (sets_property && std::ranges::any_of(words, needs_role_break)) return Role::kBreak;
  if (const auto* form = request::find_form(words[0] + " " + words[1])) {
    return node::find_route(form->asked.method(), form->asked.path())->role();
  }
  return effect == node::CommandEffect::kReads ? Role::kRead : Role::kOperate;
}

// The HTTP API names the property in the query. WMI names properties in the body, where a private
// property has a prefix that ends in a dot.
bool names_guarded_property(const std::string& target, const json::object& body) {
  std::optional<node::Target> parsed = node::parse_target(target);
  if (parsed && needs_role_break(parsed->query["name"])) return true;
  const model::Input properties = node::wmi_input(cli::object_in(body, "properties"_opt));
  return std::ranges::any_of(properties.names(), [](const std::string& name) {
    return needs_role_break(name.substr(name.rfind('.') + 1));
  });
}

cli::ClusterDescription described(const cli::ClusterDirectory& directory) {
  auto description = directory.description();
  if (!description) cli::fail(Code::kNotFound, "The cluster is gone.", "Start one: failsim up");
  return std::move(*description);
}

}  // namespace

std::optional<Role> role_needed(const std::string& method, const std::string& target,
                                const json::object& body) {
  // It becomes the first line of a request.
  const bool is_plain =
      std::all_of(target.begin(), target.end(), [](char c) { return c > ' ' && c <= '~'; });
  const node::HttpRoute* const route =
      is_plain ? node::governing_route(method, target, json::serialize(body)) : nullptr;
  if (route == nullptr) return std::nullopt;
  if (route->operation == "setProperty" && names_guarded_property(target, body))
    return Role::kBreak;
  return route->operation == "runCommand" ? role_of_command(body) : route->role();
}

std::string path_of(std::string_view collection, const std::string& name) {
  return "/v1/" + std::string(collection) + "/" + cli::percent_encoded(name);
}

Access::Access(const cli::ClusterDirectory& directory, Account account, std::string computer)
    : account_(std::move(account)),
      computer_(std::move(computer)),
      client_(directory, described(directory), kPatience) {}

void Access::require(Role role) const {
  if (role <= account_.role) return;
  cli::fail(Code::kAccessDenied,
            "Access is denied: " + account_.user + " may not " + std::string(name(role)) +
                " the cluster.",
            "Log in as " + account_of(role).user + ".");
}

json::value Access::ask(const std::string& method, const std::string& target,
                        const json::object& body) {
  const std::optional<Role> needed = role_needed(method, target, body);
  if (!needed) {
    cli::fail(Code::kAccessDenied,
              "No remote client may ask for " + shortened(method + " " + target) + ".", "");
  }
  require(*needed);
  const std::string_view operation = node::find_route(method, target)->operation;
  if (operation == "runCommand") return run_command(body);
  // The node stores this role with a scheduled task, so no client may choose it.
  if (operation == "changeRecords") {
    json::object stamped = body;
    stamped["writer"] = name(account_.role);
    return client_.write(method, target, stamped);
  }
  if (method != "GET") return client_.write(method, target, body);
  // The client has to know of a long poll, or it would take the node for unresponsive.
  constexpr std::string_view kWait = "?wait_ms=";
  const std::size_t query = target.find(kWait);
  const auto wait = query == std::string::npos
                        ? std::nullopt
                        : node::parse_number(target.substr(query + kWait.size()), node::kMost32);
  return wait ? client_.poll(target.substr(0, query), std::chrono::milliseconds(*wait))
              : client_.get(target);
}

// A command has no request id, so it is sent once: to a node that answers, and if possible to none
// that it names, which it may stop.
json::value Access::run_command(const json::object& body) {
  const json::array& words = cli::array_in(body, "words"_opt);
  std::vector<NodeId> nodes = directory().nodes();
  const ClusterNames names = directory().names();
  std::stable_partition(nodes.begin(), nodes.end(), [&](NodeId node) {
    return std::ranges::none_of(
        words, [&](const json::value& word) { return names.find_node(cli::plain(word)) == node; });
  });
  const auto node = std::find_if(nodes.begin(), nodes.end(), [this](NodeId one) {
    return client_.ask(one, "/v1/status", kSignOfLife).transport == cli::Transport::kAnswered;
  });
  if (node == nodes.end()) {
    cli::fail(Code::kConnectionRefused, "No node answers.", "Start one: failsim node start NODE");
  }
  const auto answer = cli::parse_object(
      client_.ask(*node, "POST", kCommands, json::serialize(body), kLongestRun).body);
  if (!answer) {
    cli::fail(Code::kTimeout, names.node(*node) + " took the command and did not answer.",
              "Look whether it was done.");
  }
  if (answer->contains("error")) cli::fail(cli::error_from_json(cli::object_in(*answer, "error")));
  return *answer;
}

std::vector<json::object> Access::all(std::string_view collection) {
  // Nodes are told without a quorum, too; the clock is not.
  if (collection == "nodes") ask("GET", "/v1/time");
  json::value list = ask("GET", "/v1/" + std::string(collection));
  std::vector<json::object> rows;
  for (json::value& row : list.as_array()) rows.push_back(std::move(row.as_object()));
  return rows;
}

void Access::perform(const std::string& target, const json::object& body) {
  const std::uint64_t task = cli::number_in(ask("POST", target, body).as_object(), "task"_opt);
  if (task != 0) cli::require_success(cli::wait_for_task(client_, task));
}

}  // namespace failsim::remote
