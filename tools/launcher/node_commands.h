// Implements `node start` and `node stop` on a cluster of real processes, for both the command line
// and scenarios. Every refusal is thrown as a Failure.
#pragma once

#include <string>

#include <sys/types.h>

#include "cluster/request/typed.h"
#include "tools/client/client.h"
#include "tools/client/errors.h"

namespace failsim::cli {

struct StartedNode {
  pid_t pid = 0;
  bool was_running = false;  // only its quarantine was cleared
};

// Performs the command `node start`.
StartedNode run_node_start(Client& client, const request::Typed& command);

// Performs the command `node stop`, except for the final signal: checks that the quorum can spare
// the node, and drains the node. Returns why VMs remain on the node, or an empty string.
std::string prepare_node_stop(Client& client, const request::Typed& command);

// Returns true if a request failed because there is no quorum, or no node that could respond.
bool is_absence(const Failure& failure);

}  // namespace failsim::cli
