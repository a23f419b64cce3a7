// The service of `failsim up --winrm`: WS-Management at /wsman.
#pragma once

#include "node/base/address.h"
#include "tools/backend/client/directory.h"

namespace failsim::remote {

// Serves until SIGTERM or SIGINT, then exits the process. DIR/winrm.json exists while it listens.
// It listens at `at`, with TLS unless that is on the loopback, and at the addresses of listeners.h.
// Call it before any thread is started.
[[noreturn]] void serve_winrm(const cli::ClusterDirectory& directory, const node::Endpoint& at,
                              std::uint64_t sandbox_memory);

}  // namespace failsim::remote
