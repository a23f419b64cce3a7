// Replaces the timed waits for signals, message queues and the semaphores of System V.
#include <mqueue.h>
#include <sys/sem.h>
#include <sys/signalfd.h>

#include "tools/analysis/sweep/program/preload/polling.h"
#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {
namespace {

// `call` takes a duration, and fails with EAGAIN when that has passed.
template <typename Call>
int wait_during(const timespec* duration, const Call& call) {
  if (!is_attached() || !is_valid(duration)) return call(duration);
  const int result = retry_until(deadline_after(*duration), &Timeout::real_interval, EAGAIN, call);
  if (result < 0) count_poll();
  return result;
}

// `call` takes a time of CLOCK_REALTIME, and fails with ETIMEDOUT at that time.
template <typename Call>
auto wait_for_queue(const timespec* time, const Call& call) {
  if (!is_attached() || !is_valid(time)) return call(time);
  return retry_until(deadline_at(CLOCK_REALTIME, *time), &Timeout::real_deadline, ETIMEDOUT, call);
}

}  // namespace

// The library's own signal must not make the descriptor readable.
FAILSIM_REPLACEMENT int signalfd(int descriptor, const sigset_t* signals, int flags) noexcept {
  sigset_t own = *signals;
  sigdelset(&own, wake_signal());
  return FAILSIM_ORIGINAL(signalfd)(descriptor, &own, flags);
}

FAILSIM_REPLACEMENT int sigtimedwait(const sigset_t* signals, siginfo_t* received,
                                     const timespec* duration) {
  const auto original = FAILSIM_ORIGINAL(sigtimedwait);
  if (!is_attached() || is_null(signals)) return original(signals, received, duration);
  sigset_t wanted = *signals;
  sigdelset(&wanted, wake_signal());
  return wait_during(duration,
                     [&](const timespec* real) { return original(&wanted, received, real); });
}

// An operation with IPC_NOWAIT also fails with EAGAIN. The kernel then keeps the timeout.
FAILSIM_REPLACEMENT int semtimedop(int set, sembuf* operations, std::size_t count,
                                   const timespec* duration) noexcept {
  const auto call = [&](const timespec* real) {
    return FAILSIM_ORIGINAL(semtimedop)(set, operations, count, real);
  };
  for (std::size_t i = 0; operations != nullptr && i < count; ++i) {
    if ((operations[i].sem_flg & IPC_NOWAIT) != 0) return call(duration);
  }
  return wait_during(duration, call);
}

FAILSIM_REPLACEMENT ssize_t mq_timedreceive(mqd_t queue, char* message, std::size_t size,
                                            unsigned* priority, const timespec* time) {
  return wait_for_queue(time, [&](const timespec* real) {
    return FAILSIM_ORIGINAL(mq_timedreceive)(queue, message, size, priority, real);
  });
}

FAILSIM_REPLACEMENT int mq_timedsend(mqd_t queue, const char* message, std::size_t size,
                                     unsigned priority, const timespec* time) {
  return wait_for_queue(time, [&](const timespec* real) {
    return FAILSIM_ORIGINAL(mq_timedsend)(queue, message, size, priority, real);
  });
}

}  // namespace failsim::preload
