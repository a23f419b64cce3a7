// Runs the program against one cluster, on either backend, and observes the run.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

#include "tools/analysis/sweep/driver/setup_programs.h"
#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/driver/timed_faults.h"
#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/run.h"
#include "tools/analysis/sweep/service/service_runner.h"

namespace failsim::cli::sweep {

struct RunPlan {
  Case faults = {};
  std::vector<TimedFault> timed_faults = {};
  std::optional<UsualDuration> usual = {};
  CommandInput input = CommandInput::kStopsAtPrompt;
  std::chrono::milliseconds delay{0};  // The cluster is idle for this long before the run.
  // A stop kills the program. The run is then returned at once, without its end state.
  std::stop_token stop = {};
  std::function<void(std::string_view)> on_output = {};
  bool collects_evidence_at_exit = false;
};

std::shared_ptr<const incident::Evidence> evidence_of(const Client& client);

// One thread at a time may use it. Its methods throw a Failure if the cluster cannot be used.
class Runner {
 public:
  // Runs the set-up command on the cluster, and saves a snapshot. The runner keeps its files in
  // `folder`. `options` and the calling thread must outlive the runner.
  Runner(const Options& options, const ClusterDirectory& directory, const fs::path& folder);

  // These two fill in an empty `run`, which keeps the program's output even after a Failure. The
  // first resets the cluster. The second continues with the cluster and the files of `previous`.
  void run(const RunPlan& plan, Run& run);
  void run_again(const RunPlan& plan, const Run& previous, Run& run);

  void check(const TimedFault& fault) { check_timed_fault(client_, fault); }
  const ClusterDirectory& directory() const { return client_.directory(); }
  bool has_cluster() const { return client_.directory().supervised().has_value(); }

 private:
  void set_up();
  void execute(const RunPlan& plan, bool keeps_files, Run& run);
  std::uint64_t newest_event();
  std::string wait_until_idle();
  void observe(Run& run, std::uint64_t since);

  const Options& options_;
  const fs::path folder_;
  Client client_;
  Environment environment_;
  std::unique_ptr<Program> program_;
  std::optional<ServiceRunner> services_;  // With --service, this replaces the program.
  SetupPrograms setup_programs_;
  std::optional<EndState> start_;  // It is the same after every reset.
};

}  // namespace failsim::cli::sweep
