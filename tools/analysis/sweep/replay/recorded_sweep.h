// What a report keeps so that its runs can be replayed without new baselines.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/judge/baseline.h"
#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

// This is everything that a sweep learns from its two runs without faults.
struct Preparation {
  Baseline baseline;
  UsualDuration usual;
  bool reads_input = false;  // The command reads its standard input even without a fault.
  std::vector<Case> cases;   // These are the cases of all kinds that have one fault.
  json::object shown;        // This is the field `baseline` of the result.
  std::int64_t start_time_ns = 0;
};

struct RecordedSweep {
  Preparation preparation;
  std::map<std::string, fs::path> request_logs;  // The key is the name of a case.
};

void save_preparation(const fs::path& report, const Preparation& preparation,
                      const json::object& fingerprint, const Options& options);
// If the report is missing, damaged or out of date, the error's message is a clause that says so.
Result<RecordedSweep> load_recorded_sweep(const fs::path& report, const json::object& fingerprint,
                                          const Options& options);

// Writes the request log of a run into the report, and returns the file.
fs::path save_request_log(const fs::path& report, std::size_t number, const json::object& log);
// Returns the field `replayed` of a run. It is null if the case has no readable request log.
json::value compare_with_recorded(const RecordedSweep& recorded, const std::string& name,
                                  const json::object& log);

}  // namespace failsim::cli::sweep
