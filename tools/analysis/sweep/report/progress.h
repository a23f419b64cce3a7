// Shows the progress of a sweep, with an estimate of the time left.
#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "tools/backend/client/output.h"

namespace failsim::cli::sweep {

// A terminal gets one line that is redrawn, and a log gets a line now and then. Both get a line for
// the first run of each finding. Several threads may call the methods at once.
class SweepProgress {
 public:
  using Clock = std::chrono::steady_clock;

  // It writes to standard error. The budget counts from `now`.
  SweepProgress(bool is_enabled, std::optional<std::chrono::milliseconds> budget,
                Clock::time_point now = Clock::now());

  void status(const std::string& text);  // Only a terminal shows it, until the next call.
  void say(const std::string& line);
  void plan(std::size_t more_runs, Clock::time_point now = Clock::now());
  void finished(const json::object& run, Clock::time_point now = Clock::now());

 private:
  std::string time_left(Clock::time_point now) const;

  std::mutex mutex_;
  Progress output_;
  std::optional<Clock::time_point> deadline_;
  Clock::time_point began_;
  Clock::time_point last_line_;
  std::size_t planned_ = 0;
  std::size_t finished_ = 0;
  std::size_t failed_ = 0;
  std::size_t inconclusive_ = 0;
  std::set<std::string> causes_;
};

}  // namespace failsim::cli::sweep
