// Runs the commands that stop and start computers for a script. A node cannot run them, because it
// may be the one that stops, and no other may be running.
#pragma once

#include <string_view>

#include "tools/windows/gateway/access.h"

namespace failsim::remote {

// Scripts send the request to this target, which the nodes do not serve.
inline constexpr std::string_view kShutdownTarget = "/v1/shutdown";

// Takes {"words": ["node", "restart", ...]}, and returns when that command has ended. With
// {"awaited": [NODE...], "seconds"}, it waits until those computers are on. With neither, it only
// checks that the account may stop nodes. Throws the command's error as a cli::Failure.
json::value request_shutdown(const Access& access, const json::object& request);

}  // namespace failsim::remote
