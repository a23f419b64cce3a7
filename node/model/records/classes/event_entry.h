#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::event_entry {

inline constexpr Field kFields[] = {
    {.name = "Time",
     .type = kUint64,
     .help = "The time in milliseconds since 1970.",
     .maximum = 253'402'300'799'999},
    {.name = "Log", .help = "The log.", .initial = R"("Application")"},
    {.name = "Source", .help = "The event source."},
    {.name = "EventId", .type = kUint16, .help = "The event ID."},
    {.name = "Level",
     .help = "The level.",
     .initial = R"("Information")",
     .choices = "Error|Warning|Information"},
    {.name = "Message", .help = "The text."},
};

inline constexpr RecordClass kClass = {
    .name = "EventEntry",
    .help = "An entry that a script has written to an event log.",
    .key = {.name = "Name", .help = "Any unique text."},
    .fields = kFields,
    .max_bytes = 61'440,
    .drops_oldest = true,
};

}  // namespace failsim::records::event_entry
