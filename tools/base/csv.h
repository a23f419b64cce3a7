// Writes CSV that is safe to open in a spreadsheet.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli {

// Returns one record without a line ending. Fields are quoted as in RFC 4180. Numbers have no
// units, null is empty, an enumeration is its name, and a list is separated by commas.
//
// A cell that begins like a formula gets an apostrophe in front. A control character other than a
// tab or a line break becomes '?', because a terminal would obey it. All other text is unchanged.
std::string csv_record(const std::vector<json::value>& values);

// Removes the apostrophe that csv_record() puts before a formula.
std::string_view without_formula_guard(std::string_view cell);

}  // namespace failsim::cli
