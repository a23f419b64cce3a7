// The operations that start and stop nodes, with their guards.
#pragma once

#include "cluster/request/typed.h"
#include "tools/control/cluster.h"
#include "tools/control/members.h"

namespace failsim::control {

struct StartNode {
  std::string name;
  Start how = Start::kAsUsual;
  bool only_service = false;
  bool clears_quarantine = false;
  // Without this, it returns when the node responds, or has begun a boot that takes time.
  std::optional<Joined> waits_until = Joined::kUp;
};

struct StopNode {
  std::string name;
  node::Power::Shutdown shutdown = {.protects_quorum = true};
  bool only_service = false;
};

struct NodeOutcome {
  std::string name;
  int pid = 0;                     // It is 0 if the computer is off or still booting.
  bool was_running = false;        // A start has only cleared the node's quarantine.
  std::string drain_problem = {};  // It says why VMs remained on a stopped node, if any did.
};

Task<NodeOutcome> start_node(Cluster& cluster, StartNode start);
// Checks that the quorum can spare the node, drains the node, and shuts it down or restarts it.
Task<NodeOutcome> stop_node(Cluster& cluster, StopNode stop);
// Restarts a member with the installed program. It is refused unless every VM can migrate away.
Task<> upgrade_member(Cluster& cluster, NodeId member);

// These two perform `cluster stop` and `cluster start`, and return the affected nodes.
Task<std::vector<NodeId>> stop_all_nodes(Cluster& cluster, bool only_service);
Task<std::vector<NodeId>> start_all_nodes(Cluster& cluster, bool only_service);

// These two take a command as it was typed. They throw if its options contradict each other.
StartNode start_of(const request::Typed& command);
StopNode stop_of(const request::Typed& command);
// Performs `node kill`, `node start`, `node stop`, `node restart` or `node cancel-shutdown`.
Task<NodeOutcome> run_node_command(Cluster& cluster, request::Typed command);

}  // namespace failsim::control
