// The supervisor's restart policy for a child process: restart it immediately, but pause between
// attempts if it is in a crash loop.
#pragma once

#include <chrono>
#include <optional>

namespace failsim::cli {

class RestartBackoff {
 public:
  using Clock = std::chrono::steady_clock;

  // The pause is short so that the child recovers soon after a full disk has free space again.
  static constexpr std::chrono::seconds kPause{2};

  // Records an exit. Returns true once, when a crash loop is detected.
  bool ended(Clock::time_point started, Clock::time_point now) {
    quick_deaths_ = now - started < kQuickDeath ? quick_deaths_ + 1 : 0;
    due_ = quick_deaths_ < kQuickDeathsAllowed ? now : now + kPause;
    return quick_deaths_ == kQuickDeathsAllowed;
  }

  // The time of the next restart, or nothing while the child is running.
  std::optional<Clock::time_point> due() const { return due_; }

  // Calls `start` if the time has come; if that throws, it is due again after the pause.
  template <typename Start>
  void start_when_due(Clock::time_point now, const Start& start) {
    if (!due_ || now < *due_) return;
    due_ = now + kPause;
    start();
    due_.reset();
  }

 private:
  static constexpr std::chrono::seconds kQuickDeath{1};  // of one that will not do better at once
  static constexpr int kQuickDeathsAllowed = 5;

  int quick_deaths_ = 0;  // in a row
  std::optional<Clock::time_point> due_;
};

}  // namespace failsim::cli
