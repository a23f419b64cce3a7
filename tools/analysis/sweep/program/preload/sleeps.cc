// Replaces the functions that sleep, or that wait for descriptors.
#include <cstring>

#include <poll.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <threads.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/polling.h"
#include "tools/analysis/sweep/program/preload/runtimes.h"
#include "tools/analysis/sweep/program/preload/timeout.h"

namespace failsim::preload {
namespace {

bool is_timed(const timespec* duration) {
  return is_attached() && is_valid(duration) && nanoseconds_in(*duration) > 0;
}

// Takes the result of a call that the library has left to the kernel.
int counted(int ready) {
  if (ready == 0) count_poll();
  return ready;
}

int sleep_for(const timespec& duration, timespec* left, void* caller) {
  if (is_in_dotnet(caller)) {
    if (nanoseconds_in(duration) > 20 * kMillisecond)
      return FAILSIM_ORIGINAL(nanosleep)(ignored_timeout(nanoseconds_in(duration)), left);
    yield_for(nanoseconds_in(duration));
    return 0;
  }
  const Nanoseconds deadline = deadline_after(duration);
  if (sleep_until(deadline)) return 0;
  if (left != nullptr) *left = as_timespec(deadline - now());
  return -1;
}

// select() overwrites its sets, which the caller may have allocated only as far as they are used.
class SavedSet {
 public:
  SavedSet(fd_set* set, int count) : set_(set), bytes_(static_cast<std::size_t>(count + 7) / 8) {
    if (set_ != nullptr) std::memcpy(&saved_, set_, bytes_);
  }

  fd_set* restored() const {
    if (set_ != nullptr) std::memcpy(set_, &saved_, bytes_);
    return set_;
  }

