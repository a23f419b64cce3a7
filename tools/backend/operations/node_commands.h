// Implements `node start` and `node stop` on a cluster of real processes, for both the command line
// and scenarios. Every refusal is thrown as a Failure.
#pragma once

#include <string>

#include <sys/types.h>

#include "cluster/request/typed.h"
#include "tools/backend/client/client.h"
#include "tools/base/errors.h"

namespace failsim::cli {

struct StartedNode {
  pid_t pid = 0;             // It is 0 if the computer is still booting.
  bool was_running = false;  // only its quarantine was cleared
};

// Performs the command `node start`.
StartedNode run_node_start(Client& client, const request::Typed& command);

struct StoppedNode {
  pid_t pid = 0;
  std::string drain_problem;  // It says why VMs remained on the node, if any did.
};

// Performs the command `node stop` or `node restart`: checks that the quorum can spare the node,
// drains the node, and shuts it down.
StoppedNode run_node_stop(Client& client, const request::Typed& command);
void cancel_shutdown(const ClusterDirectory& directory, NodeId member);

// Returns true if a request failed because there is no quorum, or no node that could respond.
bool is_absence(const Failure& failure);

// These two perform `cluster stop` and `cluster start`, and return the names of the affected nodes.
json::array stop_all_nodes(Client& client, bool only_service = false);
json::array start_all_nodes(Client& client, bool only_service = false);

}  // namespace failsim::cli
