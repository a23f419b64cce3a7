// Chooses the time limits of a run, and runs the program within them.
#pragma once

#include <chrono>
#include <optional>
#include <stop_token>
#include <vector>

#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// On real processes, this limits --setup, --check, and a run without a baseline.
inline constexpr std::chrono::minutes kCommandTimeLimit{5};

// The program takes this long without faults.
struct UsualDuration {
  std::chrono::milliseconds on_cluster_clock{0};
  std::chrono::milliseconds real{0};
};

struct TimeLimit {
  std::chrono::milliseconds on_cluster_clock{0};
  // Virtual time hardly skips for a program that waits for something else. From this real time on,
  // the run has to keep pace.
  std::optional<std::chrono::milliseconds> real = {};
  // The program may poll for this long while nothing happens (faults/stall_detector.h).
  std::optional<std::chrono::milliseconds> stall = {};
};

// `added` is how long the faults of the run may delay a patient program.
TimeLimit time_limit_of(const Options& options, const std::optional<UsualDuration>& usual,
                        std::chrono::milliseconds added);

// Returns true if a run that has simulated so much will reach `limit` in bearable real time.
bool keeps_pace(std::chrono::duration<double> simulated, std::chrono::duration<double> real,
                std::chrono::duration<double> limit);

// Turns the end of a program that was killed for exceeding `limit.stall` into a hang.
void mark_as_stalled(ProgramEnd& end, const TimeLimit& limit);

// This sets the limit and the stop token of `start`.
std::vector<ProgramEnd> run_within(const TimeLimit& limit, Program& program, RunClock& clock,
                                   ProgramStart start, std::stop_source& kill);

}  // namespace failsim::cli::sweep
