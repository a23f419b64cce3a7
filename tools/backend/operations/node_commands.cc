#include "tools/backend/operations/node_commands.h"

#include <optional>

#include "cluster/request/commands.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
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
  if (command.has("--service")) {
    const NodeId id = node_number(directory, name);
    if (!computer_status(directory, id).is_on()) fail(request::computer_not_on(name));
    if (how != Start::kAsUsual) stop_service(client, id);
  }
  if (command.has("--clear-quarantine")) {
    client.write("POST", "/v1/nodes/" + name + "/clear-quarantine");
    const auto process = process_of_node(directory, name);
    if (process && runs_service(directory, node_number(directory, name))) {
      wait_until_up(client, name, command.has("--until-joining"));
      return {process->pid, true};
    }
  }
  const std::optional<NodeProcess> newcomer = start_newcomer(client, name);
  const NodeId member = node_number(directory, name);
  if (!newcomer) begin_start(directory, client.description(), member, how, true);
  if (command.has("--no-wait") && computer_status(directory, member).is_changing) return {};
  const pid_t pid = wait_until_served(client, member);
  if (!command.has("--no-wait") && !is_witness(member)) {
    if (how == Start::kForcingQuorum) {
      wait_for_known_leader(client, member);
      follow_members(client);
    }
    wait_until_up(client, name, command.has("--until-joining"));
  }
  const auto now = process_of_node(directory, name);  // another process, if the node had to rejoin
  return {now ? now->pid : pid, false};
}

StoppedNode run_node_stop(Client& client, const request::Typed& command) {
  if (const auto error = request::usage_error(command)) fail_usage(error->message, error->next);
  const ClusterDirectory& directory = client.directory();
  const std::string name = directory.names().canonical(command.words.front());
  const NodeId member = node_number(directory, name);
  const node::Power::Shutdown shutdown{command.verb == "node restart",
                                       request::shutdown_delay(command).value(),
                                       !command.has("--force")};
  const node::ComputerStatus status = computer_status(directory, member);
  const bool takes_part = status.state == node::ComputerState::kOn && status.service;
  StoppedNode stopped{process_of_node(directory, name).value_or(NodeProcess()).pid, ""};
  {
    std::optional<Error> refusal;
    if (takes_part && !command.has("--force")) refusal = request::needed_for_quorum(name);
    NodeStop stop(client, name, refusal);
    if (takes_part && !shutdown.delay)
      stopped.drain_problem = drain_for_stop(client, name, kNoTimeLimit);
    stop.finish([&] {
      command.has("--service") ? stop_service(client, member) : shut_down(client, member, shutdown);
    });
  }
  if (!shutdown.restarts || shutdown.delay) return stopped;
  stopped.pid = wait_until_served(client, member);
  if (is_witness(member)) return stopped;
  wait_for_known_leader(client, member);  // Without quorum, the node cannot come Up.
  wait_until_up(client, name);
  return stopped;
}

void cancel_shutdown(const ClusterDirectory& directory, NodeId member) {
  command_supervisor(directory, {{"command", "cancel-shutdown"}, {"node", node_name(member)}});
}

json::array stop_all_nodes(Client& client, bool only_service) {
  const ClusterDirectory& directory = client.directory();
  if (!only_service) reset_power(client);
  if (std::ranges::any_of(directory.nodes(), std::bind_front(runs_service, directory)))
    take_groups_offline(client, only_service);
  json::array stopped;
  for (const NodeId id : directory.nodes()) {
    const std::string node = directory.names().node(id);
    if (computer_status(directory, id).state != node::ComputerState::kOn) continue;
    if (only_service) {
      stop_service(client, id);
    } else {
      end_node(directory, node, SIGTERM);
    }
    stopped.emplace_back(node);
  }
  return stopped;
}

json::array start_all_nodes(Client& client, bool only_service) {
  const ClusterDirectory& directory = client.directory();
  std::vector<NodeId> nodes = directory.nodes();
  std::erase_if(nodes,
                [&](NodeId id) { return only_service && !computer_status(directory, id).is_on(); });
  if (nodes.empty())
    fail(request::computer_not_on(directory.names().node(directory.nodes().front())));
  json::array started;
  for (const NodeId id : nodes) {
    if (runs_service(directory, id)) continue;
    begin_start(directory, client.description(), id, Start::kAsUsual, true);
    started.emplace_back(directory.names().node(id));
  }
  for (const NodeId id : nodes) wait_until_served(client, id);
  for (const NodeId id : nodes) {
    wait_for_known_leader(client, id);
    wait_until_up(client, directory.names().node(id));
  }
  return started;
}

}  // namespace failsim::cli
