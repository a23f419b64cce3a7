// The option --plant, which enables a planted bug in builds that contain them.
#pragma once

#include <string>

#include "tools/cli/verb.h"

namespace failsim::cli {

Argument plant_option();
// Returns the name of the planted bug, or an empty string. A usage error if this build lacks it.
std::string plant_of(const Arguments& arguments);
// If --plant asked for the list of planted bugs, prints it and returns true.
bool listed_planted_bugs(const Arguments& arguments);

}  // namespace failsim::cli
