// `failsim top`: the dashboard in a terminal.
#pragma once

#include <string>

#include "tools/backend/client/client.h"
#include "tools/backend/client/output.h"

namespace failsim::watch {

// Runs until q is pressed. Without a terminal, or with JSON output, it prints the cluster once.
// It shows the nodes and VMs that match `filter` (see top_rows).
void top(cli::Client& client, cli::Output& output, const std::string& filter);

}  // namespace failsim::watch
