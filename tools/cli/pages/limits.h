// Collects the program's limits for `failsim help limits` and docs/reference/limits.md.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/client/output.h"

namespace failsim::cli {

struct Limit {
  std::string of;
  std::string most;
  std::string beyond;  // what becomes of more
};

std::vector<Limit> limits();

// As a table, or as a JSON array of {of, most, beyond}.
void show_limits(Output& output);

}  // namespace failsim::cli
