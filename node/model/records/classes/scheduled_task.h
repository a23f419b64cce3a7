#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::scheduled_task {

inline constexpr Field kFields[] = {
    {.name = "Xml", .help = "The definition.", .is_required = true},
    {.name = "RunsAtStartup",
     .type = kFlag,
     .help = "True if the task is enabled and has a start-up trigger."},
    {.name = "Role",
     .help = "The role of the account that last changed the task.",
     .is_writer = true},
};

inline constexpr RecordClass kClass = {
    .name = "ScheduledTask",
    .help = "A task of the Task Scheduler.",
    .key = {.name = "Name", .help = "The folder and the name, without a leading backslash."},
    .fields = kFields,
    .example =
        {"patch#",
         R"({"Xml": "<Task><Actions><Exec><Command>hostname</Command></Exec></Actions></Task>"})"},
    .max_records = 1000,
    .max_bytes = 61'440,
};

}  // namespace failsim::records::scheduled_task
