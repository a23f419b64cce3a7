#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::cau_run {

inline constexpr Field kFields[] = {
    {.name = "RunId", .help = "The GUID."},
    {.name = "Step",
     .type = kUint32,
     .help = "The number of the last write. The highest one marks the current copy."},
    {.name = "Status",
     .help = "The result.",
     .initial = R"("InProgress")",
     .choices = "InProgress|Succeeded|PartiallySucceeded|Failed|Canceled"},
    {.name = "IsStopRequested", .type = kFlag, .help = "True after Stop-CauRun."},
    {.name = "Coordinator", .help = "The computer on which Invoke-CauRun runs."},
    {.name = "StartedAt", .type = kUint64, .help = "The start in milliseconds since 1970."},
    {.name = "UpdatedAt", .type = kUint64, .help = "The last activity in milliseconds since 1970."},
    {.name = "Nodes", .type = many(kText), .help = "The nodes in the order of their updates."},
    {.name = "NodeStates",
     .type = many(kText),
     .help = "The state of each node.",
     .choices = "Waiting|Suspending|Installing|Restarting|Resuming|Succeeded|Failed|Skipped"},
    {.name = "Updates", .type = many(kText), .help = "The IDs of the installed updates."},
    {.name = "UpdatedNodes", .type = many(kText), .help = "The node of each installed update."},
};

inline std::optional<Error> check(const Record& record, const RecordSet& /*after*/) {
  if (record.key.size() <= 9 && record.key.find_first_not_of("0123456789") == std::string::npos)
    return std::nullopt;
  return Error{Code::kInvalidParameter,
               "The key of an updating run must be a number of at most nine digits.", ""};
}

inline constexpr RecordClass kClass = {
    .name = "CauRun",
    .help =
        "An updating run of Cluster-Aware Updating. The coordinator writes it to every running "
        "node.",
    .key = {.name = "Name", .help = "The number of the run."},
    .fields = kFields,
    .check = check,
    .example = {"#", "{}"},
    .max_records = 100,
    .max_bytes = 61'440,
    .drops_oldest = true,
    .needs_administrator = true,
};

}  // namespace failsim::records::cau_run
