#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::scheduled_task_run {

inline constexpr Field kFields[] = {
    {.name = "StartedAt", .type = or_null(kUint64), .help = "The time in milliseconds since 1970."},
    {.name = "Result",
     .type = kSint64,
     .help = "The exit code, or 267009 (0x41301) while the task runs."},
};

inline constexpr RecordClass kClass = {
    .name = "ScheduledTaskRun",
    .help =
        "The last run of a scheduled task. It is separate, so that a run does not change the role "
        "of the task.",
    .key = {.name = "Name", .help = "The key of the task."},
    .fields = kFields,
    .max_records = 1000,
};

}  // namespace failsim::records::scheduled_task_run
