// Implements `failsim wait` and POST /v1/wait. Both functions return the command's JSON, and throw
// a Failure if the timeout expires first.
#pragma once

#include "tools/backend/control_operations.h"
#include "tools/scenario/condition.h"

namespace failsim::cli {

// event() counts the events after `since`, or by default those from now on.
json::object wait_until_met(const Client& client, const scenario::Condition& condition,
                            Duration timeout, std::optional<std::uint64_t> since);
// This is the ServeWait of every supervisor.
json::object serve_wait(const Client& client, const WaitRequest& request);

}  // namespace failsim::cli
