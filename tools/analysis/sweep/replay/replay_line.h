// Writes the command that repeats a run.
#pragma once

#include <string>
#include <string_view>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

// Quotes a word for the shell. The result has no control character, so it survives being printed
// and pasted.
std::string pastable_word(std::string_view word);

// Returns the options and arguments that repeat a run, with placeholders for secrets.
std::string replay_options(const Options& options);

// `name` is the name of the case, and `report` has the baseline.
std::string replay_line(const Options& options, const std::string& name, const fs::path& report);

}  // namespace failsim::cli::sweep
