// Replaces the timed waits for mutexes, read-write locks and the end of a thread. The kernel would
// take their virtual deadlines for real ones.
#include <pthread.h>

#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {
namespace {

// `original` takes the arguments and a time of CLOCK_REALTIME, and returns an error number.
template <typename Function, typename... Arguments>
int acquire_until(clockid_t clock, const timespec* time, Function original,
                  Arguments... arguments) {
  if (!is_clock_of_locks(clock)) return EINVAL;
  if (!is_valid(time)) return original(arguments..., time);
  if (!is_attached()) {
    const timespec real = on_real_wall_clock(clock, *time);
    return original(arguments..., &real);
  }
  constexpr timespec kPast = {};
  const Nanoseconds deadline = deadline_at(clock, *time);
  int result = original(arguments..., &kPast);
  while (result == ETIMEDOUT && now() < deadline)
    result = original(arguments..., Timeout(deadline).real_deadline());
  return result;
}

}  // namespace

FAILSIM_REPLACEMENT int pthread_mutex_clocklock(pthread_mutex_t* mutex, clockid_t clock,
                                                const timespec* time) noexcept {
  return acquire_until(clock, time, FAILSIM_ORIGINAL(pthread_mutex_timedlock), mutex);
}

FAILSIM_REPLACEMENT int pthread_mutex_timedlock(pthread_mutex_t* mutex,
                                                const timespec* time) noexcept {
  return pthread_mutex_clocklock(mutex, CLOCK_REALTIME, time);
}

FAILSIM_REPLACEMENT int pthread_rwlock_clockrdlock(pthread_rwlock_t* lock, clockid_t clock,
                                                   const timespec* time) noexcept {
  return acquire_until(clock, time, FAILSIM_ORIGINAL(pthread_rwlock_timedrdlock), lock);
}

FAILSIM_REPLACEMENT int pthread_rwlock_timedrdlock(pthread_rwlock_t* lock,
                                                   const timespec* time) noexcept {
  return pthread_rwlock_clockrdlock(lock, CLOCK_REALTIME, time);
}

FAILSIM_REPLACEMENT int pthread_rwlock_clockwrlock(pthread_rwlock_t* lock, clockid_t clock,
                                                   const timespec* time) noexcept {
  return acquire_until(clock, time, FAILSIM_ORIGINAL(pthread_rwlock_timedwrlock), lock);
}

FAILSIM_REPLACEMENT int pthread_rwlock_timedwrlock(pthread_rwlock_t* lock,
                                                   const timespec* time) noexcept {
  return pthread_rwlock_clockwrlock(lock, CLOCK_REALTIME, time);
}

FAILSIM_REPLACEMENT int pthread_clockjoin_np(pthread_t thread, void** result, clockid_t clock,
                                             const timespec* time) {
  return acquire_until(clock, time, FAILSIM_ORIGINAL(pthread_timedjoin_np), thread, result);
}

FAILSIM_REPLACEMENT int pthread_timedjoin_np(pthread_t thread, void** result,
                                             const timespec* time) {
  return pthread_clockjoin_np(thread, result, CLOCK_REALTIME, time);
}

}  // namespace failsim::preload
