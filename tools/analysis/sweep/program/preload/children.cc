// Replaces the functions that poll a child.
//
// Python polls a child that has a timeout, and sleeps if the child has not ended. That must not
// depend on which of the two the kernel runs first, so the child first runs until it blocks.
#include <csignal>

#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "tools/analysis/sweep/program/preload/polling.h"
#include "tools/analysis/sweep/program/preload/runtimes.h"
#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {
namespace {

// A poll must not block, so a thread soon stops giving way until time has passed or a child has
// ended.
class ChildPolls {
 public:
  // `has_result()` performs the poll, and returns true unless the child is still running.
  template <typename Poll>
  void perform(pid_t child, const Poll& has_result) {
    if (has_result() || (give_way_to(child) && has_result())) {
      count_ = 0;
    } else {
      count_poll();
    }
  }

 private:
  static constexpr int kMostInARow = 100;
  static constexpr Nanoseconds kMostProcessorTime = 200 * kMillisecond;
  static constexpr Nanoseconds kMostRealTime = kSecond;
  static constexpr timespec kBetweenChecks = {0, 20 * kMillisecond};

  bool give_way_to(pid_t child) {
    clockid_t used = 0;
    if (child <= 0 || !is_attached() || role_of_this_thread() != ThreadRole::kNotDotnet ||
        ::clock_getcpuclockid(child, &used) != 0)
      return false;
    if (time_ != now()) count_ = 0;
    time_ = now();
    if (count_ == kMostInARow) return false;
    ++count_;
    const int error = errno;
    const Nanoseconds most_used = real_now(used) + kMostProcessorTime;
    const Nanoseconds end = real_now() + kMostRealTime;
    Timeout all_blocked(now());
    while (count_ < kMostInARow &&
           FAILSIM_ORIGINAL(ppoll)(nullptr, 0, &kBetweenChecks, all_blocked.mask(nullptr)) == 0) {
      if (real_now(used) > most_used || real_now() > end) count_ = kMostInARow;
    }
    errno = error;
    return true;
  }

  Nanoseconds time_ = 0;
  int count_ = 0;
};

thread_local ChildPolls child_polls;

}  // namespace

FAILSIM_REPLACEMENT pid_t wait4(pid_t child, int* status, int options, rusage* usage) noexcept {
  pid_t ended = 0;
  child_polls.perform(
      child, [&] { return (ended = FAILSIM_ORIGINAL(wait4)(child, status, options, usage)) != 0; });
  return ended;
}

FAILSIM_REPLACEMENT pid_t waitpid(pid_t child, int* status, int options) {
  if ((options & WNOHANG) == 0) return FAILSIM_ORIGINAL(waitpid)(child, status, options);
  return wait4(child, status, options, nullptr);
}

// The signal 0 asks whether a process still exists, which is how a shell polls its child.
FAILSIM_REPLACEMENT int kill(pid_t process, int signal) noexcept {
  const int result = FAILSIM_ORIGINAL(kill)(process, signal);
  if (signal == 0 && result == 0) count_poll();
  return result;
}

FAILSIM_REPLACEMENT int killpg(pid_t group, int signal) noexcept {
  return group < 0 ? fail_with(EINVAL) : kill(-group, signal);
}

FAILSIM_REPLACEMENT int waitid(idtype_t type, id_t id, siginfo_t* ended, int options) {
  int result = 0;
  child_polls.perform(type == P_PID ? static_cast<pid_t>(id) : 0, [&] {
    result = FAILSIM_ORIGINAL(waitid)(type, id, ended, options);
    return result != 0 || ended == nullptr || ended->si_pid != 0;
  });
  return result;
}

}  // namespace failsim::preload
