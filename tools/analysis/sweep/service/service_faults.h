// The faults that a sweep tries on services: their table, their cases, and how they are performed.
//
// A case is named VM:KIND or VM/VARIANT:KIND, such as db/4s:blackout. Its VM is "cluster" if the
// fault strikes all of them.
#pragma once

#include <optional>
#include <vector>

#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/service/deployment.h"

namespace failsim::cli::sweep {

// The kinds that are likeliest to find a loss come first.
std::vector<const SweepFault*> service_faults();

// Returns all cases. Those that need a sync follow from the baseline.
std::vector<Case> service_cases(const ServiceRun& baseline);
// Throws a usage error unless the file has such a case. It may have any length or number.
Case service_case_named(const std::string& typed, const ServiceFile& file);

// Returns the length of the step's blackout, or 0.
Duration blackout_of(const Step& step);
// Returns a seed if the crash of this step tears the writes of its VM.
std::optional<std::uint64_t> disk_seed_of(const Step& step);

// Performs one step in a run. Its methods throw as those of the deployment do.
class ServiceFault {
 public:
  struct Stage {
    const Deployment& deployment;
    Client& client;
    const Options& options;
    std::chrono::milliseconds limit;  // A service gets this long to become ready.
  };

  ServiceFault(const Stage& stage, const Step& step) : stage_(stage), step_(step) {}

  // Such a step is injected before the programs start, and then awaited.
  bool precedes_start() const;
  void inject_before_start();
  // Returns when the fault is over, or false if it did not strike.
  bool perform();
  // A service did not come back between two steps of the fault.
  const std::optional<Deployment::Obstacle>& obstacle() const { return obstacle_; }

  // The table has these.
  bool last_until_failover();
  bool crash_at_sync();
  bool await_crash();
  bool migrate_slowly();
  bool break_migration();
  bool last_a_while();
  bool patch_all_nodes();

 private:
  // Injects the fault of the step's kind, and returns its ID.
  std::uint64_t inject();
  void heal(std::uint64_t id);
  std::uint64_t boots() const;

  const Stage stage_;
  const Step& step_;
  std::optional<Deployment::Obstacle> obstacle_;
};

}  // namespace failsim::cli::sweep
