// The shell of WinRS, which runs command lines as jobs.
#pragma once

#include <memory>

#include "tools/windows/gateway/shell/hosts.h"
#include "tools/windows/gateway/wsman/shell.h"

namespace failsim::remote {

// `create` is the request that opens the shell. Throws a Fault.
std::shared_ptr<Shell> open_command_shell(Hosts& hosts, const Request& create,
                                          const Computer& computer);

}  // namespace failsim::remote
