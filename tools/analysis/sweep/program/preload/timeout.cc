#include "tools/analysis/sweep/program/preload/timeout.h"

#include <poll.h>
#include <sched.h>

// These register a function that runs if the thread is canceled or leaves the frame by longjmp().
// A destructor would need the C++ library for that, and would miss the jump.
// NOLINTBEGIN(clang-diagnostic-reserved-identifier, readability-identifier-naming): glibc has them.
extern "C" void _pthread_cleanup_push(_pthread_cleanup_buffer*, void (*)(void*), void*) noexcept;
extern "C" void _pthread_cleanup_pop(_pthread_cleanup_buffer*, int runs_function) noexcept;
// NOLINTEND(clang-diagnostic-reserved-identifier, readability-identifier-naming)

namespace failsim::preload {
namespace {

// The backend cannot be reached during a reset, so the caller tries again after this time.
constexpr timespec kReconnectAfter = {0, 5 * kMillisecond};

thread_local lockstep::IgnoredTimeout real_limit;
thread_local volatile std::sig_atomic_t is_woken;

void wake(int /*signal*/) {
  is_woken = 1;
  real_limit.time = {};
}

}  // namespace

int wake_signal() {
  return SIGRTMAX - 2;
}

const timespec* ignored_timeout(Nanoseconds time) {
  real_limit.time = as_timespec(time);
  return &real_limit.time;
}

Timeout::Timeout(Nanoseconds deadline, lockstep::Verb verb) {
  struct sigaction action = {};
  action.sa_handler = wake;
  action.sa_flags = SA_RESTART;
  ::sigaction(wake_signal(), &action, nullptr);
  // A signal of the program stays pending until the call begins, so that it interrupts the call.
  sigfillset(&mask_during_);
  ::pthread_sigmask(SIG_BLOCK, &mask_during_, &mask_before_);
  was_woken_ = is_woken;
  is_woken = 0;
  connection_ = begin_wait(message_at(verb, deadline), wake_signal());
  _pthread_cleanup_push(
      &cleanup_, [](void* connection) { end_wait(*static_cast<int*>(connection)); }, &connection_);
}

Timeout::~Timeout() {
  sigset_t all;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, nullptr);
  _pthread_cleanup_pop(&cleanup_, 1);
  // A program that blocks every signal must not find the library's own signal pending.
  sigdelset(&all, wake_signal());
  ::pthread_sigmask(SIG_SETMASK, &all, nullptr);
  // This may be the wait of a signal's handler. The wait that it has interrupted then starts again.
  is_woken = was_woken_;
  real_limit.time = {};
  ::pthread_sigmask(SIG_SETMASK, &mask_before_, nullptr);
}

const sigset_t* Timeout::mask(const sigset_t* wanted) {
  mask_during_ = wanted == nullptr ? mask_before_ : *wanted;
  sigdelset(&mask_during_, wake_signal());
  return &mask_during_;
}

const timespec* Timeout::real_duration() const {
  return connection_ < 0 ? &kReconnectAfter : nullptr;
}

const timespec* Timeout::real_deadline() {
  return unblock_with(connection_ < 0 ? real_now(CLOCK_REALTIME) + nanoseconds_in(kReconnectAfter)
                                      : kLongest);
}

const timespec* Timeout::real_interval() {
  return unblock_with(connection_ < 0 ? nanoseconds_in(kReconnectAfter) : kLongest);
}

const timespec* Timeout::unblock_with(Nanoseconds limit) {
  const timespec* const time = ignored_timeout(limit);
  ::pthread_sigmask(SIG_SETMASK, mask(nullptr), nullptr);
  return time;
}

bool Timeout::has_interrupted() const {
  return errno == EINTR && is_woken != 0;
}

bool sleep_until(Nanoseconds deadline) {
  return poll_until(deadline, nullptr, [](const timespec* duration, const sigset_t* mask) {
           return FAILSIM_ORIGINAL(ppoll)(nullptr, 0, duration, mask);
         }) == 0;
}

void yield_for(Nanoseconds duration) {
  for (const Nanoseconds end = real_now() + duration; real_now() < end;) ::sched_yield();
}

}  // namespace failsim::preload
