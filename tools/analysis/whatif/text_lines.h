// The building blocks of the text output of `failsim whatif`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/whatif/phrases.h"
#include "tools/base/table.h"

namespace failsim::whatif {

// The table begins with an empty line.
std::string text_table(Cells headings, const std::vector<Cells>& rows, const cli::Screen& screen);
// Keeps the first rows, and returns a line about the others.
std::string cut_rows(std::vector<Cells>& rows, std::size_t most, std::string_view what);
std::string tally_lines(const std::vector<Tally>& tallies);
std::string warning_lines(const std::vector<std::string>& warnings);

}  // namespace failsim::whatif
