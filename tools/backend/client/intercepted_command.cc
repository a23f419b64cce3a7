#include "tools/backend/client/intercepted_command.h"

#include <algorithm>
#include <cerrno>
#include <map>
#include <optional>

#include <boost/json/serialize.hpp>
#include <sys/socket.h>
#include <unistd.h>

#include "node/api/interception.h"
#include "tools/backend/client/cluster_clock.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/http.h"
#include "tools/backend/client/lockstep_client.h"

namespace failsim::cli {
namespace {

json::object machine_command_message(const request::Typed& command, const ClusterNames& names) {
  static const std::map<std::string, std::string> kOperations = {
      {"node kill", "killNode"},        {"node stop", "stopNode"},
      {"node restart", "restartNode"},  {"node cancel-shutdown", "cancelShutdown"},
      {"node start", "startNode"},      {"cluster stop", "stopCluster"},
      {"cluster start", "startCluster"}};
  json::object body;
  for (const auto& [option, value] : command.options) {
    std::string key = option.substr(2);
    std::ranges::replace(key, '-', '_');
    body[key] = value == "true" ? json::value(true) : json::value(value);
  }
  const std::string node = command.words.empty() ? "" : names.canonical(command.words.front());
  const std::string object = node.empty() ? "cluster" : "nodes/" + percent_encoded(node);
  return {{"node", node},
          {"leader", ""},
          {"operation", kOperations.at(command.verb)},
          {"is_change", true},
          {"is_machine_command", true},
          {"method", "POST"},
          {"target", "/v1/" + object + "/" + command.verb.substr(command.verb.find(' ') + 1)},
          {"body", json::serialize(body)},
          {"id", ""},
          {"agent", own_user_agent()},
          {"origin", request_origin()}};
}

// In lockstep, the sweep gets a turn for its reply, after the virtual time `cost`.
void ask_sweep(const ClusterDirectory& directory, const FileDescriptor& sweep, json::object message,
               Duration cost) {
  std::optional<LockstepConnection> turn;
  if (const auto page = lockstep_page(directory))
    turn.emplace(directory).wait({.value = page->steady_ns + cost, .verb = lockstep::Verb::kTurn});
  message["time_ns"] = ClusterClock(directory, turn.has_value()).wall_time().count();
  message["last_event"] = 0;
  std::string text = json::serialize(message);
  if (::send(sweep.get(), text.data(), text.size(), MSG_NOSIGNAL) < 0) return;  // The run is over.
  text.resize(node::kLongestSweepReply);
  const ssize_t got = TEMP_FAILURE_RETRY(::recv(sweep.get(), text.data(), text.size(), 0));
  if (got <= 0) return;
  text.resize(static_cast<std::size_t>(got));
  const json::object reply = parse_object(text).value();
  if (reply.contains("close")) {
    fail(Code::kTimeout,
         "The connection was lost, so it is not known whether the command was performed.",
         "See: failsim node list");
  }
  if (!reply.contains("status")) return;
  const json::object body = parse_object(std::string(reply.at("body").as_string())).value();
  fail(error_from_json(body.at("error").as_object()));
}

}  // namespace

void perform_intercepted(const ClusterDirectory& directory, const request::Typed& command,
                         const std::function<void()>& perform) {
  if (!fs::exists(directory.path() / node::kInterceptionSocket)) return perform();
  const FileDescriptor sweep(
      connect_in(directory.path(), node::kInterceptionSocket, SOCK_SEQPACKET));
  if (sweep.get() < 0) return perform();
  ask_sweep(directory, sweep, machine_command_message(command, directory.names()),
            lockstep::kRequestCostNs);
  try {
    perform();
  } catch (const Failure& failure) {
    const std::string body = json::serialize(json::object{{"error", to_json(failure.error)}});
    ask_sweep(directory, sweep, {{"status", http_status(failure.error.code)}, {"body", body}}, 0);
    throw;
  }
  ask_sweep(directory, sweep, {{"status", 200}, {"body", ""}}, 0);
}

}  // namespace failsim::cli
