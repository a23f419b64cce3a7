// Replaces the functions that read a clock.
#include "tools/analysis/sweep/program/preload/polling.h"
#include "tools/analysis/sweep/program/preload/runtimes.h"

namespace failsim::preload {
namespace {

Nanoseconds read_clock(clockid_t clock) {
  count_poll();
  return time_on(clock);
}

}  // namespace

FAILSIM_REPLACEMENT int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (!is_virtual(clock) || is_null(time)) return FAILSIM_ORIGINAL(clock_gettime)(clock, time);
  const bool is_real = clock == CLOCK_MONOTONIC && is_in_dotnet(__builtin_return_address(0));
  *time = as_timespec(is_real ? read_clock_for_runtime() : read_clock(clock));
  return 0;
}

#if __GLIBC__ > 2 || __GLIBC_MINOR__ >= 31
using TimeZone = void;
#else
using TimeZone = struct timezone;
#endif

FAILSIM_REPLACEMENT int gettimeofday(timeval* time, TimeZone* zone) noexcept {
  const int result = FAILSIM_ORIGINAL(gettimeofday)(time, zone);
  if (is_attached() && !is_null(time)) *time = as_timeval(read_clock(CLOCK_REALTIME));
  return result;
}

FAILSIM_REPLACEMENT time_t time(time_t* copy) noexcept {
  if (!is_attached()) return FAILSIM_ORIGINAL(time)(copy);
  const time_t seconds = read_clock(CLOCK_REALTIME) / kSecond;
  if (copy != nullptr) *copy = seconds;
  return seconds;
}

FAILSIM_REPLACEMENT int timespec_get(timespec* time, int base) noexcept {
  if (!is_attached() || base != TIME_UTC) return FAILSIM_ORIGINAL(timespec_get)(time, base);
  *time = as_timespec(read_clock(CLOCK_REALTIME));
  return base;
}

}  // namespace failsim::preload
