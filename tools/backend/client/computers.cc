#include "tools/backend/client/computers.h"

namespace failsim::cli {

// The supervisor learns of an exit a moment later than the client that has caused it.
node::ComputerStatus computer_status(const RunningProcesses& running, NodeId member) {
  const RunningChild* const child = running.find(node_name(member));
  const bool has_process = child != nullptr && is_alive(child->process);
  const auto found = running.computers.find(member);
  if (found == running.computers.end()) return {};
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

}  // namespace failsim::cli
