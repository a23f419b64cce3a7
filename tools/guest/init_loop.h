// What init does once the computer is built: it runs the program and its healthchecks, and reaps.
//
// The program has ended when its last process has, or when its first one fails. Init is never
// paused, so it has no timer, and starts something only when the keeper says so (init.h).
#pragma once

#include "tools/guest/init.h"

namespace failsim::cli::guest {

// Returns the program's exit code. If the keeper closes the channel, it kills all processes.
int supervise_program(const BootPlan& plan, int channel);

}  // namespace failsim::cli::guest
