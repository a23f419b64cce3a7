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
  pid_t pid = 0;
  bool was_running = false;  // only its quarantine was cleared
};

// Performs the command `node start`.
StartedNode run_node_start(Client& client, const request::Typed& command);

struct StoppedNode {
  pid_t pid = 0;
  std::string drain_problem;  // It says why VMs remained on the node, if any did.
};

// Performs the command `node stop`: checks that the quorum can spare the node, drains the node, and
// ends its process.
StoppedNode run_node_stop(Client& client, const request::Typed& command);

// Returns true if a request failed because there is no quorum, or no node that could respond.
bool is_absence(const Failure& failure);

// These two perform `cluster stop` and `cluster start`, and return the names of the affected nodes.
json::array stop_all_nodes(Client& client);
json::array start_all_nodes(Client& client);

}  // namespace failsim::cli
