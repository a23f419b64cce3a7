// Compares what a program prints with what it prints in healthy runs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep::checks {

inline constexpr std::string_view kAnyTime = "<time>";

// Replaces dates, times of day, durations and GUIDs with kAnyTime.
std::string without_times(std::string_view text);

// What two outputs have in common. The order of lines and the width of spaces do not matter.
struct OutputPattern {
  std::vector<std::string> lines;  // Both outputs have these lines, which are sorted.
  // The other lines have "*" for each word that differs. A lone "*" matches every line.
  std::vector<std::string> variable_lines;
};

OutputPattern output_pattern(const std::string& first, const std::string& second);
bool is_like(const OutputPattern& pattern, const std::string& output);
// Returns true if the output has all the pattern's lines, and ends with one of them.
bool only_inserts_lines(const OutputPattern& pattern, const std::string& output);

// Returns the lines that sound like errors or warnings. The most telling one is the last.
std::vector<std::string> complaints_in(const ProgramEnd& end);

}  // namespace failsim::cli::sweep::checks
