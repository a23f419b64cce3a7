// Decodes a cluster file, whichever encoding and line endings it was saved with.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/scenario/problem.h"

namespace failsim::whatif {

// Converts UTF-8 or UTF-16, with or without a byte order mark, to UTF-8 with '\n' line endings.
// Returns a problem for other encodings and for input longer than kLongestClusterFile.
std::optional<scenario::Problem> decode_text(std::string_view bytes, std::string& text);

}  // namespace failsim::whatif
