// Replaces the timed waits for semaphores, condition variables and futexes.
#include <cstdarg>

#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/dotnet.h"
#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {

#if __GLIBC__ == 2 && __GLIBC_MINOR__ < 30
FAILSIM_REPLACEMENT int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                               clockid_t clock, const timespec* time);
#endif

namespace {

// After this wait, a thread of Python takes the interpreter's lock from one that is computing.
constexpr Nanoseconds kPythonSwitchInterval = 5 * kMillisecond;

int wait_for_semaphore(sem_t* semaphore, Nanoseconds deadline) {
  while (::sem_trywait(semaphore) != 0) {
    if (now() >= deadline) {
      errno = ETIMEDOUT;
      return -1;
    }
    Timeout timeout(deadline);
    const int result = FAILSIM_ORIGINAL(sem_timedwait)(semaphore, timeout.real_deadline());
    if (result == 0 || (errno != ETIMEDOUT && !timeout.has_interrupted())) return result;
  }
  return 0;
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

int wait_for_condition(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec& time,
                       void* caller) {
  const auto wait = [&](const timespec* real) {
    if (const auto original = FAILSIM_ORIGINAL(pthread_cond_clockwait))
      return original(condition, mutex, CLOCK_REALTIME, real);
    return FAILSIM_ORIGINAL(pthread_cond_timedwait, kConditionVersion)(condition, mutex, real);
  };
  const Nanoseconds deadline =
      is_in_runtime(caller) ? runtime_deadline_at(time) : deadline_at(time);
  const Nanoseconds left = deadline - now();
  const ThreadRole role = role_of_this_thread();
  if (left != kMillisecond || role == ThreadRole::kNotDotnet || role == ThreadRole::kTimers) {
    backoff.reset();
  } else if (backoff.is_free()) {
    return backoff.wait(mutex);
  }
  // Python rounds its deadline to microseconds.
  const bool is_switch = role == ThreadRole::kNotDotnet && left <= kPythonSwitchInterval &&
                         left > kPythonSwitchInterval - kMicrosecond;
  if (left <= 0 || is_switch || role == ThreadRole::kHousekeeping) {
    const timespec real = as_timespec(real_now(CLOCK_REALTIME) + left);
    return wait(&real);
  }
  // An idle worker of the thread pool ends after a timeout, for which nobody waits.
  const bool is_idle = role == ThreadRole::kPoolWorker && left == 20 * kSecond;
  Timeout timeout(deadline, is_idle ? lockstep::Verb::kDeadline : lockstep::Verb::kSleep);
  const int result = wait(timeout.real_deadline());
  backoff.note_sleep();
  return result == ETIMEDOUT && now() < deadline ? 0 : result;
}

long wait_for_futex(long word, long flags, long value, long bits, Nanoseconds deadline) {
  while (now() < deadline) {
    Timeout timeout(deadline);
    const long result = FAILSIM_ORIGINAL(syscall)(
        SYS_futex, word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME | (flags & FUTEX_PRIVATE_FLAG),
        value, timeout.real_deadline(), nullptr, bits);
    if (result == 0 || (errno != ETIMEDOUT && !timeout.has_interrupted())) return result;
  }
  errno = ETIMEDOUT;
  return -1;
}

}  // namespace

FAILSIM_REPLACEMENT int sem_timedwait(sem_t* semaphore, const timespec* time) {
  if (!is_attached() || !is_valid(time)) return FAILSIM_ORIGINAL(sem_timedwait)(semaphore, time);
  return wait_for_semaphore(semaphore, deadline_at(*time));
}

FAILSIM_REPLACEMENT int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* time) {
  if (is_attached() || !is_valid(time)) return sem_timedwait(semaphore, time);
  const timespec real = on_real_wall_clock(clock, *time);
  return sem_timedwait(semaphore, &real);
}

// The .NET runtime calls this as it starts, before any timed wait.
FAILSIM_REPLACEMENT int pthread_condattr_setclock(pthread_condattr_t* attributes,
                                                  clockid_t clock) noexcept {
  attach();
  if (is_attached()) find_runtime();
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
  return wait_for_condition(condition, mutex, *time, __builtin_return_address(0));
}

FAILSIM_REPLACEMENT int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                               clockid_t clock, const timespec* time) {
  const auto original = FAILSIM_ORIGINAL(pthread_cond_clockwait);
  if (!is_attached() || !is_valid(time))
    return original == nullptr ? ENOSYS : original(condition, mutex, clock, time);
  return wait_for_condition(condition, mutex, *time, __builtin_return_address(0));
}

// The standard libraries of Rust and C++ pass times of the virtual clock to the kernel in this way.
FAILSIM_REPLACEMENT long syscall(long number, ...) noexcept {
  long arguments[6];
  va_list list;
  va_start(list, number);
  for (long& argument : arguments) argument = va_arg(list, long);
  va_end(list);
  const auto [word, flags, value, address, unused, bits] = arguments;
  if (is_attached() && number == SYS_futex &&
      (static_cast<int>(flags) & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): A system call takes addresses as numbers.
    const auto* time = reinterpret_cast<const timespec*>(address);
    if (is_valid(time)) return wait_for_futex(word, flags, value, bits, deadline_at(*time));
  }
  return FAILSIM_ORIGINAL(syscall)(number, word, flags, value, address, unused, bits);
}

}  // namespace failsim::preload
