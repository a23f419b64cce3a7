// Shows the progress of a sweep, with an estimate of the time left.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <list>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>

#include "tools/backend/client/output.h"

namespace failsim::cli::sweep {

// A terminal gets one line that is redrawn, and a log gets a line at least every ten seconds. Both
// get a line for the first run of each finding. Several threads may call the methods at once.
class SweepProgress {
 public:
  using Clock = std::chrono::steady_clock;

  // It writes to standard error. The budget counts from the start of the first case.
  SweepProgress(bool is_enabled, std::optional<std::chrono::milliseconds> budget, std::size_t jobs,
                Clock::time_point now = Clock::now());

  // Starts a thread that calls refresh() every second, as long as this object exists.
  void keep_showing();
  void refresh(Clock::time_point now = Clock::now());

  // The text says what the sweep does until the next case starts.
  void status(const std::string& text, Clock::time_point now = Clock::now());
  void say(const std::string& line);
  void plan(std::size_t more_runs);
  void started(const std::string& name, Clock::time_point now = Clock::now());
  void finished(const json::object& run, Clock::time_point now = Clock::now());

 private:
  struct Activity {
    std::string name;
    Clock::time_point since;
  };

  void show(Clock::time_point now);
  std::string count_text() const;
  std::string state_text(Clock::time_point now) const;
  std::string time_left(Clock::time_point now) const;

  std::mutex mutex_;
  Progress output_;
  const std::size_t jobs_;
  std::optional<std::chrono::milliseconds> budget_;
  std::optional<Clock::time_point> deadline_;
  Clock::time_point last_line_;
  Activity status_;
  std::list<Activity> running_;                   // The oldest case comes first.
  std::deque<Clock::duration> latest_durations_;  // These are the times of the latest cases.
  std::size_t planned_ = 0;
  std::size_t finished_ = 0;
  std::size_t failed_ = 0;
  std::size_t inconclusive_ = 0;
  std::set<std::string> causes_;
  std::jthread refresher_;  // It is the last member, so that it ends first.
};

}  // namespace failsim::cli::sweep
