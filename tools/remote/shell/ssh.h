// The forced command of an SSH key: sshd has let the client in, and says what he asked for.
#pragma once

#include "tools/remote/accounts.h"

namespace failsim::remote {

// Ends the process with the status of that command. To be called before there are threads.
[[noreturn]] void serve_ssh(const cli::ClusterDirectory& directory, Role role);

}  // namespace failsim::remote
