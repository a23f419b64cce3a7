#include "tools/backend/client/cluster_clock.h"

#include <algorithm>
#include <thread>

#include "tools/backend/client/control.h"

namespace failsim::cli {
namespace {

// One command uses several clients, and each of them has a clock.
ClusterClock::Nanoseconds& skipped_by_thread() {
  thread_local ClusterClock::Nanoseconds skipped{0};
  return skipped;
}

}  // namespace

ClusterClock::Nanoseconds ClusterClock::skipped() const {
  return is_virtual_ ? skipped_by_thread() : Nanoseconds(0);
}

ClusterClock::Nanoseconds ClusterClock::wall_time() const {
  if (!is_virtual_) return std::chrono::system_clock::now().time_since_epoch();
  const json::object answer = command_supervisor(directory_, {{"command", "wall-time"}});
  return Nanoseconds(answer.at("ns").to_number<std::int64_t>());
}

void ClusterClock::has_waited_until(TimePoint time) const {
  skipped_by_thread() += std::max(time - now(), Nanoseconds(0));
}

void ClusterClock::sleep(Nanoseconds duration, const std::function<void(Nanoseconds)>& progress) {
  for (Nanoseconds passed(0); passed < duration;) {
    passed += pass(duration - passed, false);
    if (progress) progress(passed);
  }
}

void ClusterClock::wait_for_change(Nanoseconds pause, TimePoint deadline) {
  if (is_virtual_)
    pause = std::max<Nanoseconds>(std::chrono::milliseconds(250), unchanged_for_ / 4);
  const Nanoseconds most = std::clamp(deadline - now(), Nanoseconds(0), pause);
  pass(most, true);
}

ClusterClock::Nanoseconds ClusterClock::pass(Nanoseconds most, bool ends_at_change) {
  const TimePoint began = now();
  if (!is_virtual_) {
    std::this_thread::sleep_for(std::min<Nanoseconds>(most, std::chrono::milliseconds(250)));
    return now() - began;
  }
  const json::object answer = command_supervisor(
      directory_,
      {{"command", "time-run"}, {"ns", most.count()}, {"ends_at_change", ends_at_change}});
  const Nanoseconds passed(answer.at("ns").to_number<std::int64_t>());
  skipped_by_thread() += passed - (now() - began);
  unchanged_for_ = answer.at("has_changed").as_bool() ? Nanoseconds(0) : unchanged_for_ + passed;
  return passed;
}

}  // namespace failsim::cli
