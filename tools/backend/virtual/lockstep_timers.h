// Keeps the timers of programs that send a signal, as the kernel does for real time.
#pragma once

#include <map>

#include <sys/types.h>

#include "tools/backend/client/lockstep_protocol.h"
#include "tools/backend/virtual/lockstep.h"

namespace failsim::cli {

// Returns the wait of a message with the verb kSignal.
Lockstep::Wait signal_wait(Lockstep& clock, pid_t process, const lockstep::Message& message);

// This has the ITIMER_REAL of each process.
class IntervalTimers {
 public:
  lockstep::Reply setting(const Lockstep& clock, pid_t process) const;
  // A delay of 0 disarms the timer.
  void set(Lockstep& clock, pid_t process, Duration delay, Duration interval);

 private:
  std::map<pid_t, Lockstep::WaitId> waits_;
};

}  // namespace failsim::cli
