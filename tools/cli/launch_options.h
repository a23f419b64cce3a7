// Declares and reads the options that describe a cluster, for `up` and `fault sweep`.
#pragma once

#include <vector>

#include "tools/backend/launcher.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

inline constexpr const char* kVirtualClusterNote =
    "This cluster is virtual: time skips ahead while a client waits, and it keeps nothing but "
    "its logs and events after "
    "'failsim down'.";

std::vector<Argument> up_arguments();
Argument realistic_option();
Argument s2d_option();

// These declare and read --sandbox-memory, which `ssh-command` has, too.
Argument sandbox_memory_option();
std::uint64_t sandbox_memory(const Arguments& arguments);

// Reads --exit-with, or else FAILSIM_EXIT_WITH. Throws a usage error unless that process is
// running.
std::optional<ProcessMark> exit_with_process(const Arguments& arguments);

// Throws a usage error if an option is invalid. A command may declare only some of the options.
LaunchOptions launch_options(const Context& context, const Arguments& arguments);

}  // namespace failsim::cli
