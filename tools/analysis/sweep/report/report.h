// Writes the report of a sweep or of a single run, and builds its result (result.h).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/source_lines.h"

namespace failsim::cli::sweep {

// Everything that is known about one case after it has run.
struct Trial {
  Case faults = {};
  // The run with faults is followed by its rerun. It is empty if nothing could be observed.
  std::vector<const Run*> runs = {};
  Judgement judgement = {};
  std::string replay = {};
  std::chrono::milliseconds elapsed{0};  // This real time includes the reset and the observation.
  // These replace the name and the sentence of `faults` if they are not empty.
  std::string name = {};
  std::string when = {};
  json::object fields = {};  // These are added to the row.
};

// The directory of one report. Every method throws a Failure if a file cannot be written.
class Report {
 public:
  // Creates a new directory in `options.runs`. The options must outlive the report.
  explicit Report(const Options& options);

  const fs::path& folder() const { return folder_; }  // The path is absolute.

  // Writes the page of the baseline, and returns what the result needs to know about it.
  json::object add_baseline(const Run& run, const Baseline& baseline);
  // Takes what add_baseline() returned in an earlier sweep.
  void reuse_baseline(json::object baseline);

  // Writes run-NUMBER.html, and returns the run's row. It also writes the evidence if the run did
  // not pass, or if --only named it. Several threads may call this at once.
  json::object add_run(std::size_t number, const Trial& trial);

  // Counts another run of a service's case that has failed.
  void add_repetition(std::size_t number, bool has_failed);

  // Each of the following completes the report, and returns the result.
  json::object finish(std::uint64_t not_run, Ending ending, const std::string& error = "");
  // `runs` are the runs without faults that were made, and `error` says what is wrong with them.
  json::object finish_without_baseline(const std::vector<const Run*>& runs, Ending ending,
                                       const std::string& error);
  // The page of the run becomes report.html, and the result is the run's row.
  json::object finish_single_run(const Trial& trial);

 private:
  json::object row_of(const Trial& trial) const;
  json::object baseline_json(const Run& run) const;
  json::array problems_json(const std::vector<Problem>& problems) const;
  void write_evidence(const std::string& name, const Trial& trial, json::object& row) const;
  // These two return the path of the file.
  std::string write_output(const std::string& stem, const std::vector<const Run*>& runs) const;
  std::string write(const std::string& name, const std::string& content) const;

  const Options& options_;
  const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  const fs::path folder_;
  const SourceLines sources_;
  json::object baseline_;

  std::mutex mutex_;  // This guards rows_.
  std::map<std::size_t, json::object> rows_;
};

// Merges the results of shards (merge.h), and writes their report into a new directory in `runs`.
json::object write_merged_report(const std::vector<std::string>& files, const fs::path& runs);

}  // namespace failsim::cli::sweep
