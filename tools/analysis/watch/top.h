// `failsim top`: the dashboard in a terminal.
#pragma once

#include "tools/backend/client/client.h"
#include "tools/backend/client/output.h"

namespace failsim::watch {

// Runs until q is pressed. Without a terminal, or with JSON output, it prints the cluster once.
void top(cli::Client& client, cli::Output& output);

}  // namespace failsim::watch
