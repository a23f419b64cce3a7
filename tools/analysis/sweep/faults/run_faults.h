// Records the requests of one run, and performs the faults of its case when their requests arrive.
//
// The runner calls begin(), runs the program while an Interceptor calls intercept() from many
// threads, stops the Interceptor, and calls finish().
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/faults/interceptor.h"
#include "tools/analysis/sweep/faults/stall_detector.h"
#include "tools/analysis/sweep/run_clock.h"

namespace failsim::cli::sweep {

class RunFaults {
 public:
  // `clock`, `options` and `run` must outlive this object. It fills in the requests, the timeline
  // and the faults of `run`, whose `start` must be set. `interrupt` kills the program and waits for
  // its death. It is called in the handler of an interception.
  RunFaults(const Client& client, RunClock& clock, const Options& options, const Case& faults,
            Run& run, std::function<void()> interrupt);
  ~RunFaults();
  RunFaults(const RunFaults&) = delete;
  RunFaults& operator=(const RunFaults&) = delete;

  // Performs the faults that precede the program, and waits until the cluster has absorbed them.
  void begin();
  // Returns how much longer a patient program may need because of the faults.
  std::chrono::milliseconds added_time() const;
  // Has the program killed when it has polled for so long while nothing happened in the cluster.
  void limit_stall(std::chrono::milliseconds limit) { stall_limit_ = limit; }
  bool has_stalled() const { return has_stalled_; }
  // Follows one request from its arrival to its response.
  void intercept(const Interception& interception);
  // Lets the work that a fault has struck end, and heals the faults, except those that never end.
  // It returns when the nodes that it has restarted have joined.
  void finish();

 private:
  const std::unique_ptr<FaultContext> context_;
  std::vector<std::unique_ptr<ActiveFault>> faults_;
  StallDetector stall_;
  std::optional<std::chrono::milliseconds> stall_limit_;
  bool has_stalled_ = false;
};

// Heals the faults that finish() has left in place, so that the program can run again without them.
void heal_lasting_faults(Client& client, const Run& run);

}  // namespace failsim::cli::sweep
