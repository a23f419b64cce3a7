// Tells a fault sweep that a command could not make its change, which the sweep cannot see if the
// command has sent no request (tools/analysis/sweep/program/missing_commands.h).
#pragma once

#include <string>

#include "tools/base/errors.h"

namespace failsim::cli {

// It does nothing outside a sweep's run, or if the verb changes nothing. `object` may be empty.
void note_failed_command(const std::string& verb, const std::string& object, const Error& error);

}  // namespace failsim::cli
