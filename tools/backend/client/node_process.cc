#include "tools/backend/client/node_process.h"

#include <iostream>

#include "node/journal/action_journal.h"
#include "tools/backend/client/cluster_clock.h"
#include "tools/backend/client/control.h"

namespace failsim::cli {
namespace {

// Returns what the supervisor has published about a simulated process, unless it has ended.
std::optional<RunningChild> published_child(const NodeProcess& process) {
  const auto running = ClusterDirectory(process.directory).supervised();
  const RunningChild* const child = running ? running->find(process.child_name) : nullptr;
  if (child == nullptr || child->instance != process.instance) return std::nullopt;
  return *child;
}

}  // namespace

std::optional<NodeProcess> process_of_node(const ClusterDirectory& directory,
                                           const std::string& name) {
  const std::optional<RunningProcesses> running = directory.processes();
  return running ? process_among(directory, *running, directory.child_name(name)) : std::nullopt;
}

std::optional<NodeProcess> process_among(const ClusterDirectory& directory,
                                         const RunningProcesses& running,
                                         const std::string& child_name) {
  const RunningChild* const child = running.find(child_name);
  if (child == nullptr || !is_alive(child->process)) return std::nullopt;
  return NodeProcess{child->process.pid, child->process, child->process == running.supervisor,
                     directory.path(),   child_name,     child->instance};
}

bool is_responsive(const ClusterDirectory& directory, NodeId node) {
  const auto process = process_of_node(directory, node_name(node));
  return process && !is_stopped(*process);
}

bool is_alive(const NodeProcess& process) {
  return process.is_simulated ? published_child(process).has_value() : is_alive(process.mark);
}

bool is_stopped(const NodeProcess& process) {
  return process.is_simulated ? published_child(process).value_or(RunningChild()).is_frozen
                              : is_stopped(process.mark);
}

bool is_ending(const NodeProcess& process) {
  return !process.is_simulated && is_ending(process.mark);
}

// The supervisor sends the signal, so that none arrives while it saves or restores a snapshot.
bool send_signal(const NodeProcess& process, int signal) {
  const json::object command = {{"command", "signal"},
                                {"node", process.child_name},
                                {"instance", process.instance},
                                {"signal", signal}};
  return command_supervisor(ClusterDirectory(process.directory), command).at("sent").as_bool();
}

bool wait_until_gone(const NodeProcess& process, std::chrono::milliseconds limit) {
  if (!process.is_simulated) return wait_until_gone(process.mark, limit);
  ClusterClock clock(ClusterDirectory(process.directory), true);
  const ClusterClock::TimePoint deadline = clock.now() + limit;
  while (is_alive(process)) {
    if (clock.now() >= deadline) return false;
    clock.wait_for_change(limit, deadline - clock.now());
  }
  return true;
}

void note_action(const ClusterDirectory& directory, const incident::ActionNote& note) {
  if (const auto error = node::ActionJournal(directory.path()).append(note))
    std::cerr << "Warning: " << error->message << "\n";
}

}  // namespace failsim::cli
