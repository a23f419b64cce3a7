// Gets the list of problems for a command.
#pragma once

#include "tools/backend/client/client.h"
#include "tools/backend/client/problem_list.h"

namespace failsim::cli {

// Asks the node that answered last. If that yields no list, the result says so in a problem of its
// own, and is therefore never empty.
ProblemList read_problems(Client& client);
// Also reports what no single node can know. `view` is a result of cluster_view().
ProblemList read_problems(Client& client, const json::object& view);

}  // namespace failsim::cli
