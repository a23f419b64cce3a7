// Declares and reads the options that `fault sweep` and `run` share.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

// Returns the shared arguments, followed by `more`.
std::vector<Argument> program_arguments(const std::vector<Argument>& more);

// Throws a usage error if an option is invalid. `verb` is "fault sweep" or "run".
sweep::Options program_options(Context& context, const Arguments& arguments,
                               const std::string& verb);

// Reads a duration from 1 ms to `most`.
std::chrono::milliseconds sweep_time(const Arguments& arguments, const std::string& option,
                                     Duration most);

}  // namespace failsim::cli
