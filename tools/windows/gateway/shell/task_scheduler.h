// Runs scheduled tasks in sandboxes of their own: the start-up tasks of a computer that has booted,
// and a task that has a lower role than the script that starts it. A task ends with its computer.
// The gateway has one scheduler, whose threads run until the process exits.
#pragma once

#include <string_view>

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/shell/sandbox.h"

namespace failsim::remote {

// Scripts send the request to this target, which the nodes do not serve.
inline constexpr std::string_view kStartTaskTarget = "/v1/start-task";

// Must be called once, before any script runs. Only one process of a cluster may watch the boots.
void open_task_scheduler(const cli::ClusterDirectory& directory, const Sandbox& sandbox,
                         bool watches_boots);

// Takes {"computer", "name"}, and returns when the task is recorded as running. The task gets its
// own role or that of the account, whichever is lower. Throws a cli::Failure.
json::value request_task_start(Access& access, const json::object& request);

// Must be called with the body of a script's request before it is sent. A task that is registered
// just after a boot then waits for the next boot.
void notice_boots_before(const json::object& body);

}  // namespace failsim::remote
