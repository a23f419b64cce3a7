// Replaces the timers of POSIX, such as that of the command `timeout`, and the timer descriptors.
//
// A timer that signals the process is virtual, and so is one that notifies nobody. The kernel keeps
// every other timer, and virtual time follows real time while that is armed.
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <utility>

#include <pthread.h>
#include <sched.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {
namespace {

// The program's clock lags behind real time by less than this.
constexpr Nanoseconds kLagBehindKernel = 20 * kMillisecond;

struct Timer {
  timer_t id = {};
  sigval value = {};
  Nanoseconds deadline = 0;  // It is 0 unless the timer is armed in virtual time.
  Nanoseconds interval = 0;
  clockid_t clock = 0;
  int notification = SIGEV_SIGNAL;
  int signal = 0;
  int connection = 0;
  bool is_created = false;
};

Timer timers[1024];
Timer* timers_end = timers;  // No later element has ever been used.
std::atomic_flag are_timers_locked;

// A signal's handler may take this lock, too.
class TimersLock {
 public:
  TimersLock() {
    sigset_t all;
    sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, &mask_before_);
    while (are_timers_locked.test_and_set()) ::sched_yield();
  }
  ~TimersLock() {
    are_timers_locked.clear();
    ::pthread_sigmask(SIG_SETMASK, &mask_before_, nullptr);
  }
  TimersLock(const TimersLock&) = delete;
  TimersLock& operator=(const TimersLock&) = delete;

  bool was_blocked(int signal) const { return sigismember(&mask_before_, signal) == 1; }

 private:
  sigset_t mask_before_;
};

Timer* find_timer(timer_t id) {
  Timer* const timer = std::find_if(
      timers, timers_end, [&](const Timer& one) { return one.is_created && one.id == id; });
  return timer == timers_end ? nullptr : timer;
}

__attribute__((constructor)) void forget_timers_in_children() {
  ::pthread_atfork(nullptr, nullptr, [] {
    are_timers_locked.clear();
    for (const Timer* timer = timers; timer != timers_end; ++timer) {
      if (timer->is_created && timer->connection >= 0) ::close(timer->connection);
    }
    timers_end = timers;
  });
}

int read_timer(const Timer* timer, timer_t id, itimerspec* setting) {
  if (timer == nullptr || timer->deadline == 0 || setting == nullptr)
    return FAILSIM_ORIGINAL(timer_gettime, kTimerVersion)(id, setting);
  Nanoseconds left = timer->deadline - now();
  if (left <= 0 && timer->interval != 0) left = timer->interval + left % timer->interval;
  *setting = {as_timespec(timer->interval), as_timespec(left)};
  return 0;
}

bool is_valid_setting(const itimerspec* setting) {
  return setting != nullptr && is_valid(&setting->it_value) && is_valid(&setting->it_interval);
}

// Returns the setting with a delay in place of a time of the virtual clock.
itimerspec relative_setting(clockid_t clock, bool is_absolute, itimerspec setting) {
  if (is_absolute && nanoseconds_in(setting.it_value) != 0)
    setting.it_value =
        as_timespec(std::max<Nanoseconds>(deadline_at(clock, setting.it_value) - now(), 1));
  return setting;
}

// Returns the message that lasts as long as a timer of the kernel with this relative setting.
lockstep::Message message_for_kernel_timer(lockstep::Verb verb, const itimerspec& setting) {
  if (nanoseconds_in(setting.it_value) == 0) return message_at(verb, now());
  const bool is_periodic = nanoseconds_in(setting.it_interval) != 0;
  return message_at(verb,
                    is_periodic ? kLongest : deadline_after(setting.it_value) + kLagBehindKernel);
}

// Returns -1 if the descriptor is no timer. Only /proc reveals the clock.
clockid_t clock_of_timerfd(int file) {
  constexpr char kKey[] = "clockid:";
  char text[256] = {};
  std::snprintf(text, sizeof text, "/proc/thread-self/fdinfo/%d", file);
  const int description = ::open(text, O_RDONLY | O_CLOEXEC);
  if (description < 0) return -1;
  const bool is_read = ::pread(description, text, sizeof text - 1, 0) > 0;
  ::close(description);
  const char* const line = is_read ? std::strstr(text, kKey) : nullptr;
  return line == nullptr ? -1
                         : static_cast<clockid_t>(std::strtol(line + sizeof kKey, nullptr, 10));
}

}  // namespace

