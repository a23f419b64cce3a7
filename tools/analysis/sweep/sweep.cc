#include "tools/analysis/sweep/sweep.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <iostream>
#include <list>
#include <mutex>
#include <utility>

#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/driver/interruption.h"
#include "tools/analysis/sweep/driver/trials.h"
#include "tools/analysis/sweep/driver/workspace.h"
#include "tools/analysis/sweep/faults/case_queue.h"
#include "tools/analysis/sweep/replay/fingerprint.h"
#include "tools/analysis/sweep/replay/replay_line.h"
#include "tools/analysis/sweep/replay/request_log.h"
#include "tools/analysis/sweep/report/progress.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/registry.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kMostLaterCases = 100'000;
constexpr std::size_t kRepetitions = 2;

std::optional<RecordedSweep> usable_recording(const Options& options,
                                              const json::object& fingerprint) {
  if (!options.recorded) return std::nullopt;
  Result<RecordedSweep> recorded = load_recorded_sweep(*options.recorded, fingerprint, options);
  if (recorded) return recorded.take();
  // Unlike the progress, this is also printed with --output json.
  std::cerr << "A new baseline is needed, because " << as_one_line(recorded.error().message)
            << ".\n";
  return std::nullopt;
}

class Sweep {
 public:
  Sweep(const Options& options, bool shows_progress)
      : options_(options), progress_(shows_progress, options.budget, options.jobs) {}

  SweepEnd run() {
    try {
      prepare();
      began_ = std::chrono::steady_clock::now();
      run_all(first_cases());
      run_all(std::exchange(later_cases_, {}));
      repeat_findings();
      if (planned_ == finished_) return {finish(Ending::kComplete)};
      return {finish(is_failing_fast_ ? Ending::kFailFast : Ending::kBudget)};
    } catch (const Interrupted&) {
      return {finish(Ending::kInterrupted)};
    } catch (Failure& failure) {
      failure.error.message = options_.secrets->redacted_text(failure.error.message);
      if (interruption_.has_happened()) return {finish(Ending::kInterrupted)};
      return {
          finish(preparation_ ? Ending::kError : Ending::kBaselineFailed, failure.error.message),
          failure};
    }
  }

 private:
  void prepare() {
    if (recorded_) {
      preparation_ = std::move(recorded_->preparation);
      report_.reuse_baseline(preparation_->shown);
    } else {
      progress_.status(options_.service ? "Running without faults"
                                        : "Running twice without faults");
      preparation_ = trials_.prepare(runners_.front(), runners_.back(), baseline_runs_);
      preparation_->shown = report_.add_baseline(baseline_runs_.front(), preparation_->baseline);
      preparation_->start_time_ns = start_time_ns_;
      progress_.say(options_.service ? "The services passed without faults."
                                     : std::string(options_.script ? "The script" : "The command") +
                                           " passed twice without faults.");
    }
    if (!options_.service)
      save_preparation(report_.folder(), *preparation_, fingerprint_, options_);
  }

  std::vector<Case> first_cases() {
    std::vector<Case> cases;
    cases.reserve(options_.only.size());
    for (const std::string& typed : options_.only)
      cases.push_back(trials_.case_named(typed, *preparation_, runners_.front()));
    if (!cases.empty()) return cases;
    cases = selected_cases(preparation_->cases, options_);
    // The name decides, because the baselines of the shards can differ in the order of requests.
    std::erase_if(cases, [this](const Case& one) {
      return (stable_hash(name_of(one)) >> 16) % options_.shards + 1 != options_.shard;
    });
    return cases;
  }

  void run_all(std::vector<Case> cases) {
    if (cases.empty()) return;
    sort_most_different_first(cases);
    const std::size_t first_number = planned_ + 1;
    planned_ += cases.size();
    progress_.plan(cases.size());
    CaseQueue queue(cases);
    work_through(queue, [&](Runner& runner, std::size_t index) {
      const json::object row = run_case(runner, cases[index], first_number + index);
      if (row.at("outcome") == "hang") queue.note_hang(cases[index]);
    });
  }

  // Time is real for services, so a finding says how often its first case fails again.
  void repeat_findings() {
    std::vector<Case> cases;
    std::vector<std::size_t> numbers;
    for (const auto& [key, first] : first_failures_) {
      cases.insert(cases.end(), kRepetitions, first.second);
      numbers.insert(numbers.end(), kRepetitions, first.first);
    }
    if (!cases.empty()) progress_.status("Repeating the findings");
    CaseQueue queue(cases);
    work_through(queue, [&](Runner& runner, std::size_t index) {
      std::list<Run> runs;
      const Trial trial = trials_.perform({.faults = cases[index]}, &*preparation_, runner, runs);
      report_.add_repetition(numbers[index],
                             !trial.judgement.doubt && !trial.judgement.problems.empty());
    });
  }

