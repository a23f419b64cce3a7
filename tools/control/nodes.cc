#include "tools/control/nodes.h"

#include <algorithm>

#include "cluster/request/commands.h"
#include "tools/control/computers.h"
#include "tools/control/drain.h"
#include "tools/control/stop_guard.h"

namespace failsim::control {
namespace {

int pid_of(const Cluster& cluster, NodeId member) {
  return cluster.process(member).value_or(Process()).pid;
}

std::vector<NodeId> nodes_of(const Cluster& cluster) {
  std::vector<NodeId> nodes = cluster.members();
  std::erase_if(nodes, is_witness);
  return nodes;
}

// A node that was added over HTTP, or a witness whose directory is gone, has no computer yet. This
// admits and starts such a member, and returns true if it has done so.
bool start_newcomer(Cluster& cluster, const std::string& name) {
  const auto has_computer = [&] {
    return std::ranges::count(cluster.members(), cluster.names().find_node(name)) != 0;
  };
  if (has_computer()) return false;
  try {
    const Quorum quorum = cluster.quorum();
    if (std::ranges::count(quorum.seats, quorum.names.find_node(name), &Quorum::Seat::id) != 0)
      cluster.admit_members(name);
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
  }
  return has_computer() && cluster.process(cluster.member_named(name));
}

// Without quorum, a node cannot come Up.
Task<> wait_until_back(Cluster& cluster, NodeId member) {
  if (is_witness(member)) co_return;
  co_await wait_for_leader(cluster, member);
  co_await wait_until_joined(cluster, member, Joined::kUp);
}

void require_usable(const request::Typed& command) {
  if (const auto error = request::usage_error(command))
    cli::fail_usage(error->message, error->next);
}

}  // namespace

Task<NodeOutcome> start_node(Cluster& cluster, StartNode start) {
  const bool is_new = !start.only_service && start_newcomer(cluster, start.name);
  const NodeId member = cluster.member_named(start.name);
  const std::string name = cluster.name(member);
  if (start.only_service) {
    if (!cluster.computer(member).is_on()) fail(request::computer_not_on(name));
    if (start.how != Start::kAsUsual) co_await stop_service(cluster, member, false);
  }
  if (start.clears_quarantine) {
    pb::Request request;
    request.mutable_clear_quarantine()->set_node(member);
    co_await cluster.ask(request);
    if (!is_new && cluster.runs_service(member)) {
      co_await wait_until_joined(cluster, member, start.waits_until.value_or(Joined::kUp));
      co_return NodeOutcome{name, pid_of(cluster, member), true};
    }
  }
  if (!is_new) co_await begin_start(cluster, member, start.how, true);
  if (!start.waits_until && cluster.computer(member).is_changing) co_return NodeOutcome{name};
  const Process served = co_await wait_until_served(cluster, member);
  if (start.waits_until && !is_witness(member)) {
    if (start.how == Start::kForcingQuorum) {
      co_await wait_for_leader(cluster, member);
      cluster.admit_members("");
    }
    co_await wait_until_joined(cluster, member, *start.waits_until);
  }
  // A node that had to discard its database has another process by now.
  co_return NodeOutcome{name, cluster.process(member).value_or(served).pid};
}

Task<NodeOutcome> stop_node(Cluster& cluster, StopNode stop) {
  const NodeId member = cluster.member_named(stop.name);
  const node::Power::Shutdown& shutdown = stop.shutdown;
  const node::ComputerStatus status = cluster.computer(member);
  const bool takes_part = status.state == node::ComputerState::kOn && status.service;
  NodeOutcome outcome{cluster.name(member), pid_of(cluster, member)};
  {
    std::optional<Error> refusal;
    if (takes_part && shutdown.protects_quorum) refusal = request::needed_for_quorum(outcome.name);
    const Cluster::Lock announcement = co_await announce_stop(cluster, member, refusal);
    if (takes_part && !shutdown.delay)
      outcome.drain_problem = co_await drain_for_stop(cluster, member);
    const Drain drain = shutdown.delay ? Drain::kToCome : Drain::kOver;
    const Cluster::Lock confirmation = co_await confirm_stop(cluster, member, refusal, drain);
    if (stop.only_service) {
      co_await stop_service(cluster, member, shutdown.protects_quorum);
    } else {
      co_await shut_down(cluster, member, shutdown);
    }
  }
  if (!shutdown.restarts || shutdown.delay) co_return outcome;
  const Process served = co_await wait_until_served(cluster, member);
  outcome.pid = served.pid;
  co_await wait_until_back(cluster, member);
  co_return outcome;
}

Task<> upgrade_member(Cluster& cluster, NodeId member) {
  const std::string name = cluster.name(member);
  const Error refusal{
      Code::kInvalidState,
      "Without " + name +
          " the cluster has no quorum, so it cannot be restarted while VMs are running.",
      "Add a node or a witness, or: failsim down && failsim up --detach"};
  const Cluster::Lock announcement = co_await announce_stop(cluster, member, refusal);
  const std::string left = co_await drain_for_upgrade(cluster, member);
  if (!left.empty()) {
    fail(Code::kInvalidState, name + " was not restarted. " + left,
         "Drain the node and upgrade again, or resume it: failsim node resume " + name);
  }
  Cluster::Lock confirmation = co_await confirm_stop(cluster, member, refusal, Drain::kOver);
  co_await shut_down(cluster, member, node::Power::Shutdown());
  confirmation = nullptr;
  co_await start_at_once(cluster, member, Start::kAsUsual);
  co_await wait_until_back(cluster, member);
  co_await wait_until_counted(cluster, member);
}

Task<std::vector<NodeId>> stop_all_nodes(Cluster& cluster, bool only_service) {
  if (!only_service) co_await reset_power(cluster);
  std::vector<NodeId> nodes = nodes_of(cluster);
  if (std::ranges::any_of(nodes, std::bind_front(&Cluster::runs_service, &cluster)))
    co_await take_groups_offline(cluster, only_service);
  std::erase_if(nodes,
                [&](NodeId id) { return cluster.computer(id).state != node::ComputerState::kOn; });
  if (only_service) {
    for (const NodeId node : nodes) co_await stop_service(cluster, node, false);
  } else {
    co_await end_processes(cluster, nodes, Signal::kLeave);
  }
  co_return nodes;
}

Task<std::vector<NodeId>> start_all_nodes(Cluster& cluster, bool only_service) {
  std::vector<NodeId> nodes = nodes_of(cluster);
  const NodeId first = nodes.front();
  std::erase_if(nodes, [&](NodeId id) { return only_service && !cluster.computer(id).is_on(); });
  if (nodes.empty()) fail(request::computer_not_on(cluster.name(first)));
  std::vector<NodeId> started;
  for (const NodeId node : nodes) {
    if (cluster.runs_service(node)) continue;
    co_await begin_start(cluster, node, Start::kAsUsual, true);
    started.push_back(node);
  }
  for (const NodeId node : nodes) co_await wait_until_served(cluster, node);
  for (const NodeId node : nodes) co_await wait_until_back(cluster, node);
  co_return started;
}

StartNode start_of(const request::Typed& command) {
  require_usable(command);
  StartNode start{command.words.front(),
                  command.has("--force-quorum")     ? Start::kForcingQuorum
                  : command.has("--prevent-quorum") ? Start::kPreventingQuorum
                                                    : Start::kAsUsual,
                  command.has("--service"), command.has("--clear-quarantine"),
                  command.has("--until-joining") ? Joined::kJoiningOrUp : Joined::kUp};
  if (command.has("--no-wait")) start.waits_until.reset();
  return start;
}

StopNode stop_of(const request::Typed& command) {
  require_usable(command);
  return {command.words.front(),
          {command.verb == "node restart", request::shutdown_delay(command).value(),
           !command.has("--force")},
          command.has("--service")};
}

Task<NodeOutcome> run_node_command(Cluster& cluster, request::Typed command) {
  if (command.verb == "node start") co_return co_await start_node(cluster, start_of(command));
  if (command.verb == "node stop" || command.verb == "node restart")
    co_return co_await stop_node(cluster, stop_of(command));
  const NodeId member = cluster.member_named(command.words.front());
  NodeOutcome outcome{cluster.name(member), pid_of(cluster, member)};
  if (command.verb == "node kill") {
    outcome.pid = co_await cut_power(cluster, member);
  } else {
    co_await cluster.order({MachineOrder::Kind::kCancelShutdown, member});
  }
  co_return outcome;
}

}  // namespace failsim::control
