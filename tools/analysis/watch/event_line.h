// Formats a cluster event as one line for the terminal.
#pragma once

#include <string>

#include "tools/base/json.h"

namespace failsim::cli {

// Number, time of day, node, kind, object and details.
std::string event_line(const json::object& event);

}  // namespace failsim::cli
