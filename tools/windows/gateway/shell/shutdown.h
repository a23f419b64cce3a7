// Shuts down or restarts a node for a script. The gateway does this in the background, because the
// script may end with the node.
#pragma once

#include <string_view>

#include "tools/windows/gateway/access.h"

namespace failsim::remote {

// Scripts send the request to this target, which the nodes do not serve.
inline constexpr std::string_view kShutdownTarget = "/v1/shutdown";

// Takes {"computer", "action": "stop" | "restart" | "abort", "delay_seconds"}, and returns at once.
// The actions "stop-cluster" and "start-cluster" need no computer, and return when they are done.
// The action "check" only checks that the account may stop nodes.
// Throws a cli::Failure with the error that Windows has. A later failure is written to the log.
json::value request_shutdown(const Access& access, const json::object& request);

// Returns when no shutdown is pending or in progress.
void wait_for_shutdowns();

}  // namespace failsim::remote
