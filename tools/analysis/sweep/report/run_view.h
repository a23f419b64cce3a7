// Turns one run into the chart and the log of its page.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/incident/history.h"
#include "tools/analysis/sweep/report/chart.h"
#include "tools/analysis/sweep/report/source_lines.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep::html {

// Collapses polling and retries. Between two different changes or faults, an entry stands for all
// later ones that are like it. Reads from one line of a script are alike.
std::vector<Entry> collapsed(const std::vector<Entry>& timeline);

// The run and the sources must outlive the view.
struct RunView {
  RunView(const Run& shown, const SourceLines& lines);

  const Run& run;
  const SourceLines& sources;
  std::vector<Entry> entries;  // They are collapsed.
  // These two are empty if the run has no evidence.
  std::optional<incident::History> history;
  incident::Account account;
};

// `blamed` is the origin of the run's first problem, or null.
Chart chart_of(const RunView& view, const json::value& blamed);
// Returns a table of the requests, faults and events in the order of their time.
std::string log_markup(const RunView& view);

}  // namespace failsim::cli::sweep::html
