// The program of `--script`: a PowerShell file that runs in the gateway's sandbox.
#pragma once

#include <memory>

#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// Throws a usage error that begins with `name` unless the file can be read.
void check_readable_file(const std::string& name, const fs::path& file);

// Throws a Failure if the file, its folder, PowerShell or the sandbox cannot be used. It needs no
// cluster.
void check_script(const Options& options);

// If its worker process dies, that run throws a Failure, and the next run starts another worker.
// The script gets none of the variables of ProgramStart, because they describe this machine.
std::unique_ptr<Program> make_script_program(const Options& options,
                                             const ClusterDirectory& directory);

}  // namespace failsim::cli::sweep
