// Keeps the timers of programs that send a signal, as the kernel does for real time.
#pragma once

#include <map>

#include <sys/types.h>

#include "tools/backend/client/lockstep_protocol.h"
#include "tools/backend/virtual/lockstep.h"

namespace failsim::cli {

// Returns the wait of a message with the verb kSignal.
Lockstep::Wait signal_wait(Lockstep& clock, pid_t process, const lockstep::Message& message);

// This has the ITIMER_REAL of each process. It must exist for as long as the Lockstep advances.
class IntervalTimers {
 public:
  lockstep::Reply setting(const Lockstep& clock, pid_t process) const;
  // A delay of 0 disarms the timer.
  void set(Lockstep& clock, pid_t process, Duration delay, Duration interval);

 private:
  struct Timer {
    Lockstep::WaitId wait = 0;
    Duration interval = 0;
  };

  std::map<pid_t, Timer> timers_;
};

}  // namespace failsim::cli
