// Replaces the timers that send a signal, such as that of the command `timeout`.
#include <algorithm>
#include <csignal>
#include <iterator>

#include <pthread.h>
#include <sched.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {
namespace {

struct Timer {
  bool is_created = false;
  int signal = SIGALRM;
  timer_t id = {};
  sigval value = {};
  Nanoseconds deadline = 0;  // It is 0 unless the timer is armed.
  Nanoseconds interval = 0;
  int connection = -1;
};

// The first timer is that of alarm() and setitimer(). Timers that do not fit keep real time.
Timer timers[32];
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

 private:
  sigset_t mask_before_;
};

void fire_due_timers(int signal);

void arm(Timer& timer, Nanoseconds deadline) {
  end_wait(timer.connection);
  timer.connection = -1;
  timer.deadline = deadline;
  if (deadline == 0) return;
  const int signal = SIGRTMAX - 3;
  struct sigaction action = {};
  action.sa_handler = fire_due_timers;
  // A blocked call must be interrupted exactly if the timer's own signal would interrupt it.
  struct sigaction own = {};
  ::sigaction(timer.signal, nullptr, &own);
  action.sa_flags = own.sa_flags & SA_RESTART;
  // The program's handler runs after this one, because it might never return.
  sigfillset(&action.sa_mask);
  ::sigaction(signal, &action, nullptr);
  timer.connection =
      begin_wait(lockstep::Verb::kSleep, deadline, signal, {F_OWNER_PID, ::getpid()});
}

void fire_due_timers(int /*signal*/) {
  const int error = errno;
  const TimersLock lock;
  for (Timer& timer : timers) {
    if (timer.deadline == 0 || timer.deadline > now()) continue;
    ::sigqueue(::getpid(), timer.signal, timer.value);
    arm(timer, timer.interval == 0 ? 0 : now() + timer.interval);
  }
  errno = error;
}

Nanoseconds time_left(const Timer& timer) {
  return timer.deadline == 0 ? 0 : std::max(timer.deadline - now(), kMicrosecond);
}

Timer* find_timer(timer_t id) {
  for (Timer& timer : timers) {
    if (timer.is_created && timer.id == id) return &timer;
  }
  return nullptr;
}

__attribute__((constructor)) void forget_timers_in_children() {
  ::pthread_atfork(nullptr, nullptr, [] {
    are_timers_locked.clear();
    for (Timer& timer : timers) {
      if (timer.connection >= 0) ::close(timer.connection);
      timer = {};
    }
  });
}

}  // namespace

FAILSIM_REPLACEMENT int getitimer(int which, itimerval* setting) noexcept {
  if (!is_attached() || which != ITIMER_REAL) return FAILSIM_ORIGINAL(getitimer)(which, setting);
  const TimersLock lock;
  *setting = {as_timeval(timers[0].interval), as_timeval(time_left(timers[0]))};
  return 0;
}

FAILSIM_REPLACEMENT int setitimer(int which, const itimerval* setting, itimerval* before) noexcept {
  if (!is_attached() || which != ITIMER_REAL)
    return FAILSIM_ORIGINAL(setitimer)(which, setting, before);
  const itimerval wanted = setting == nullptr ? itimerval{} : *setting;
  if (before != nullptr) getitimer(which, before);
  const TimersLock lock;
  const Nanoseconds delay = nanoseconds_in(wanted.it_value);
  timers[0].interval = nanoseconds_in(wanted.it_interval);
  arm(timers[0], delay == 0 ? 0 : now() + delay);
  return 0;
}

FAILSIM_REPLACEMENT unsigned alarm(unsigned seconds) noexcept {
  const itimerval setting = {{}, {seconds, 0}};
  itimerval before = {};
  setitimer(ITIMER_REAL, &setting, &before);
  return static_cast<unsigned>((nanoseconds_in(before.it_value) + kSecond - 1) / kSecond);
}

FAILSIM_REPLACEMENT int timer_create(clockid_t clock, sigevent* event, timer_t* id) noexcept {
  const int result = FAILSIM_ORIGINAL(timer_create, kTimerVersion)(clock, event, id);
  if (result != 0 || !is_virtual(clock) ||
      (event != nullptr && event->sigev_notify != SIGEV_SIGNAL))
    return result;
  const TimersLock lock;
  Timer* const unused = std::find_if(timers + 1, std::end(timers),
                                     [](const Timer& timer) { return !timer.is_created; });
  if (unused == std::end(timers)) return 0;
  *unused = event == nullptr ? Timer{true, SIGALRM, *id}
                             : Timer{true, event->sigev_signo, *id, event->sigev_value};
  return 0;
}

FAILSIM_REPLACEMENT int timer_gettime(timer_t id, itimerspec* setting) noexcept {
  const TimersLock lock;
  const Timer* const timer = find_timer(id);
  if (timer == nullptr) return FAILSIM_ORIGINAL(timer_gettime, kTimerVersion)(id, setting);
  *setting = {as_timespec(timer->interval), as_timespec(time_left(*timer))};
  return 0;
}

FAILSIM_REPLACEMENT int timer_settime(timer_t id, int flags, const itimerspec* setting,
                                      itimerspec* before) noexcept {
  if (before != nullptr) timer_gettime(id, before);
  const TimersLock lock;
  Timer* const timer = find_timer(id);
  if (timer == nullptr || !is_valid(&setting->it_value) || !is_valid(&setting->it_interval))
    return FAILSIM_ORIGINAL(timer_settime, kTimerVersion)(id, flags, setting, before);
  const Nanoseconds value = nanoseconds_in(setting->it_value);
  const Nanoseconds deadline =
      (flags & TIMER_ABSTIME) != 0 ? deadline_at(setting->it_value) : now() + value;
  timer->interval = nanoseconds_in(setting->it_interval);
  arm(*timer, value == 0 ? 0 : deadline);
  return 0;
}

FAILSIM_REPLACEMENT int timer_delete(timer_t id) noexcept {
  const TimersLock lock;
  if (Timer* const timer = find_timer(id)) {
    arm(*timer, 0);
    *timer = {};
  }
  return FAILSIM_ORIGINAL(timer_delete, kTimerVersion)(id);
}

}  // namespace failsim::preload
