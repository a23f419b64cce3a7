// The one clock of a node, when it runs at another rate.
#include <gtest/gtest.h>

#include "node/base/boottime.h"

namespace failsim::node {
namespace {

// Time that passes by the true clock, in a loop: nothing here can be told the time.
void pass(Duration duration) {
  const Time until = true_boottime_now() + duration;
  while (true_boottime_now() < until) {
  }
}

// The node's clock, read between two readings of the true clock. The tests use both bounds, because
// the thread can be descheduled between any two readings.
struct Reading {
  Time true_before = true_boottime_now();
  Time shown = boottime_now();
  Time true_after = true_boottime_now();

  Duration least_ahead() const { return shown - true_after; }
  Duration most_ahead() const { return shown - true_before; }
};

TEST(ClockDrift, AFastClockGainsAndKeepsWhatItHasGained) {
  const Reading start;
  set_clock_drift(100'000);
  pass(50 * kMillisecond);
  set_clock_drift(0);
  const Reading gained;
  EXPECT_GE(gained.most_ahead() - start.least_ahead(), 5 * kMillisecond);
  pass(5 * kMillisecond);
  const Reading later;
  EXPECT_LE(later.least_ahead(), gained.most_ahead()) << "It gains no more.";
  EXPECT_GE(later.most_ahead(), gained.least_ahead()) << "It keeps what it has gained.";
}

TEST(ClockDrift, ATimerIsSetToTheTimeAtWhichThisClockWillReadIt) {
  constexpr Duration kRoundingNanoseconds = 10;
  set_clock_drift(-100'000);
  const Reading now;
  const Time due = true_boottime_of(now.shown + 90 * kMillisecond);
  EXPECT_GE(due, now.true_before + 100 * kMillisecond - kRoundingNanoseconds);
  EXPECT_LE(due, now.true_after + 100 * kMillisecond + kRoundingNanoseconds);
  set_clock_drift(0);
  EXPECT_EQ(true_boottime_of(kNever), kNever);
}

}  // namespace
}  // namespace failsim::node
