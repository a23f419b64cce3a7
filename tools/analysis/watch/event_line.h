// Formats a cluster event as one line for the terminal.
#pragma once

#include <string>

#include "tools/base/json.h"

namespace failsim::cli {

// Returns the event's number, time of day, node, kind, object and sentence. A level other than
// Information precedes the sentence.
std::string event_line(const json::object& event);
// Returns only the time of day and the sentence, for a screen that cuts long lines.
std::string short_event_line(const json::object& event);

}  // namespace failsim::cli
