// The shell of PowerShell remoting. It has a sandboxed PowerShell of its own, and relays the
// protocol's fragments between WS-Management and that process without changing them.
#pragma once

#include <memory>

#include "tools/windows/gateway/shell/hosts.h"
#include "tools/windows/gateway/wsman/shell.h"

namespace failsim::remote {

// `create` is the request that opens the shell. This returns before PowerShell has started.
std::shared_ptr<Shell> open_remoting_shell(Hosts& hosts, const Request& create,
                                           const Computer& computer);

}  // namespace failsim::remote
