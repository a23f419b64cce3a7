#include "tools/backend/operations/node_commands.h"

#include <optional>

#include "cluster/request/commands.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/members.h"
#include "tools/backend/operations/node_stop.h"

namespace failsim::cli {
namespace {

// A node that was added over HTTP, or a witness whose directory is gone, has no database yet. This
// creates and starts such a member, and returns its process.
std::optional<NodeProcess> start_newcomer(Client& client, const std::string& name) {
  if (client.directory().member_named(name)) return std::nullopt;
  try {
    for (const json::object& seat : quorum_members_in(quorum_of(client))) {
      if (is_member(seat, name)) follow_members(client, name);
    }
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
  }
  return process_of_node(client.directory(), name);
}

}  // namespace

bool is_absence(const Failure& failure) {
  const Code code = failure.error.code;
  return code == Code::kConnectionRefused || code == Code::kNoQuorum || code == Code::kNotReady ||
         code == Code::kTimeout;
}

StartedNode run_node_start(Client& client, const request::Typed& command) {
  if (const auto error = request::usage_error(command)) fail_usage(error->message, error->next);
  const ClusterDirectory& directory = client.directory();
  const std::string name = directory.names().canonical(command.words.front());
  const Start how = command.has("--force-quorum")     ? Start::kForcingQuorum
                    : command.has("--prevent-quorum") ? Start::kPreventingQuorum
                                                      : Start::kAsUsual;
  if (command.has("--clear-quarantine")) {
    client.write("POST", "/v1/nodes/" + name + "/clear-quarantine");
    if (const auto process = process_of_node(directory, name)) {
      wait_until_up(client, name);
      return {process->pid, true};
    }
  }
  const std::optional<NodeProcess> newcomer = start_newcomer(client, name);
  const NodeId member = node_number(directory, name);
  const pid_t pid = newcomer
                        ? newcomer->pid
                        : start_node(directory, client.description(), member, client.limit(), how);
  if (!command.has("--no-wait") && !is_witness(member)) {
    if (how == Start::kForcingQuorum) {
      wait_for_known_leader(client, member);
      follow_members(client);
    }
    wait_until_up(client, name);
  }
  const auto now = process_of_node(directory, name);  // another process, if the node had to rejoin
  return {now ? now->pid : pid, false};
}

StoppedNode run_node_stop(Client& client, const request::Typed& command) {
  const std::string name = client.directory().names().canonical(command.words.front());
  const bool is_running = process_of_node(client.directory(), name).has_value();
  std::optional<Error> refusal;
  if (is_running && !command.has("--force")) refusal = request::needed_for_quorum(name);
  NodeStop stop(client, name, refusal);
  const std::string drain_problem = is_running ? drain_for_stop(client, name, kNoTimeLimit) : "";
  return {stop.end_process(), drain_problem};
}

json::array stop_all_nodes(Client& client) {
  const ClusterDirectory& directory = client.directory();
  json::array stopped;
  for (const NodeId id : directory.nodes()) {
    const std::string node = directory.names().node(id);
    if (process_of_node(directory, node)) stopped.emplace_back(node);
  }
  if (!stopped.empty()) take_groups_offline(client);
  for (const json::value& node : stopped) end_node(directory, plain(node), SIGTERM);
  return stopped;
}

json::array start_all_nodes(Client& client) {
  const ClusterDirectory& directory = client.directory();
  json::array started;
  for (const NodeId id : directory.nodes()) {
    const std::string node = directory.names().node(id);
    if (process_of_node(directory, node)) continue;
    start_node(directory, client.description(), id, client.limit());
    started.emplace_back(node);
  }
  for (const NodeId id : directory.nodes()) {
    wait_for_known_leader(client, id);
    wait_until_up(client, directory.names().node(id));
  }
  return started;
}

}  // namespace failsim::cli