  void work_through(CaseQueue& queue, const std::function<void(Runner&, std::size_t)>& perform) {
    const auto work = [&](Runner* runner) {
      try {
        for (auto index = queue.take(); index && has_time() && !is_failing_fast_;
             index = queue.take())
          perform(*runner, *index);
      } catch (...) {
        queue.clear();  // The other jobs stop, too.
        throw;
      }
    };
    std::vector<std::future<void>> jobs;
    jobs.reserve(runners_.size());
    for (Runner& runner : runners_) jobs.push_back(std::async(std::launch::async, work, &runner));
    for (std::future<void>& job : jobs) job.get();
  }

  bool has_time() const {
    return !options_.budget || std::chrono::steady_clock::now() - began_ < *options_.budget;
  }

  // Returns the run's row of the result.
  json::object run_case(Runner& runner, const Case& faults, std::size_t number) {
    const std::string name = name_of(faults);
    progress_.started(name);
    std::list<Run> runs;
    Trial trial = trials_.perform({.faults = faults}, &*preparation_, runner, runs);
    trial.replay = replay_line(options_, name, report_.folder());
    const json::object log = options_.secrets->redacted(request_log_of(trial.runs));
    trial.fields["request_log"] = save_request_log(report_.folder(), number, log).string();
    if (recorded_) trial.fields["replayed"] = compare_with_recorded(*recorded_, name, log);
    json::object row = report_.add_run(number, trial);
    ++finished_;
    progress_.finished(row);
    if (row.at("verdict") == "fail" && options_.fails_fast) is_failing_fast_ = true;
    if (options_.service && row.at("verdict") == "fail") {
      const std::lock_guard lock(mutex_);
      auto& first = first_failures_.try_emplace(finding_key(row), number, faults).first->second;
      if (number < first.first) first = {number, faults};
    }
    if (row.at("verdict") != "pass") return row;
    add_later_cases(follow_ups(faults, runs.front(), preparation_->cases, options_));
    if (options_.has_pairs && faults.size() == 1)
      add_later_cases(selected_cases(cases_after(faults, runs.front()), options_));
    return row;
  }

  void add_later_cases(std::vector<Case> cases) {
    const std::lock_guard lock(mutex_);
    const std::size_t kept = std::min(cases.size(), kMostLaterCases - later_cases_.size());
    dropped_cases_ += cases.size() - kept;
    std::move(cases.begin(), cases.begin() + static_cast<std::ptrdiff_t>(kept),
              std::back_inserter(later_cases_));
  }

  json::object finish(Ending ending, const std::string& error = "") {
    progress_.status("Writing the report");
    if (!preparation_)
      return report_.finish_without_baseline(addresses_of(baseline_runs_), ending, error);
    return report_.finish(planned_ - finished_ + later_cases_.size() + dropped_cases_, ending,
                          error);
  }

  // The members are initialised in the order of the steps that start a sweep.
  const Options& options_;
  SweepProgress progress_;
  const json::object fingerprint_ = fingerprint_of(options_);
  std::optional<RecordedSweep> recorded_ = usable_recording(options_, fingerprint_);
  const std::int64_t start_time_ns_ =
      recorded_ ? recorded_->preparation.start_time_ns : default_start_time_ns();
  std::list<Runner> runners_ = start_runners(options_, start_time_ns_, [this] {
    progress_.status("Setting up the cluster");
    progress_.keep_showing();
  });
  Interruption interruption_;
  Report report_{options_};
  const Trials trials_{options_, interruption_.token()};

  std::list<Run> baseline_runs_;
  std::optional<Preparation> preparation_;
  std::chrono::steady_clock::time_point began_;  // The budget starts after the baseline.
  std::size_t planned_ = 0;
  std::atomic<std::size_t> finished_ = 0;
  std::atomic<bool> is_failing_fast_ = false;

  std::mutex mutex_;  // This guards the members below while jobs run.
  std::vector<Case> later_cases_;
  std::size_t dropped_cases_ = 0;
  // For each finding about services, this has the number and the case of its first run.
  std::map<std::string, std::pair<std::size_t, Case>> first_failures_;
};

}  // namespace

SweepEnd run_sweep(const Options& options, bool shows_progress) {
  check_kinds(options);
  for (const std::string& typed : options.only) check_case_name(typed, options);
  check_before_start(options);
  return Sweep(options, shows_progress).run();
}

}  // namespace failsim::cli::sweep
