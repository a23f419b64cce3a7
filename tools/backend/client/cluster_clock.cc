#include "tools/backend/client/cluster_clock.h"

#include <algorithm>
#include <thread>

#include <sys/socket.h>

#include "tools/backend/client/control.h"
#include "tools/backend/client/http.h"
#include "tools/backend/client/lockstep_client.h"

namespace failsim::cli {
namespace {

// One command uses several clients, and each of them has a clock.
ClusterClock::Nanoseconds& skipped_by_thread() {
  thread_local ClusterClock::Nanoseconds skipped{0};
  return skipped;
}

thread_local ClusterClock::Nanoseconds virtual_time_of_thread{0};
thread_local std::stop_token end_of_waits;

}  // namespace

void ClusterClock::end_waits_of_thread_on(std::stop_token stop) {
  end_of_waits = std::move(stop);
}

ClusterClock::ClusterClock(ClusterDirectory directory, bool is_virtual)
    : directory_(std::move(directory)),
      is_virtual_(is_virtual),
      page_(is_virtual ? lockstep_page(directory_) : nullptr) {}

ClusterClock::TimePoint ClusterClock::now() const {
  const Nanoseconds system = std::chrono::steady_clock::now().time_since_epoch();
  return TimePoint(Nanoseconds(now_ns(system.count())));
}

std::int64_t ClusterClock::now_ns(std::int64_t system_ns) const {
  if (end_of_waits.stop_requested()) fail(Code::kOperationAborted, "The wait was canceled.", "");
  if (is_in_lockstep()) return page_->steady_ns;
  return system_ns + (is_virtual_ ? skipped_by_thread().count() : 0);
}

ClusterClock::Nanoseconds ClusterClock::wall_time() const {
  if (is_in_lockstep()) return Nanoseconds(page_->unix_ns.load());
  if (!is_virtual_) return std::chrono::system_clock::now().time_since_epoch();
  const json::object answer = command_supervisor(directory_, {{"command", "wall-time"}});
  return Nanoseconds(answer.at("ns").to_number<std::int64_t>());
}

ClusterClock::Nanoseconds ClusterClock::time_waited() const {
  const Nanoseconds all = now().time_since_epoch();  // It throws if the wait was canceled.
  return is_virtual_ && !is_in_lockstep() ? virtual_time_of_thread : all;
}

void ClusterClock::has_waited(TimePoint began, Nanoseconds virtual_time) const {
  skipped_by_thread() += std::max(began + virtual_time - now(), Nanoseconds(0));
  virtual_time_of_thread += virtual_time;
}

void ClusterClock::sleep(Nanoseconds duration, const std::function<void(Nanoseconds)>& progress) {
  for (Nanoseconds passed(0); passed < duration;) {
    passed += pass(duration - passed, false);
    if (progress) progress(passed);
  }
}

void ClusterClock::pause_observer(Nanoseconds duration) {
  is_in_lockstep() ? sleep(duration) : std::this_thread::sleep_for(duration);
}

void ClusterClock::wait_for_change(Nanoseconds pause, Nanoseconds most) {
  if (is_virtual_)
    pause = std::max<Nanoseconds>(std::chrono::milliseconds(250), unchanged_for_ / 4);
  pass(std::clamp(most, Nanoseconds(0), pause), true);
}

ClusterClock::Nanoseconds ClusterClock::pass(Nanoseconds most, bool ends_at_change) {
  const TimePoint began = now();
  if (!is_virtual_) {
    std::this_thread::sleep_for(std::min<Nanoseconds>(most, std::chrono::milliseconds(250)));
    return now() - began;
  }
  if (is_in_lockstep()) {
    const LockstepConnection connection(directory_);
    const std::stop_callback cancel(
        end_of_waits, [&connection] { ::shutdown(connection.descriptor(), SHUT_RDWR); });
    connection.wait({.value = (began + most).time_since_epoch().count(),
                     .ends_at_change = ends_at_change,
                     .is_from_sweep = is_sweep_process()});
    const Nanoseconds passed = now() - began;
    unchanged_for_ = ends_at_change && passed >= most ? unchanged_for_ + passed : Nanoseconds(0);
    return passed;
  }
  const json::object answer = command_supervisor(
      directory_,
      {{"command", "time-run"}, {"ns", most.count()}, {"ends_at_change", ends_at_change}});
  const Nanoseconds passed(answer.at("ns").to_number<std::int64_t>());
  skipped_by_thread() += passed - (now() - began);
  virtual_time_of_thread += passed;
  unchanged_for_ = answer.at("has_changed").as_bool() ? Nanoseconds(0) : unchanged_for_ + passed;
  return passed;
}

}  // namespace failsim::cli
