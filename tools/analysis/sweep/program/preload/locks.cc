// Replaces the timed waits for semaphores, condition variables and futexes.
#include <cstdarg>

#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <threads.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/runtimes.h"
#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {

#if __GLIBC__ == 2 && __GLIBC_MINOR__ < 30
FAILSIM_REPLACEMENT int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                               clockid_t clock, const timespec* time);
#endif

namespace {

// After this wait, a thread of Python takes the interpreter's lock from one that is computing.
constexpr Nanoseconds kPythonSwitchInterval = 5 * kMillisecond;

// A condition variable does not reveal its clock, but the size of a time shows which one it is.
clockid_t likely_clock_of(const timespec& time) {
  return nanoseconds_in(time) < time_on(CLOCK_REALTIME) / 2 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

// The spin locks of .NET back off with Sleep(1), which must take no virtual time. A thread that
// keeps doing that is waiting for time to pass.
class Backoff {
 public:
  bool is_free() {
    if (time_ != now()) count_ = 0;
    time_ = now();
    return ++count_ <= kMostInARow;
  }
  void note_sleep() { time_ = now(); }
  void reset() { *this = {}; }

  // The thread may miss a notification here, so it reports a spurious wake-up before the timeout.
  int wait(pthread_mutex_t* mutex) {
    has_yielded_ = !has_yielded_;
    if (!has_yielded_) return ETIMEDOUT;
    ::pthread_mutex_unlock(mutex);
    yield_for(kMillisecond);
    return ::pthread_mutex_lock(mutex);
  }

 private:
  static constexpr int kMostInARow = 400;

  Nanoseconds time_ = 0;
  std::int64_t count_ = 0;
  bool has_yielded_ = false;
};

thread_local Backoff backoff;

// An idle worker of the thread pool ends after a timeout, for which nobody waits.
lockstep::Verb verb_for(ThreadRole role, Nanoseconds timeout) {
  const bool is_idle = role == ThreadRole::kPoolWorker && timeout == 20 * kSecond;
  return is_idle ? lockstep::Verb::kDeadline : lockstep::Verb::kSleep;
}

int wait_for_condition(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                       const timespec& time, void* caller) {
  const auto wait = [&](const timespec* real) {
    if (const auto original = FAILSIM_ORIGINAL(pthread_cond_clockwait))
      return original(condition, mutex, CLOCK_REALTIME, real);
    return FAILSIM_ORIGINAL(pthread_cond_timedwait, kConditionVersion)(condition, mutex, real);
  };
  const Nanoseconds deadline =
      is_in_dotnet(caller) ? runtime_deadline_at(time) : deadline_at(clock, time);
  const Nanoseconds left = deadline - now();
  const ThreadRole role = role_of_this_thread();
  if (left != kMillisecond || role == ThreadRole::kNotDotnet || role == ThreadRole::kTimers) {
    backoff.reset();
  } else if (backoff.is_free()) {
    return backoff.wait(mutex);
  }
  const bool is_switch = is_in_python(caller) && left <= kPythonSwitchInterval;
  if (left <= 0 || is_switch || role == ThreadRole::kHousekeeping)
    return wait(ignored_timeout(real_now(CLOCK_REALTIME) + left));
  Timeout timeout(deadline, verb_for(role, left));
  const int result = wait(timeout.real_deadline());
  backoff.note_sleep();
  return result == ETIMEDOUT && now() < deadline ? 0 : result;
}

int as_thread_result(int error) {
  if (error == ETIMEDOUT) return thrd_timedout;
  return error == 0 ? thrd_success : thrd_error;
}

}  // namespace

FAILSIM_REPLACEMENT int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* time) {
  const auto call = [&](const timespec* real) {
    return FAILSIM_ORIGINAL(sem_timedwait)(semaphore, real);
  };
  if (!is_clock_of_locks(clock)) return fail_with(EINVAL);
  if (!is_valid(time)) return call(time);
  if (is_attached())
    return retry_until(deadline_at(clock, *time), &Timeout::real_deadline, ETIMEDOUT, call);
  const timespec real = on_real_wall_clock(clock, *time);
  return call(&real);
}

