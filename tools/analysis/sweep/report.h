// Presents the result of a sweep as text, JUnit XML and HTML.
//
// The result is the JSON object that `--output json` prints (docs/how-to/sweep.md). Everything here
// is derived from that object, so the merged result of several shards has the same report.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {

inline constexpr int kResultFormat = 1;
inline constexpr const char* kBaselinePage = "baseline.html";

std::string baseline_sentence(const json::object& result);
// Returns "54 runs: 51 passed, 3 failed."
std::string runs_sentence(const json::object& result);
std::string progress_line(const json::object& run, std::size_t finished, std::size_t planned);

// Returns the runs that did not pass, grouped by their cause: the same verdict, check and
// operation. Failures come first.
std::vector<std::vector<const json::object*>> groups_of(const json::object& result);

// Returns the lines that follow the sentence about the baseline.
std::vector<std::string> summary_lines(const json::object& result);
std::string junit_of(const json::object& result);
// Returns 0 if every run passed, 1 if one failed, and otherwise 3.
int exit_code_of(const json::object& result);

// Creates a directory below `runs` with the report. The pages of the runs are moved there from
// `pages`, unless that is empty. Returns the result with its counts and with absolute paths.
json::object write_report(json::object result, const fs::path& runs, const fs::path& pages);

// Reads the results of the shards of one sweep. Throws a Failure if they do not belong together. A
// missing shard is counted in `missing_shards`.
json::object merge_results(const std::vector<std::string>& files);

// These two are in report_page.cc. `runs` has the run with faults, and then its rerun.
std::string run_page(const json::object& row, const std::vector<const Run*>& runs);
std::string matrix_page(const json::object& result, const fs::path& folder);

}  // namespace failsim::cli::sweep
