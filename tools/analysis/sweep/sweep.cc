#include "tools/analysis/sweep/sweep.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <future>
#include <iostream>
#include <list>
#include <mutex>
#include <utility>

#include <unistd.h>

#include "cluster/base/units.h"
#include "node/api/interception.h"
#include "node/incident/evidence_json.h"
#include "tools/analysis/sweep/checks.h"
#include "tools/analysis/sweep/host_protection.h"
#include "tools/analysis/sweep/report.h"
#include "tools/analysis/sweep/runner.h"
#include "tools/backend/client/output.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/operations/cluster_evidence.h"

namespace failsim::cli::sweep {
namespace {

using SweepClock = std::chrono::steady_clock;

constexpr std::size_t kMostPairs = 100'000;

std::uint64_t milliseconds_in(SweepClock::duration time) {
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::milliseconds>(time).count());
}

// Checks what would otherwise fail only after all the runs.
void check_places(const Options& options) {
  fs::path existing = fs::absolute(options.runs);
  std::error_code absent;
  while (!fs::exists(existing, absent)) existing = existing.parent_path();
  if (!fs::is_directory(existing) || ::access(existing.c_str(), W_OK) != 0) {
    fail_usage("The report cannot be written in " + existing.string() + ".",
               "Choose a writable directory with --report.");
  }
  const fs::path runs = fs::weakly_canonical(fs::absolute(options.runs));
  if (options.directory &&
      *runs.lexically_relative(fs::weakly_canonical(options.directory->path())).begin() != "..") {
    fail_usage("The report cannot be inside --dir, which is removed after the sweep.",
               "Choose another --report.");
  }
  if (options.directory && fs::exists(options.directory->path(), absent)) {
    fail(Code::kAlreadyExists,
         "A sweep creates its own cluster and removes it afterwards, but " +
             options.directory->path().string() + " exists.",
         "Leave out --dir, or name a new directory.");
  }
}

void put_failsim_on_path() {
  const char* const path = std::getenv("PATH");
  const std::string folder = fs::read_symlink("/proc/self/exe").parent_path().string();
  // It goes last, so that it hides none of the user's programs if it is /usr/bin.
  ::setenv("PATH", ((path == nullptr ? "/usr/bin:/bin" : path) + (":" + folder)).c_str(), 1);
}

fs::path guarded_scratch_folder(const Options& options) {
  std::string folder = (fs::absolute(fs::temp_directory_path()) / "failsim-sweep-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr)
    fail_errno("Creating " + folder + " failed", "Set TMPDIR to a writable directory.");
  continue_under_guard([&] {
    std::error_code error;
    fs::remove_all(folder, error);
    if (!error && options.directory) fs::remove_all(options.directory->path(), error);
    if (error)
      std::cerr << "failsim: The sweep's clusters could not be removed: " << error.message()
                << ".\n";
  });
  return folder;
}

// Returns the case whose last step has this name.
const Case& case_named(const std::vector<Case>& cases, const std::string& typed) {
  const auto found = std::ranges::find_if(
      cases, [&typed](const Case& one) { return is_named(one.back(), typed); });
  if (found != cases.end()) return *found;
  std::vector<std::string> names;
  names.reserve(cases.size());
  for (const Case& one : cases) names.push_back(name_of({one.back()}));
  const std::string near =
      nearest(typed, std::vector<std::string_view>(names.begin(), names.end()));
  fail_usage("--only: the command has no case \"" + typed + "\".",
             !near.empty()   ? "Did you mean \"" + near + "\"?"
             : names.empty() ? ""
                             : "A case is written like " + names.front() + ".");
}

class Sweep {
 public:
  Sweep(const Options& options, std::function<void(const std::string&)> progress)
      : options_(options),
        progress_(std::move(progress)),
        scratch_(guarded_scratch_folder(options)) {
    make_directories(pages());
    // Unlike the progress, these warnings are also printed with --output json.
    for (const std::string& warning : protect_host(options, scratch_ / "bin"))
      std::cerr << as_lines(warning) << '\n';
    for (std::size_t job = 1; job <= options.jobs; ++job)
      runners_.emplace_back(options, scratch_ / std::to_string(job));
  }

  json::object run() {
    run_baseline();
    std::vector<Case> cases = cases_after({}, baseline_->run());
    cases = options_.only.empty() ? shard_of(cases) : named_among(cases);
    sort_most_different_first(cases);
    run_all(cases);
    sort_most_different_first(pairs_);
    run_all(std::exchange(pairs_, {}));
    return write_report(result(), options_.runs, pages());
  }

 private:
  fs::path pages() const { return scratch_ / "pages"; }

  void run_baseline() {
    Run first = runners_.front().run({}, nullptr);
    check_baseline(first);
    const Run second = runners_.back().run({}, &first);
    check_baseline(second);
    baseline_.emplace(std::move(first), second);
    replace_file(pages() / kBaselinePage,
                 run_page({{"case", "baseline"}, {"verdict", "pass"}}, {&baseline_->run()}));
    progress_("The command passed twice without faults.");
  }

  // The name decides, because the baselines of the shards can differ in the order of requests.
  std::vector<Case> shard_of(std::vector<Case> cases) const {
    std::erase_if(cases, [this](const Case& one) {
      return (stable_hash(name_of(one)) >> 16) % options_.shards + 1 != options_.shard;
    });
    return cases;
  }

  // The second fault of a pair is chosen among the requests that follow the first.
  std::vector<Case> named_among(const std::vector<Case>& cases) {
    std::vector<Case> named;
    for (const std::string& typed : options_.only) {
      const std::size_t plus = typed.find('+');
      const Case& first = case_named(cases, typed.substr(0, plus));
      if (plus == std::string::npos) {
        named.push_back(first);
        continue;
      }
      const Run run = runners_.front().run(first, &baseline_->run());
      const std::vector<Case> pairs = cases_after(first, run);
      named.push_back(case_named(pairs, typed.substr(plus + 1)));
    }
    return named;
  }

  void run_all(const std::vector<Case>& cases) {
    const std::size_t first = results_.size();
    results_.resize(first + cases.size());
    std::atomic<std::size_t> next = 0;
    const auto work = [&](Runner* runner) {
      try {
        for (std::size_t index = next++; index < cases.size() && has_time(); index = next++) {
          results_[first + index] = run_case(*runner, cases[index], first + index + 1);
        }
      } catch (...) {
        next = cases.size();  // The other jobs stop, too.
        throw;
      }
    };
    std::vector<std::future<void>> jobs;
    jobs.reserve(runners_.size());
    for (Runner& runner : runners_) jobs.push_back(std::async(std::launch::async, work, &runner));
    for (std::future<void>& job : jobs) job.get();
  }

  bool has_time() const {
    return !options_.budget || SweepClock::now() - began_ < *options_.budget;
  }

  json::object run_case(Runner& runner, const Case& faults, std::size_t number) {
    const std::string name = name_of(faults);
    json::object row = {
        {"case", name},
        {"when", sentence_of(faults)},
        {"operation", faults.back().request.operation},
        {"replay", "failsim fault sweep --only " + shell_word(name) + " " + options_.replay},
        {"page", "run-" + std::to_string(number) + ".html"}};
    std::list<Run> runs;
    try {
      evaluate(runner, faults, runs, row);
    } catch (const Failure& failure) {
      if (!runner.has_cluster()) throw;
      set_verdict(row, "inconclusive",
                  {{"error", "the run could not be observed: " + failure.error.message}});
    }
    if (row.at("verdict") != "pass" || !options_.only.empty()) keep_evidence(runner, number, row);
    std::vector<const Run*> shown;
    for (const Run& run : runs) shown.push_back(&run);
    replace_file(pages() / text_in(row, "page"), run_page(row, shown));
    const std::lock_guard lock(mutex_);
    progress_(progress_line(row, ++finished_, results_.size()));
    return row;
  }

  void keep_evidence(const Runner& runner, std::size_t number, json::object& row) {
    const std::string name = "run-" + std::to_string(number) + "." + incident::kEvidenceFile;
    try {
      replace_file(pages() / name, encode_evidence(cluster_evidence(runner.directory())));
      row["evidence"] = name;
    } catch (const Failure& failure) {
      const std::lock_guard lock(mutex_);
      progress_("The evidence of a run was not kept: " + failure.error.message);
    }
  }

  void evaluate(Runner& runner, const Case& faults, std::list<Run>& runs, json::object& row) {
    const SweepClock::time_point began = SweepClock::now();
    const Run& run = runs.emplace_back(runner.run(faults, &baseline_->run()));
    row["exit"] = run.program.exit ? json::value(*run.program.exit) : json::value();
    row["duration_ms"] = run.program.duration.count();
    row["overhead_ms"] = milliseconds_in(SweepClock::now() - began - run.program.duration);
    if (run.faults_hit < faults.size())
      return set_verdict(row, "inconclusive", {{"missed", "the fault was never triggered"}});
    if (run.program.exit && !run.in_progress.empty()) {
      return set_verdict(row, "inconclusive",
                         {{"unfinished", "the cluster did not become idle: " + run.in_progress}});
    }
    std::vector<Problem> problems = baseline_->problems_of(run);
    if (problems.empty() && options_.has_pairs && faults.size() == 1)
      add_pairs(cases_after(faults, run));
    if (problems.empty() && options_.reruns && baseline_->needs_repair(run)) {
      problems = baseline_->problems_after_repair(
          run, runs.emplace_back(runner.run_again(baseline_->run())));
    }
    set_verdict(row, problems.empty() ? "pass" : "fail", problems);
  }

  static void set_verdict(json::object& row, const char* verdict,
                          const std::vector<Problem>& problems) {
    json::array texts;
    for (const Problem& problem : problems) texts.emplace_back(problem.text);
    row["verdict"] = verdict;
    row["check"] = problems.empty() ? json::value() : json::value(problems.front().check);
    row["problems"] = std::move(texts);
  }

  void add_pairs(std::vector<Case> pairs) {
    const std::lock_guard lock(mutex_);
    const std::size_t kept = std::min(pairs.size(), kMostPairs - pairs_.size());
    dropped_pairs_ += pairs.size() - kept;
    std::move(pairs.begin(), pairs.begin() + static_cast<std::ptrdiff_t>(kept),
              std::back_inserter(pairs_));
  }

  json::object result() const {
    const Run& baseline = baseline_->run();
    std::string command;
    for (const std::string& word : options_.command)
      command += (command.empty() ? "" : " ") + shell_word(word);
    json::array changes;
    for (const Request& change : baseline.changes)
      changes.push_back({{"name", change.name}, {"title", change.title}});
    json::array runs;
    for (const json::object& row : results_) {
      if (!row.empty()) runs.push_back(row);
    }
    return {{"sweep", kResultFormat},
            {"command", command},
            {"shard", options_.shard},
            {"shards", options_.shards},
            {"baseline",
             {{"requests", baseline.requests},
              {"changes", changes},
              {"duration_ms", baseline.program.duration.count()},
              {"page", kBaselinePage}}},
            {"not_run", results_.size() - runs.size() + dropped_pairs_},
            {"runs", runs}};
  }

  const Options& options_;
  const std::function<void(const std::string&)> progress_;
  const SweepClock::time_point began_ = SweepClock::now();
  const fs::path scratch_;
  std::list<Runner> runners_;
  std::optional<Baseline> baseline_;
  std::vector<json::object> results_;  // Each job writes its own rows. An empty one was not run.

  std::mutex mutex_;  // This guards progress_ and the members below.
  std::size_t finished_ = 0;
  std::vector<Case> pairs_;
  std::size_t dropped_pairs_ = 0;
};

}  // namespace

json::object run_sweep(const Options& options,
                       const std::function<void(const std::string&)>& progress) {
  put_failsim_on_path();
  check_program(options.command.front());
  check_places(options);
  set_user_agent(node::kSweepUserAgent);
  return Sweep(options, progress).run();
}

}  // namespace failsim::cli::sweep
