// The program of `-- COMMAND`, which runs unconfined on the user's machine.
#pragma once

#include <filesystem>
#include <memory>

#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// The program keeps its own files in `folder`, which must exist. `options` must outlive it.
std::unique_ptr<Program> command_program(const Options& options,
                                         const std::filesystem::path& folder);

// Runs an auxiliary command, such as that of --check, on the cluster's clock and without input.
ProgramEnd run_command(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit, RunClock& clock,
                       const std::filesystem::path& folder, Secrets& secrets);

}  // namespace failsim::cli::sweep
