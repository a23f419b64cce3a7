// The service of `failsim up --winrm`: WS-Management at /wsman.
#pragma once

#include "node/address.h"
#include "tools/client/directory.h"

namespace failsim::remote {

// Serves until SIGTERM or SIGINT, and ends the process then. DIR/winrm.json is there meanwhile.
// Beyond the loopback it speaks TLS only. To be called before there are threads.
[[noreturn]] void serve_winrm(const cli::ClusterDirectory& directory, const node::Endpoint& at);

}  // namespace failsim::remote