FAILSIM_REPLACEMENT int sem_timedwait(sem_t* semaphore, const timespec* time) {
  return sem_clockwait(semaphore, CLOCK_REALTIME, time);
}

// .NET and Python call this as they start, before any timed wait.
FAILSIM_REPLACEMENT int pthread_condattr_setclock(pthread_condattr_t* attributes,
                                                  clockid_t clock) noexcept {
  attach();
  if (is_attached()) find_runtimes();
  // Before glibc 2.30, a wait cannot choose its clock, so every condition gets that of a Timeout.
  if (is_attached() && clock == CLOCK_MONOTONIC &&
      FAILSIM_ORIGINAL(pthread_cond_clockwait) == nullptr)
    clock = CLOCK_REALTIME;
  return FAILSIM_ORIGINAL(pthread_condattr_setclock)(attributes, clock);
}

FAILSIM_REPLACEMENT int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                               const timespec* time) {
  if (!is_attached() || !is_valid(time))
    return FAILSIM_ORIGINAL(pthread_cond_timedwait, kConditionVersion)(condition, mutex, time);
  return wait_for_condition(condition, mutex, likely_clock_of(*time), *time,
                            __builtin_return_address(0));
}

FAILSIM_REPLACEMENT int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                               clockid_t clock, const timespec* time) {
  const auto original = FAILSIM_ORIGINAL(pthread_cond_clockwait);
  if (!is_attached() || !is_valid(time) || !is_clock_of_locks(clock))
    return original == nullptr ? ENOSYS : original(condition, mutex, clock, time);
  return wait_for_condition(condition, mutex, clock, *time, __builtin_return_address(0));
}

// The types of C11 are those of POSIX under other names.
FAILSIM_REPLACEMENT int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const timespec* time) {
  return as_thread_result(pthread_cond_timedwait(reinterpret_cast<pthread_cond_t*>(condition),
                                                 reinterpret_cast<pthread_mutex_t*>(mutex), time));
}

FAILSIM_REPLACEMENT int mtx_timedlock(mtx_t* mutex, const timespec* time) {
  return as_thread_result(pthread_mutex_timedlock(reinterpret_cast<pthread_mutex_t*>(mutex), time));
}

// The standard libraries of Rust and C++, and the thread pool of .NET 11, wait for a futex in this
// way.
FAILSIM_REPLACEMENT long syscall(long number, ...) noexcept {
  long arguments[6];
  va_list list;
  va_start(list, number);
  for (long& argument : arguments) argument = va_arg(list, long);
  va_end(list);
  const auto call = [&](long operation, const timespec* time) {
    return FAILSIM_ORIGINAL(syscall)(number, arguments[0], operation, arguments[2], time,
                                     arguments[4], arguments[5]);
  };
  const long flags = arguments[1];
  // NOLINTNEXTLINE(performance-no-int-to-ptr): A system call takes addresses as numbers.
  const auto* time = reinterpret_cast<const timespec*>(arguments[3]);
  const int command = static_cast<int>(flags) & FUTEX_CMD_MASK;
  if (!is_attached() || number != SYS_futex ||
      (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) || !is_valid(time))
    return call(flags, time);
  if (command == FUTEX_WAIT) {
    return retry_until(
        deadline_after(*time), &Timeout::real_interval, ETIMEDOUT,
        [&](const timespec* real) { return call(flags, real); },
        verb_for(role_of_this_thread(), nanoseconds_in(*time)));
  }
  const clockid_t clock = (flags & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  return retry_until(
      deadline_at(clock, *time), &Timeout::real_deadline, ETIMEDOUT,
      [&](const timespec* real) { return call(flags | FUTEX_CLOCK_REALTIME, real); });
}

}  // namespace failsim::preload
