#include "tools/analysis/sweep/program/preload/timeout.h"

#include <poll.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace failsim::preload {
namespace {

// The backend cannot be reached during a reset, so the caller tries again after this time.
constexpr timespec kReconnectAfter = {0, 5 * kMillisecond};

thread_local timespec futex_deadline;
thread_local volatile std::sig_atomic_t is_woken;

int wake_signal() {
  return SIGRTMAX - 2;
}

void wake(int /*signal*/) {
  is_woken = 1;
  futex_deadline = {};
}

}  // namespace

Timeout::Timeout(Nanoseconds deadline, lockstep::Verb verb) {
  struct sigaction action = {};
  action.sa_handler = wake;
  action.sa_flags = SA_RESTART;
  ::sigaction(wake_signal(), &action, nullptr);
  // A signal of the program stays pending until the call begins, so that it interrupts the call.
  sigfillset(&mask_during_);
  ::pthread_sigmask(SIG_BLOCK, &mask_during_, &mask_before_);
  is_woken = 0;
  const auto thread = static_cast<pid_t>(FAILSIM_ORIGINAL(syscall)(SYS_gettid));
  connection_ = begin_wait(verb, deadline, wake_signal(), {F_OWNER_TID, thread});
}

Timeout::~Timeout() {
  end_wait(connection_);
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
  futex_deadline = as_timespec(
      connection_ < 0 ? real_now(CLOCK_REALTIME) + nanoseconds_in(kReconnectAfter) : kLongest);
  ::pthread_sigmask(SIG_SETMASK, mask(nullptr), nullptr);
  return &futex_deadline;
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
