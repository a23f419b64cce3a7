// Implements the forced command of an SSH key. sshd has authenticated the client and passes on the
// command that the client requested.
#pragma once

#include "tools/windows/gateway/accounts.h"

namespace failsim::remote {

// Ends the process with the status of that command. To be called before there are threads.
[[noreturn]] void serve_ssh(const cli::ClusterDirectory& directory, Role role,
                            std::uint64_t sandbox_memory);

}  // namespace failsim::remote
