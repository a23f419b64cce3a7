// Gives clients the sentence of an event that a node has sent as JSON.
#pragma once

#include <string>

#include "tools/base/json.h"

namespace failsim::cli {

// Returns the event's `message`. A node of an older release sends none, so the sentence is then
// written from the event's fields.
std::string event_message(const json::object& event);

}  // namespace failsim::cli
