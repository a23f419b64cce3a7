// Runs what the user has added to the program: --setup, --expect and --check.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/run.h"
#include "tools/analysis/sweep/run_clock.h"
#include "tools/backend/client/client.h"
#include "tools/scenario/condition.h"

namespace failsim::cli::sweep {

// Throws a usage error if the text is not a condition of a running cluster.
scenario::Condition user_condition(const std::string& text, const ClusterNames& names);
// Throws a Failure if a condition is invalid, or if --always names an object that does not exist.
void check_conditions(const Client& client, const Options& options);

// Throws a Failure unless the command of --setup succeeds. `folder` is that of the runner.
void run_setup(const Client& client, const Options& options, const Environment& environment,
               const fs::path& folder);

// The conditions count the events after `since`.
std::vector<Problem> failed_expectations(const Client& client, const Options& options,
                                         std::uint64_t since);
// `exit` is the exit code of the program.
std::vector<Problem> failed_checks(RunClock& clock, const Options& options, Environment environment,
                                   const fs::path& folder, int exit);

}  // namespace failsim::cli::sweep
