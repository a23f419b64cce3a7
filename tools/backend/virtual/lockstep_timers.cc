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
  return {.due = message.value, .end = send, .process = process};
}

lockstep::Reply IntervalTimers::setting(const Lockstep& clock, pid_t process) const {
  const auto timer = timers_.find(process);
  const Time due = timer == timers_.end() ? kNever : clock.due_of(timer->second.wait);
  if (due == kNever) return {clock.now()};
  return {clock.now(), std::max<Duration>(due - clock.now(), 1), timer->second.interval};
}

void IntervalTimers::set(Lockstep& clock, pid_t process, Duration delay, Duration interval) {
  if (const auto previous = timers_.extract(process)) clock.cancel(previous.mapped().wait);
  if (delay <= 0) return;
  const auto expire = [this, &clock, process, interval] {
    send_timer_signal(clock, process, SIGALRM, 0);
    set(clock, process, interval, interval);
  };
  const Time due = clock.now() + std::min(delay, kNever / 2);
  timers_[process] = {clock.add({.due = due, .end = expire, .process = process}), interval};
}

}  // namespace failsim::cli
