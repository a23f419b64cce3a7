// Translates the selectors and enumeration filters of WS-Management into WQL.
#pragma once

#include <optional>
#include <string>

#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {

// Returns the query for the instances that have these keys. Throws a Fault.
std::string query_of_selectors(const std::string& class_name, const Properties& selectors);

// `filter` is the element Filter, and `class_name` the end of the resource URI. Returns nothing if
// the dialect is unknown. Throws a Fault.
std::optional<std::string> query_of_filter(const std::string& class_name, const Element& filter);

}  // namespace failsim::remote
