// Waits until a cluster is at rest: it has noticed every start and exit of a node, and no task or
// state change is in progress.
#pragma once

#include <string>

#include "tools/backend/client/client.h"

namespace failsim::cli {

// Returns true if the members that have a process have enough votes for quorum.
bool can_have_quorum(Client& client);

// Returns a text such as "VM web is TurningOn", or an empty one if the cluster is at rest.
std::string what_is_in_progress(Client& client);
// The same for only the shutdowns and boots of computers.
std::string computer_in_progress(Client& client);
// The same for only the nodes that are joining or have exited.
std::string node_in_progress(Client& client);
// The same, but waits for rest until the client's time limit expires.
std::string wait_for_rest(Client& client);

}  // namespace failsim::cli
