// An event as people read it in a terminal.
#pragma once

#include <string>

#include "tools/client/json.h"

namespace failsim::cli {

// Number, time of day, node, kind, object and details.
std::string event_line(const json::object& event);

}  // namespace failsim::cli
