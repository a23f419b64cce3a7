// Runs the swept command against one cluster of real processes, and observes the run.
#pragma once

#include <string>
#include <vector>

#include "tools/analysis/sweep/cases.h"
#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/run.h"
#include "tools/scenario/condition.h"

namespace failsim::cli::sweep {

// One thread at a time may use it. Its methods throw a Failure if the cluster cannot be used.
class Runner {
 public:
  // Starts the cluster, runs the set-up command and saves a snapshot. Its files are in `folder`. It
  // forks, so the process must have no other threads yet. `options` must outlive the runner.
  Runner(const Options& options, const fs::path& folder);

  // Resets the cluster and runs the command. `baseline` is null for the first run.
  Run run(const Case& faults, const Run* baseline);
  // Runs the command again without faults, on the cluster as the last run has left it.
  Run run_again(const Run& baseline);

  const ClusterDirectory& directory() const { return client_.directory(); }
  bool has_cluster() const { return client_.directory().supervised().has_value(); }

 private:
  void run_setup();
  Run execute(const Case& faults, const Run* baseline);
  std::vector<json::object> new_events();
  void observe_end(Run& run, std::uint64_t first_event);
  void run_user_checks(Run& run, std::uint64_t first_event);
  scenario::Condition condition_of(const std::string& text) const;

  const Options& options_;
  Client client_;
  Environment environment_;
  std::uint64_t saved_event_ = 0;  // the last event in the snapshot
  std::uint64_t last_event_ = 0;   // the last event that was read since the reset
  std::optional<EndState> start_;  // It is the same after every reset.
};

}  // namespace failsim::cli::sweep
