#include "tools/backend/virtual/virtual_clock.h"

#include "cluster/base/units.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kTimeSlice{20};
constexpr std::chrono::milliseconds kStepForWaitingClient{2};
constexpr std::uint64_t kEventsBetweenClockReads = 64;

}  // namespace

Duration VirtualClock::skip(Duration most, const std::function<bool()>& is_done) {
  const Time began = world_.now();
  const RealClock::time_point began_really = RealClock::now();
  sim::EventQueue& queue = world_.queue();
  for (Time end = began + most; queue.run_next(end);) {
    if (std::exchange(has_news_, false)) {
      follow_();
      if (is_done()) end = world_.now();
    }
    if (queue.executed() % kEventsBetweenClockReads == 0 &&
        RealClock::now() > began_really + kTimeSlice)
      end = world_.now();
  }
  return world_.now() - began;
}

VirtualClock::RealClock::time_point VirtualClock::advance(const std::function<TimeNeed()>& need) {
  const RealClock::time_point now = RealClock::now();
  const std::chrono::nanoseconds passed = now - std::exchange(advanced_at_, now);
  const auto is_skip_over = [&need] { return need() != TimeNeed::kSkip; };
  if (!is_paused_ || last_need_ == TimeNeed::kRealTime) skip(passed.count(), [] { return false; });
  if (!is_skip_over()) skip(kMaximumDuration, is_skip_over);
  last_need_ = need();
  if (last_need_ == TimeNeed::kSkip) return now;
  return now + (last_need_ == TimeNeed::kNone ? kTimeSlice : kStepForWaitingClient);
}

}  // namespace failsim::cli
