// The steps that a sweep and a single run share: the baselines, and running and judging one case.
#pragma once

#include <list>
#include <mutex>
#include <stop_token>
#include <string>

#include "tools/analysis/sweep/replay/recorded_sweep.h"
#include "tools/analysis/sweep/report/report.h"
#include "tools/analysis/sweep/runner.h"

namespace failsim::cli::sweep {

inline constexpr int kExitOfInconclusiveRun = 3;

// Throws a usage error unless the text has the form of a case, with known kinds of faults.
void check_case_name(const std::string& typed, const Options& options);

// A method appends its runs to `runs`, even if it then throws a Failure or Interrupted.
class Trials {
 public:
  // `options` must outlive this object.
  Trials(const Options& options, std::stop_token stop)
      : options_(options), stop_(std::move(stop)) {}

  // Runs the program once on each runner without faults. They may be the same runner.
  Preparation prepare(Runner& first, Runner& second, std::list<Run>& runs) const;
  // Finding the second fault of a pair takes a run with the first.
  Case case_named(const std::string& typed, const Preparation& preparation, Runner& runner) const;
  // Without a preparation, the run is judged alone. The result refers to `runs`. A Failure only
  // makes it inconclusive, unless the cluster is gone.
  Trial perform(RunPlan plan, const Preparation* preparation, Runner& runner,
                std::list<Run>& runs) const;

 private:
  Preparation prepare_services(Runner& runner, std::list<Run>& runs) const;
  const Run& run_once(RunPlan plan, Runner& runner, std::list<Run>& runs,
                      const Run* previous = nullptr) const;
  void run_and_judge(RunPlan plan, const Preparation* preparation, Runner& runner,
                     std::list<Run>& runs, Trial& trial) const;
  // Returns true if a monitor exits with an error under some kind of fault.
  bool uses_exit_codes(const Preparation& preparation, Runner& runner) const;

  const Options& options_;
  const std::stop_token stop_;
  mutable std::mutex mutex_;  // This guards the member below.
  mutable std::optional<bool> uses_exit_codes_;
};

std::vector<const Run*> addresses_of(const std::list<Run>& runs);

}  // namespace failsim::cli::sweep
