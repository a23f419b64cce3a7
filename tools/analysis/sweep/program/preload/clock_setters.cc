// Replaces the functions that set or adjust a clock.
//
// A time that the program has read is virtual, so it must not reach the computer's clock. A change
// fails with EPERM, as it does for an ordinary user, and a query goes to the kernel. For programs
// that bypass this library, see tools/backend/program/host_capabilities.h.
#include <sys/timex.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {
namespace {

bool is_clock_query(const timex* request) {
  return request == nullptr || request->modes == 0 || request->modes == ADJ_OFFSET_SS_READ;
}

}  // namespace

FAILSIM_REPLACEMENT int clock_settime(clockid_t clock, const timespec* time) noexcept {
  return is_attached() ? fail_with(EPERM) : FAILSIM_ORIGINAL(clock_settime)(clock, time);
}

FAILSIM_REPLACEMENT int settimeofday(const timeval* time, const struct timezone* zone) noexcept {
  return is_attached() ? fail_with(EPERM) : FAILSIM_ORIGINAL(settimeofday)(time, zone);
}

// Since glibc 2.31, only programs that were linked earlier can find the original.
FAILSIM_REPLACEMENT int stime(const time_t* seconds) noexcept {
  if (is_null(seconds)) return fail_with(EINVAL);
  const timespec time = {*seconds, 0};
  return clock_settime(CLOCK_REALTIME, &time);
}

FAILSIM_REPLACEMENT int adjtime(const timeval* change, timeval* remaining) noexcept {
  if (is_attached() && change != nullptr) return fail_with(EPERM);
  return FAILSIM_ORIGINAL(adjtime)(change, remaining);
}

FAILSIM_REPLACEMENT int clock_adjtime(clockid_t clock, timex* request) noexcept {
  if (is_attached() && !is_clock_query(request)) return fail_with(EPERM);
  return FAILSIM_ORIGINAL(clock_adjtime)(clock, request);
}

FAILSIM_REPLACEMENT int adjtimex(timex* request) noexcept {
  if (is_attached() && !is_clock_query(request)) return fail_with(EPERM);
  return FAILSIM_ORIGINAL(adjtimex)(request);
}

FAILSIM_REPLACEMENT int ntp_adjtime(timex* request) noexcept {
  return adjtimex(request);
}

}  // namespace failsim::preload
