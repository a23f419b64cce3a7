// Serves the WMI classes over WS-Management. The functions throw a Fault or a cli::Failure.
#pragma once

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/wsman/enumerations.h"

namespace failsim::remote {

// Returns the body of the response to a Get, a Put or a method call.
std::string serve_object(Access& access, const Request& request);

// Returns the items for an Enumerate request.
Enumerations::Items list_objects(Access& access, const Request& request);

}  // namespace failsim::remote
