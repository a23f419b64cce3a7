// Produces the JSON result and the report of a checked run, simulated or on real processes.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "node/incident/evidence.h"
#include "tools/base/json.h"
#include "tools/check/fact.h"
#include "tools/check/report/run_recorder.h"
#include "tools/cli/verb.h"
#include "tools/scenario/outcome.h"
#include "tools/scenario/scenario.h"

namespace failsim::cli {

// name, verdict, "exit" (the number of the verdict), violations, coverage, evaluations.
json::object result_of(const scenario::Scenario& run, const scenario::Outcome& outcome);

// Where a report is wanted: asked for with --report, or because the run has failed. Empty: nowhere.
std::string report_place(const Arguments& arguments, const scenario::Outcome& outcome);

// Writes the report of a run below `runs`, and says on standard error where it is. `tell` tells the
// facts of the run once more, and returns its evidence. Nothing if the report is written.
std::optional<Error> write_report(
    const scenario::Scenario& run, const scenario::Outcome& outcome, const char* world,
    const std::string& replay, const std::string& runs,
    const std::function<Result<incident::Evidence>(history::Sink&)>& tell);

// Stores the evidence in the directory of a run, and gives its account to the report.
std::optional<Error> add_evidence(history::RunRecorder& recorder,
                                  const incident::Evidence& evidence);

}  // namespace failsim::cli
