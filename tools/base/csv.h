// Writes CSV that is safe to open in a spreadsheet.
#pragma once

#include <string>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli {

// Returns one record without a line ending. Fields are quoted as in RFC 4180. Numbers have no
// units, null is empty, an enumeration is its name, and a list is separated by commas.
//
// A text that a spreadsheet would run as a formula gets an apostrophe in front. So does such text
// after a semicolon or a line break, where a spreadsheet of another locale begins a new cell.
std::string csv_record(const std::vector<json::value>& values);

}  // namespace failsim::cli
