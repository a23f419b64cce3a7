// Decodes a text file that a person or a Windows program has saved: a scenario, a cluster file or a
// CSV inventory.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tools/base/problem.h"

namespace failsim::scenario {

struct DecodedText {
  std::string text;  // UTF-8 without a byte order mark; every line ends with '\n'
  std::optional<Problem> problem;
  std::uint32_t first_ansi_line = 0;  // the first line that was read as Windows-1252, if any
};

// Accepts UTF-8 and UTF-16, with or without a byte order mark, and any line endings. A line that is
// not valid UTF-8 is read as Windows-1252.
DecodedText decode_text(std::string_view bytes);

}  // namespace failsim::scenario
