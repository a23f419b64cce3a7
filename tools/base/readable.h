// Turns the fields of the HTTP API into text for people. The name of a field declares its unit, so
// "memory_bytes": 1073741824 is shown as "memory" and "1 GiB".
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/json.h"
#include "tools/base/table.h"

namespace failsim::cli {

// Returns the name of a field in words and without its unit: "working set" for "working_set_bytes".
std::string label_of(std::string_view key);
// Returns the label in capitals.
std::string heading_of(std::string_view key);

// Returns true for an object {value, name}.
bool is_enumeration(const json::value& value);

// Returns the value with its unit. A flag is "yes" or "no", and a missing or empty value is "-".
std::string readable(std::string_view key, const json::value& value);
std::string readable_in(const json::object& object, JsonKey key);

// Returns "a, b, c", or "a, b and 7 more" if there are more than `most` names.
std::string first_names(const std::vector<std::string>& names, std::size_t most);

// Returns the width at which text is wrapped. It is limited even if the screen is a file or a pipe.
std::size_t wrapping_width(const Screen& screen);

}  // namespace failsim::cli
