#include "tools/backend/virtual/lockstep_timers.h"

#include <algorithm>
#include <csignal>
#include <cstring>

#include <sys/syscall.h>
#include <unistd.h>

namespace failsim::cli {
namespace {

// The process may have ended, and its ID may then belong to a stranger.
void send_timer_signal(Lockstep& clock, pid_t process, int signal, std::int64_t value) {
  if (!clock.programs().shares_clock(process)) return;
  siginfo_t information = {};
  information.si_signo = signal;
  information.si_code = SI_TIMER;
  std::memcpy(&information.si_value, &value, sizeof information.si_value);
  ::syscall(SYS_rt_sigqueueinfo, process, signal, &information);
}

}  // namespace

Lockstep::Wait signal_wait(Lockstep& clock, pid_t process, const lockstep::Message& message) {
  const auto send = [&clock, process, message] {
    send_timer_signal(clock, process, static_cast<int>(message.signal), message.data);
  };
  return {.due = message.value, .end = send, .process = process, .interval = message.interval};
}

lockstep::Reply IntervalTimers::setting(const Lockstep& clock, pid_t process) const {
  const auto timer = waits_.find(process);
  const Lockstep::Wait* const wait = timer == waits_.end() ? nullptr : clock.find(timer->second);
  if (wait == nullptr) return {clock.now()};
  return {clock.now(), std::max<Duration>(wait->due - clock.now(), 1), wait->interval};
}

void IntervalTimers::set(Lockstep& clock, pid_t process, Duration delay, Duration interval) {
  if (const auto previous = waits_.extract(process)) clock.cancel(previous.mapped());
  if (delay <= 0) return;
  const Time due = clock.now() + std::min(delay, kNever / 2);
  waits_[process] = clock.add(
      signal_wait(clock, process, {.value = due, .interval = interval, .signal = SIGALRM}));
}

}  // namespace failsim::cli
