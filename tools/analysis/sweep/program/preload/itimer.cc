// Replaces the functions of ITIMER_REAL. The backend keeps that timer and sends its signal, so it
// works with any signal mask, and continues after execve().
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {
namespace {

bool is_valid_duration(const timeval& time) {
  return time.tv_sec >= 0 && time.tv_usec >= 0 && time.tv_usec < kSecond / kMicrosecond;
}

// Returns false if the kernel has to keep the timer.
bool ask_for_itimer(int which, const lockstep::Message& message, itimerval* setting) {
  lockstep::Reply reply;
  if (!is_attached() || which != ITIMER_REAL || !ask_backend(message, reply)) return false;
  if (setting != nullptr)
    *setting = {as_timeval(reply.interval_ns), as_timeval(reply.left_ns + kMicrosecond - 1)};
  return true;
}

}  // namespace

FAILSIM_REPLACEMENT int getitimer(int which, itimerval* setting) noexcept {
  if (setting != nullptr && ask_for_itimer(which, {.verb = lockstep::Verb::kGetItimer}, setting))
    return 0;
  return FAILSIM_ORIGINAL(getitimer)(which, setting);
}

// Linux takes a null setting for one that disarms the timer.
FAILSIM_REPLACEMENT int setitimer(int which, const itimerval* setting, itimerval* before) noexcept {
  const itimerval wanted = setting == nullptr ? itimerval{} : *setting;
  if (!is_valid_duration(wanted.it_value) || !is_valid_duration(wanted.it_interval))
    return fail_with(EINVAL);
  const lockstep::Message message = {.value = nanoseconds_in(wanted.it_value),
                                     .verb = lockstep::Verb::kSetItimer,
                                     .interval = nanoseconds_in(wanted.it_interval)};
  if (ask_for_itimer(which, message, before)) return 0;
  return FAILSIM_ORIGINAL(setitimer)(which, setting, before);
}

// Linux rounds to the nearest second, but never to 0 for a timer that is armed.
FAILSIM_REPLACEMENT unsigned alarm(unsigned seconds) noexcept {
  const itimerval setting = {{}, {seconds, 0}};
  itimerval before = {};
  setitimer(ITIMER_REAL, &setting, &before);
  const Nanoseconds left = nanoseconds_in(before.it_value);
  return left > 0 && left < kSecond ? 1 : static_cast<unsigned>((left + kSecond / 2) / kSecond);
}

FAILSIM_REPLACEMENT useconds_t ualarm(useconds_t delay, useconds_t interval) noexcept {
  const itimerval setting = {{0, interval}, {0, delay}};
  itimerval before = {};
  if (setitimer(ITIMER_REAL, &setting, &before) != 0) return static_cast<useconds_t>(-1);
  return static_cast<useconds_t>(nanoseconds_in(before.it_value) / kMicrosecond);
}

}  // namespace failsim::preload
