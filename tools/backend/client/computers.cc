#include "tools/backend/client/computers.h"

#include <csignal>

#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

using node::ComputerState;

// During a rolling upgrade, the supervisor still runs the older release.
bool supervisor_knows_computers(const ClusterDirectory& directory) {
  return directory.supervised().value_or(RunningProcesses()).computers.has_value();
}

// A frozen process would not notice what it is told.
void unfreeze(const ClusterDirectory& directory, NodeId member) {
  if (const auto process = process_of_node(directory, node_name(member)))
    send_signal(*process, SIGCONT);
}

void wait_while_changing(Client& client, NodeId member, const std::function<bool()>& is_reached) {
  node::ComputerStatus status;
  auto moved_at = client.clock().now();
  const auto is_over = [&] {
    status = computer_status(client.directory(), member);
    if (!status.is_stuck) moved_at = client.clock().now();
    return !status.is_changing || is_reached();
  };
  while (!poll_until_true(client, std::chrono::seconds(1), is_over)) {
    if (client.clock().now() - moved_at < client.limit()) continue;
    const std::string name = client.directory().names().node(member);
    if (status.is_shutdown_postponed) {
      fail(Code::kTimeout, "The shutdown of " + name + " waits, because the quorum needs the node.",
           "Start another node, or cut the power with: failsim node kill " + name);
    }
    fail(Code::kTimeout,
         status.state == ComputerState::kBooting
             ? name + " has not finished booting, and does not answer."
         : status.state == ComputerState::kOn
             ? name + " is on, but its Cluster service does not start."
             : "The shutdown of " + name + " hangs.",
         "Look for the cause with: failsim fault list");
  }
}

}  // namespace

// The supervisor learns of an exit a moment later than the client that has caused it.
node::ComputerStatus computer_status(const RunningProcesses& running, NodeId member) {
  const RunningChild* const child = running.find(node_name(member));
  const bool has_process = child != nullptr && is_alive(child->process);
  if (!running.computers)
    return has_process ? node::running_computer(child->instance) : node::ComputerStatus();
  const auto found = running.computers->find(member);
  if (found == running.computers->end()) return {};
  if (has_process) return found->second;
  if (!is_alive(running.supervisor)) return {};
  return found->second.is_on() ? node::ComputerStatus{.is_changing = found->second.is_changing}
                               : found->second;
}

node::ComputerStatus computer_status(const ClusterDirectory& directory, NodeId member) {
  return computer_status(directory.processes().value_or(RunningProcesses()), member);
}

bool runs_service(const ClusterDirectory& directory, NodeId member) {
  return computer_status(directory, member).service.has_value();
}

void wait_for_computer(Client& client, NodeId member) {
  wait_while_changing(client, member, [] { return false; });
}

void shut_down(Client& client, NodeId member, const node::Power::Shutdown& shutdown) {
  const ClusterDirectory& directory = client.directory();
  const std::optional<NodeProcess> process = process_of_node(directory, node_name(member));
  if (!shutdown.delay &&
      (!supervisor_knows_computers(directory) || (process && is_ending(*process)))) {
    end_node(directory, directory.names().node(member), SIGTERM);
    if (shutdown.restarts) start_node(directory, client.description(), member, client.limit());
    return;
  }
  // This request is also the step at which a fault sweep can disturb the shutdown.
  const node::ComputerStatus status = computer_status(directory, member);
  if (shutdown.delay && status.state == ComputerState::kOn && !status.is_shutdown_scheduled &&
      !is_witness(member)) {
    client.write("POST", "/v1/computers/" + node_name(member) + "/announce-shutdown",
                 {{"restarts", shutdown.restarts}});
  }
  json::object command = {
      {"command", "shut-down"}, {"node", node_name(member)}, {"restarts", shutdown.restarts}};
  if (shutdown.delay) command["delay_ns"] = *shutdown.delay;
  command["protects_quorum"] = shutdown.protects_quorum;
  command_supervisor(directory, command);
  if (shutdown.delay || !process) return;
  unfreeze(directory, member);
  wait_while_changing(client, member, [former = *process] { return !is_alive(former); });
}

void stop_service(Client& client, NodeId member) {
  const ClusterDirectory& directory = client.directory();
  command_supervisor(directory, {{"command", "stop-service"}, {"node", node_name(member)}});
  unfreeze(directory, member);
  if (poll_until_true(client, client.limit(), [&] { return !runs_service(directory, member); }))
    return;
  fail(Code::kTimeout,
       "The Cluster service of " + directory.names().node(member) + " has not stopped yet.",
       "Look for the cause with: failsim fault list");
}

pid_t cut_power(const ClusterDirectory& directory, NodeId member) {
  if (computer_status(directory, member).is_changing) {
    command_supervisor(directory, {{"command", "cut-power"}, {"node", node_name(member)}});
    if (!process_of_node(directory, node_name(member))) return 0;
  }
  return end_node(directory, directory.names().node(member), SIGKILL);
}

void reset_power(Client& client) {
  if (!supervisor_knows_computers(client.directory())) return;
  command_supervisor(client.directory(), {{"command", "reset-power"}});
  for (const NodeId member : client.directory().members()) wait_for_computer(client, member);
}

}  // namespace failsim::cli
