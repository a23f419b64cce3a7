#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records::event_source {

inline constexpr Field kFields[] = {
    {.name = "Log", .help = "The log to which the source writes.", .initial = R"("Application")"},
};

inline constexpr RecordClass kClass = {
    .name = "EventSource",
    .help = "An event source that a script has registered.",
    .fields = kFields,
};

}  // namespace failsim::records::event_source