 private:
  fd_set* set_;
  std::size_t bytes_;
  fd_set saved_ = {};
};

}  // namespace

FAILSIM_REPLACEMENT int nanosleep(const timespec* duration, timespec* left) {
  if (!is_timed(duration)) return FAILSIM_ORIGINAL(nanosleep)(duration, left);
  return sleep_for(*duration, left, __builtin_return_address(0));
}

FAILSIM_REPLACEMENT int clock_nanosleep(clockid_t clock, int flags, const timespec* time,
                                        timespec* left) {
  const bool can_sleep = clock != CLOCK_MONOTONIC_RAW && clock != CLOCK_MONOTONIC_COARSE &&
                         clock != CLOCK_REALTIME_COARSE;
  if (!is_virtual(clock) || !can_sleep || !is_valid(time))
    return FAILSIM_ORIGINAL(clock_nanosleep)(clock, flags, time, left);
  if ((flags & TIMER_ABSTIME) != 0) return sleep_until(deadline_at(clock, *time)) ? 0 : EINTR;
  return sleep_for(*time, left, __builtin_return_address(0)) == 0 ? 0 : EINTR;
}

FAILSIM_REPLACEMENT int thrd_sleep(const timespec* duration, timespec* left) {
  const int error = clock_nanosleep(CLOCK_REALTIME, 0, duration, left);
  if (error == EINTR) return -1;
  return error == 0 ? 0 : -2;
}

FAILSIM_REPLACEMENT int usleep(useconds_t duration) {
  if (!is_attached()) return FAILSIM_ORIGINAL(usleep)(duration);
  return sleep_for(as_timespec(duration * kMicrosecond), nullptr, __builtin_return_address(0));
}

FAILSIM_REPLACEMENT unsigned sleep(unsigned seconds) {
  if (!is_attached()) return FAILSIM_ORIGINAL(sleep)(seconds);
  timespec left = {};
  sleep_for({seconds, 0}, &left, __builtin_return_address(0));
  return static_cast<unsigned>(left.tv_sec);
}

// `sleep infinity` waits here.
FAILSIM_REPLACEMENT int pause() {
  if (!is_attached()) return FAILSIM_ORIGINAL(pause)();
  sleep_until(kLongest);
  return -1;
}

FAILSIM_REPLACEMENT int ppoll(pollfd* files, nfds_t count, const timespec* duration,
                              const sigset_t* mask) {
  const auto call = [&](const timespec* real, const sigset_t* during) {
    return FAILSIM_ORIGINAL(ppoll)(files, count, real, during);
  };
  return is_timed(duration) ? poll_until(deadline_after(*duration), mask, call)
                            : counted(call(duration, mask));
}

FAILSIM_REPLACEMENT int poll(pollfd* files, nfds_t count, int milliseconds) {
  if (!is_attached() || milliseconds <= 0)
    return counted(FAILSIM_ORIGINAL(poll)(files, count, milliseconds));
  // The C library's ppoll() would give the kernel a copy of the timeout.
  if (is_in_dotnet(__builtin_return_address(0))) {
    return static_cast<int>(FAILSIM_ORIGINAL(syscall)(
        SYS_ppoll, files, count, ignored_timeout(milliseconds * kMillisecond), nullptr, 0));
  }
  const timespec duration = as_timespec(milliseconds * kMillisecond);
  return ppoll(files, count, &duration, nullptr);
}

// NOLINTNEXTLINE(clang-diagnostic-reserved-identifier): _FORTIFY_SOURCE renames poll() so.
FAILSIM_REPLACEMENT int __poll_chk(pollfd* files, nfds_t count, int milliseconds,
                                   std::size_t bytes) {
  if (bytes / sizeof *files < count) __builtin_trap();
  return poll(files, count, milliseconds);
}

// NOLINTNEXTLINE(clang-diagnostic-reserved-identifier): _FORTIFY_SOURCE renames ppoll() so.
FAILSIM_REPLACEMENT int __ppoll_chk(pollfd* files, nfds_t count, const timespec* duration,
                                    const sigset_t* mask, std::size_t bytes) {
  if (bytes / sizeof *files < count) __builtin_trap();
  return ppoll(files, count, duration, mask);
}

FAILSIM_REPLACEMENT int pselect(int count, fd_set* reads, fd_set* writes, fd_set* errors,
                                const timespec* duration, const sigset_t* mask) {
  const auto original = FAILSIM_ORIGINAL(pselect);
  if (!is_timed(duration) || count < 0 || count > FD_SETSIZE)
    return counted(original(count, reads, writes, errors, duration, mask));
  const SavedSet sets[] = {{reads, count}, {writes, count}, {errors, count}};
  const auto call = [&](const timespec* real, const sigset_t* during) {
    return original(count, sets[0].restored(), sets[1].restored(), sets[2].restored(), real,
                    during);
  };
  return poll_until(deadline_after(*duration), mask, call);
}

FAILSIM_REPLACEMENT int select(int count, fd_set* reads, fd_set* writes, fd_set* errors,
                               timeval* left) {
  const bool has_limit = left != nullptr && left->tv_sec >= 0 && left->tv_usec >= 0;
  const timespec duration = has_limit ? as_timespec(nanoseconds_in(*left)) : timespec{};
  if (!has_limit || !is_timed(&duration))
    return counted(FAILSIM_ORIGINAL(select)(count, reads, writes, errors, left));
  const Nanoseconds deadline = deadline_after(duration);
  const int ready = pselect(count, reads, writes, errors, &duration, nullptr);
  *left = as_timeval(deadline - now());
  return ready;
}

FAILSIM_REPLACEMENT int epoll_pwait(int set, epoll_event* events, int most, int milliseconds,
                                    const sigset_t* mask) {
  const auto original = FAILSIM_ORIGINAL(epoll_pwait);
  if (!is_attached() || milliseconds <= 0)
    return counted(original(set, events, most, milliseconds, mask));
  const auto call = [&](const timespec* real, const sigset_t* during) {
    const Nanoseconds limit = real == nullptr ? -1 : nanoseconds_in(*real) / kMillisecond;
    return original(set, events, most, static_cast<int>(limit), during);
  };
  return poll_until(now() + milliseconds * kMillisecond, mask, call);
}

FAILSIM_REPLACEMENT int epoll_pwait2(int set, epoll_event* events, int most,
                                     const timespec* duration, const sigset_t* mask) {
  const auto original = FAILSIM_ORIGINAL(epoll_pwait2);
  if (original == nullptr) return fail_with(ENOSYS);
  const auto call = [&](const timespec* real, const sigset_t* during) {
    return original(set, events, most, real, during);
  };
  return is_timed(duration) ? poll_until(deadline_after(*duration), mask, call)
                            : counted(call(duration, mask));
}

FAILSIM_REPLACEMENT int epoll_wait(int set, epoll_event* events, int most, int milliseconds) {
  return epoll_pwait(set, events, most, milliseconds, nullptr);
}

}  // namespace failsim::preload
