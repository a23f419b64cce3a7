// Creates the temporary clusters of a sweep or of a single run.
#pragma once

#include <cstdint>
#include <functional>
#include <list>

#include "tools/analysis/sweep/runner.h"

namespace failsim::cli::sweep {

// Throws a Failure if the program cannot be started, or if the report could not be written.
void check_before_start(const Options& options);

// Starts a cluster for each job. It returns in a child process, whose parent removes the clusters
// when the child exits. So the process must have no other threads yet. `before_setup` may start
// some.
std::list<Runner> start_runners(const Options& options, std::int64_t start_time_ns,
                                const std::function<void()>& before_setup = nullptr);

}  // namespace failsim::cli::sweep