FAILSIM_REPLACEMENT int timer_create(clockid_t clock, sigevent* event, timer_t* id) noexcept {
  const int result = FAILSIM_ORIGINAL(timer_create, kTimerVersion)(clock, event, id);
  if (result != 0 || !is_virtual(clock)) return result;
  const TimersLock lock;
  Timer* const timer =
      std::find_if(timers, timers_end, [](const Timer& one) { return !one.is_created; });
  if (timer == std::end(timers)) {
    FAILSIM_ORIGINAL(timer_delete, kTimerVersion)(*id);
    return fail_with(EAGAIN);
  }
  timers_end = std::max(timers_end, timer + 1);
  *timer = {.id = *id,
            .value = {.sival_ptr = *id},
            .clock = clock,
            .signal = SIGALRM,
            .connection = -1,
            .is_created = true};
  if (event == nullptr) return 0;
  timer->notification = event->sigev_notify;
  timer->signal = event->sigev_signo;
  timer->value = event->sigev_value;
  return 0;
}

FAILSIM_REPLACEMENT int timer_gettime(timer_t id, itimerspec* setting) noexcept {
  const TimersLock lock;
  return read_timer(find_timer(id), id, setting);
}

FAILSIM_REPLACEMENT int timer_settime(timer_t id, int flags, const itimerspec* setting,
                                      itimerspec* before) noexcept {
  const auto original = FAILSIM_ORIGINAL(timer_settime, kTimerVersion);
  const TimersLock lock;
  Timer* const timer = find_timer(id);
  if (timer == nullptr || !is_valid_setting(setting)) return original(id, flags, setting, before);
  const itimerspec wanted = relative_setting(timer->clock, (flags & TIMER_ABSTIME) != 0, *setting);
  if (before != nullptr) read_timer(timer, id, before);
  end_wait(std::exchange(timer->connection, -1));
  timer->deadline = 0;
  timer->interval = nanoseconds_in(wanted.it_interval);
  if (nanoseconds_in(wanted.it_value) == 0) return original(id, 0, &wanted, nullptr);
  // Only the kernel counts the overruns of a periodic timer whose signal is blocked.
  const bool may_overrun = timer->interval != 0 && lock.was_blocked(timer->signal);
  if (timer->notification != SIGEV_NONE && (timer->notification != SIGEV_SIGNAL || may_overrun)) {
    timer->connection = begin_wait(message_for_kernel_timer(lockstep::Verb::kRealTime, wanted));
    return original(id, 0, &wanted, nullptr);
  }
  timer->deadline = deadline_after(wanted.it_value);
  if (timer->notification == SIGEV_SIGNAL) {
    lockstep::Message message = message_at(lockstep::Verb::kSignal, timer->deadline);
    message.interval = timer->interval;
    message.signal = timer->signal;
    message.data = reinterpret_cast<std::intptr_t>(timer->value.sival_ptr);
    timer->connection = begin_wait(message);
  }
  constexpr itimerspec kDisarmed = {};
  return original(id, 0, &kDisarmed, nullptr);
}

FAILSIM_REPLACEMENT int timer_delete(timer_t id) noexcept {
  const TimersLock lock;
  if (Timer* const timer = find_timer(id)) {
    end_wait(timer->connection);
    *timer = {};
  }
  return FAILSIM_ORIGINAL(timer_delete, kTimerVersion)(id);
}

FAILSIM_REPLACEMENT int timerfd_settime(int file, int flags, const itimerspec* setting,
                                        itimerspec* before) noexcept {
  const auto original = FAILSIM_ORIGINAL(timerfd_settime);
  if (!is_attached() || !is_valid_setting(setting)) return original(file, flags, setting, before);
  const itimerspec wanted =
      relative_setting(clock_of_timerfd(file), (flags & TFD_TIMER_ABSTIME) != 0, *setting);
  if (original(file, flags & ~TFD_TIMER_ABSTIME, &wanted, before) != 0) return -1;
  lockstep::Message message = message_for_kernel_timer(lockstep::Verb::kTimerfd, wanted);
  message.data = file;
  report_descriptor(message, file);
  return 0;
}

}  // namespace failsim::preload
