// Gives a blocking call of the C library a deadline in virtual time.
#pragma once

#include <csignal>

#include <pthread.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {

// The library reserves this signal for the end of a Timeout.
int wake_signal();

// Returns a real time or duration for the kernel that does not make virtual time follow real time.
// It is valid until this thread's next call.
const timespec* ignored_timeout(Nanoseconds time);

// While it exists, a signal interrupts this thread at the deadline. The signal also comes when the
// cluster is reset, so the caller must check the time. The wait also ends if the thread is
// canceled, or jumps out of a signal's handler.
class Timeout {
 public:
  explicit Timeout(Nanoseconds deadline, lockstep::Verb verb = lockstep::Verb::kSleep);
  ~Timeout();
  Timeout(const Timeout&) = delete;
  Timeout& operator=(const Timeout&) = delete;

  // A call such as ppoll() takes these two. `wanted` is the program's own mask, or null.
  const sigset_t* mask(const sigset_t* wanted);
  const timespec* real_duration() const;

  // A call that waits on a futex takes this time of CLOCK_REALTIME. The signal's handler moves it
  // into the past, which also ends a call that has not begun yet, or that restarts after a signal.
  const timespec* real_deadline();
  // This is the same for a call that takes a duration, but no mask.
  const timespec* real_interval();

  // Returns true if the last call failed with EINTR because of this object.
  bool has_interrupted() const;

 private:
  const timespec* unblock_with(Nanoseconds limit);

  sigset_t mask_before_;
  sigset_t mask_during_;
  int connection_;
  std::sig_atomic_t was_woken_;
  _pthread_cleanup_buffer cleanup_;
};

// Repeats `call(duration, mask)`, which behaves like ppoll(), until it has a result or times out.
template <typename Call>
int poll_until(Nanoseconds deadline, const sigset_t* mask, const Call& call) {
  constexpr timespec kAtOnce = {};
  for (;;) {
    const bool is_last = now() >= deadline;
    if (const int ready = call(&kAtOnce, mask); ready != 0 || is_last) return ready;
    Timeout timeout(deadline);
    const int ready = call(timeout.real_duration(), timeout.mask(mask));
    if (ready > 0 || (ready < 0 && !timeout.has_interrupted())) return ready;
  }
}

// Repeats `call(limit)` while it fails with the error `expired` before the deadline. `limit` is one
// of the methods of Timeout that need no mask. The last call has a limit of 0.
template <typename Call>
auto retry_until(Nanoseconds deadline, const timespec* (Timeout::*limit)(), int expired,
                 const Call& call, lockstep::Verb verb = lockstep::Verb::kSleep) {
  constexpr timespec kAtOnce = {};
  for (;;) {
    const bool is_last = now() >= deadline;
    if (const auto result = call(&kAtOnce); result >= 0 || errno != expired || is_last)
      return result;
    Timeout timeout(deadline, verb);
    const auto result = call((timeout.*limit)());
    if (result >= 0 || (errno != expired && !timeout.has_interrupted())) return result;
  }
}

// Returns false if a signal of the program ended the sleep.
bool sleep_until(Nanoseconds deadline);

// Lets real time pass. The thread stays runnable, so that no virtual time passes.
void yield_for(Nanoseconds duration);

}  // namespace failsim::preload
