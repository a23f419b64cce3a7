// One run of a node, from its start to its end, as a client sees it on either backend. The
// functions mean what those of tools/base/process.h mean for a process of the system.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "tools/backend/client/directory.h"

namespace failsim::incident {
struct ActionNote;
}  // namespace failsim::incident

namespace failsim::cli {

struct NodeProcess {
  bool operator==(const NodeProcess&) const = default;

  pid_t pid = 0;  // A simulated node has the process ID of its supervisor.
  ProcessMark mark;
  bool is_simulated = false;
  fs::path directory;
  std::string child_name;
  std::uint32_t instance = 0;
};

// Returns the process of a member or of "volume", if it is alive.
std::optional<NodeProcess> process_of_node(const ClusterDirectory& directory,
                                           const std::string& name);
// The same among processes that the caller has read, by the name of the supervisor's child.
std::optional<NodeProcess> process_among(const ClusterDirectory& directory,
                                         const RunningProcesses& running,
                                         const std::string& child_name);

// Returns true if the node has a process that is not frozen.
bool is_responsive(const ClusterDirectory& directory, NodeId node);

bool is_alive(const NodeProcess& process);
bool is_stopped(const NodeProcess& process);
bool is_ending(const NodeProcess& process);
// A simulated node takes SIGKILL, SIGTERM, SIGSTOP and SIGCONT.
bool send_signal(const NodeProcess& process, int signal);
bool wait_until_gone(const NodeProcess& process, std::chrono::milliseconds limit);

// Appends to the journal of a cluster of real processes. A failure is only a warning.
void note_action(const ClusterDirectory& directory, const incident::ActionNote& note);

}  // namespace failsim::cli
