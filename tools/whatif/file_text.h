// The text of a file, however it was saved.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/scenario/problem.h"

namespace failsim::whatif {

// Makes UTF-8 with '\n' at the end of its lines of UTF-8 or UTF-16, with a byte order mark or
// without. Anything else is a problem, and so is more than kLongestClusterFile.
std::optional<scenario::Problem> decode_text(std::string_view bytes, std::string& text);

}  // namespace failsim::whatif
