// The HTML pages of a sweep: the findings with the matrix of all runs, and a page for each run.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/analysis/sweep/report/source_lines.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep::html {

// A page shows the end of a longer output.
inline constexpr std::size_t kOutputBytesShown = std::size_t{256} << 10;

// The links are relative to `folder`.
std::string matrix_page(const json::object& result, const fs::path& folder);

// `runs` has the run with faults, and then its rerun. The page links to report.html if
// `has_matrix`.
std::string run_page(const json::object& row, const std::vector<const Run*>& runs,
                     const SourceLines& sources, bool has_matrix);
// `error` is empty if the baseline passed.
std::string baseline_page(const std::string& error, const json::array& warnings,
                          const std::vector<const Run*>& runs, const SourceLines& sources);

}  // namespace failsim::cli::sweep::html
