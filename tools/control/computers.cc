#include "tools/control/computers.h"

#include "cluster/base/units.h"

namespace failsim::control {
namespace {

using node::ComputerState;
using Order = MachineOrder::Kind;

Task<> wait_for_end(Cluster& cluster, NodeId member, Process process) {
  constexpr Duration kEndLimit = 10 * kSecond;
  const Deadline deadline(cluster, kEndLimit);
  if (co_await deadline.until([&] { return !process.is_same(cluster.process(member)); })) co_return;
  const std::string name = cluster.name(member);
  fail(Code::kTimeout,
       name + " (process " + std::to_string(process.pid) + ") did not exit within " +
           show_duration_ms(kEndLimit / kMillisecond) + ".",
       "Kill it with: failsim node kill " + name);
}

Error stuck_computer(const node::ComputerStatus& status, const std::string& name) {
  if (status.is_shutdown_postponed) {
    return {Code::kTimeout,
            "The shutdown of " + name + " waits, because the quorum needs the node.",
            "Start another node, or cut the power with: failsim node kill " + name};
  }
  return {Code::kTimeout,
          status.state == ComputerState::kBooting
              ? name + " has not finished booting, and does not answer."
          : status.state == ComputerState::kOn
              ? name + " is on, but its Cluster service does not start."
              : "The shutdown of " + name + " hangs.",
          "Look for the cause with: failsim fault list"};
}

// Returns when the boot or shutdown has ended, or else the process `former`, however long that
// takes. Throws once a fault has held the computer up for the time limit.
Task<> wait_while_changing(Cluster& cluster, NodeId member, std::optional<Process> former) {
  Time moved_at = cluster.now();
  while (true) {
    const node::ComputerStatus status = cluster.computer(member);
    if (!status.is_changing || (former && !former->is_same(cluster.process(member)))) co_return;
    if (!status.is_stuck) moved_at = cluster.now();
    if (cluster.now() - moved_at >= cluster.time_limit())
      fail(stuck_computer(status, cluster.name(member)));
    co_await cluster.pause(cluster.now() + kSecond);
  }
}

Task<> end_process(Cluster& cluster, NodeId member, Signal signal) {
  return end_processes(cluster, {member}, signal);
}

}  // namespace

std::string time_limit_text(const Cluster& cluster) {
  return show_duration_ms(static_cast<std::uint64_t>(cluster.time_limit() / kMillisecond));
}

Task<> begin_start(Cluster& cluster, NodeId member, Start how, bool boots) {
  cluster.check_can_start(member);
  if (const std::optional<Process> former = cluster.process(member)) {
    if (former->is_ending) {
      co_await wait_for_end(cluster, member, *former);
    } else if (how == Start::kFromBackup ||
               (how != Start::kAsUsual && cluster.runs_service(member))) {
      co_await end_process(cluster, member, Signal::kLeave);
    }
  }
  co_await cluster.order({Order::kStart, member, how, boots && how == Start::kAsUsual});
}

void require_started(const Cluster& cluster, NodeId member) {
  if (!cluster.has_exited(member)) return;
  const std::string name = cluster.name(member);
  if (cluster.computer(member).is_on()) {
    fail(Code::kNodeNotAvailable, name + " is on, but its Cluster service is not running.",
         "Check the start mode of ClusSvc, and read the log with: failsim logs " + name);
  }
  const std::string line = cluster.last_log_line(member);
  fail(Code::kNodeNotAvailable,
       name + " exited immediately after it was started" + (line.empty() ? "." : ": " + line),
       "Read its log with: failsim logs " + name);
}

Task<Process> wait_until_served(Cluster& cluster, NodeId member) {
  co_await wait_while_changing(cluster, member, std::nullopt);
  const Deadline deadline(cluster);
  do {
    const std::optional<Process> process = cluster.process(member);
    require_started(cluster, member);
    if (cluster.responds(member) && process) co_return *process;
  } while (co_await deadline.pause());
  const std::string name = cluster.name(member);
  fail(Code::kTimeout,
       name + " was started, but its HTTP API did not respond within " + time_limit_text(cluster) +
           ".",
       "Read its log with: failsim logs " + name);
}

Task<Process> start_at_once(Cluster& cluster, NodeId member, Start how) {
  co_await begin_start(cluster, member, how, false);
  co_return co_await wait_until_served(cluster, member);
}

Task<> shut_down(Cluster& cluster, NodeId member, node::Power::Shutdown shutdown) {
  const std::optional<Process> process = cluster.process(member);
  if (!shutdown.delay && (!cluster.takes_orders() || (process && process->is_ending))) {
    co_await end_process(cluster, member, Signal::kLeave);
    if (shutdown.restarts) co_await start_at_once(cluster, member, Start::kAsUsual);
    co_return;
  }
  co_await cluster.order({.kind = Order::kShutDown, .member = member, .shutdown = shutdown});
  if (shutdown.delay || !process) co_return;
  cluster.signal(member, Signal::kThaw);  // A frozen process would not notice the order.
  co_await wait_while_changing(cluster, member, process);
}

Task<> stop_service(Cluster& cluster, NodeId member, bool protects_quorum) {
  MachineOrder order{Order::kStopService, member};
  order.shutdown.protects_quorum = protects_quorum;
  co_await cluster.order(order);
  cluster.signal(member, Signal::kThaw);
  const Deadline deadline(cluster);
  if (co_await deadline.until([&] { return !cluster.runs_service(member); })) co_return;
  fail(Code::kTimeout, "The Cluster service of " + cluster.name(member) + " has not stopped yet.",
       "Look for the cause with: failsim fault list");
}

Task<> end_processes(Cluster& cluster, std::vector<NodeId> members, Signal signal) {
  std::vector<Process> processes;
  for (const NodeId member : members) {
    const std::optional<Process> process = cluster.process(member);
    if (!process || !cluster.signal(member, signal)) {
      const std::string name = cluster.name(member);
      fail(Code::kNodeDown, name + " is not running, so there is no process to stop.",
           "Start it with: failsim node start " + name);
    }
    if (signal != Signal::kKill) cluster.signal(member, Signal::kThaw);
    processes.push_back(*process);
  }
  for (std::size_t i = 0; i < members.size(); ++i)
    co_await wait_for_end(cluster, members[i], processes[i]);
}

Task<int> cut_power(Cluster& cluster, NodeId member) {
  const bool is_changing = cluster.computer(member).is_changing;
  if (is_changing) co_await cluster.order({Order::kCutPower, member});
  const std::optional<Process> process = cluster.process(member);
  if (process || !is_changing) co_await end_process(cluster, member, Signal::kKill);
  co_return process ? process->pid : 0;
}

Task<> reset_power(Cluster& cluster) {
  if (!cluster.takes_orders()) co_return;
  co_await cluster.order({Order::kResetPower});
  for (const NodeId member : cluster.members())
    co_await wait_while_changing(cluster, member, std::nullopt);
}

}  // namespace failsim::control
