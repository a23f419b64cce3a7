// What the report of a sweep says about services: the field `service` of a row, and its words.
#pragma once

#include "tools/analysis/sweep/report/chart.h"
#include "tools/analysis/sweep/report/wording.h"
#include "tools/analysis/sweep/run.h"
#include "tools/base/table.h"

namespace failsim::cli::sweep {

inline constexpr const char* kServiceField = "service";

// `blackout` is 0 for another fault.
json::object service_json(const Run& run, Duration blackout);

// Returns the lines below the headline of a row that has that field.
std::vector<wording::Detail> service_details(const json::object& row);
// Returns a sentence with the writes, the longest gap and the outage.
std::string service_sentence(const json::object& row);

inline const Row kServiceHeadings = {"CASE",        "VERDICT",   "LOST WRITES",
                                     "LONGEST GAP", "VM OUTAGE", "RESTARTS"};
// Returns the rows of the result that have that field, by VM and kind.
std::vector<const json::object*> service_runs(const json::object& result);
Row service_row(const json::object& row);
// These name the shortest blackout that did harm, and the cluster's times.
std::vector<std::string> service_notes(const std::vector<const json::object*>& rows);

// Each log has a heading.
std::vector<std::pair<std::string, std::string>> logs_in(const ServiceRun& run);
html::Lane client_lane(const ServiceRun& run);

}  // namespace failsim::cli::sweep
