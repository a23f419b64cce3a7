// Reads the cells of a CSV inventory: sizes and truth values, which Excel rewrites, and paths.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::whatif {

struct CellSize {
  std::uint64_t bytes = 0;   // 0 for an empty cell
  bool is_estimate = false;  // The cell has too few digits to determine the size, as in "1.72E+10".
};

// `unit` is the unit in the column's name, if it has one. A file that separates its columns with
// semicolons `has_decimal_comma`. Sizes are rounded to whole mebibytes.
Result<CellSize> size_in_cell(const std::string& cell, const std::string& unit,
                              bool has_decimal_comma);

// Accepts the words that Excel writes for TRUE and FALSE in other languages, too.
Result<bool> truth_in_cell(const std::string& cell);

// Returns the full Windows paths in a cell. Commas, semicolons, bars or blanks may separate them.
std::vector<std::string> paths_in_cell(const std::string& cell);
// These judge a path by its extension.
bool is_image_path(const std::string& path);
bool is_drive_path(const std::string& path);  // a virtual hard disk or an image

}  // namespace failsim::whatif
