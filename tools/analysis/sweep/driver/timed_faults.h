// Injects the ordinary faults of `failsim run`, such as `kill HV02 at=5m`.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cluster/fault/order.h"
#include "tools/analysis/sweep/run.h"
#include "tools/analysis/sweep/run_clock.h"
#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

struct TimedFault {
  std::string line;                   // It is written as for `failsim fault inject`.
  std::chrono::nanoseconds delay{0};  // It counts from the start of the program.
};

// Takes `at=DURATION` out of the text. Throws a usage error if that or the kind is invalid.
TimedFault parse_timed_fault(const std::string& text);
// Throws a Failure if the cluster would refuse the fault at any time.
void check_timed_fault(Client& client, const TimedFault& fault);

class TimedFaults {
 public:
  // Injects the faults without a delay at once. The clock must outlive this object.
  TimedFaults(const Client& client, RunClock& clock, const std::vector<TimedFault>& faults);
  ~TimedFaults() { cancel(); }
  TimedFaults(const TimedFaults&) = delete;
  TimedFaults& operator=(const TimedFaults&) = delete;

  // Call these in this order when the program has ended. After the first, no fault is injected.
  void cancel();
  // Heals the faults that are still active, and adds the injected faults to the run.
  void finish(Run& run);
  // Adds the faults that never struck to the run, which must have its evidence.
  void note_missed(Run& run) const;

 private:
  struct Planned {
    TimedFault fault;
    RunClock::AlarmId alarm = 0;
    std::uint64_t id = 0;  // It is 0 until the fault has been injected.
    std::int64_t time_ns = 0;
    std::string obstacle = "the program had already ended";
  };

  void inject(Planned& planned);

  Client client_;
  RunClock& clock_;
  std::vector<Planned> planned_;
};

}  // namespace failsim::cli::sweep
