// Helpers for the commands that open the dashboard with --ui.
#pragma once

#include "tools/analysis/watch/watch.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

Argument print_flag();
// Returns true if --ui was given. A usage error if it is combined with one of `excluded`, or if
// --print is given without it.
bool wants_page(const Arguments& arguments, const std::vector<std::string>& excluded);
// Prints the link of a run in this process, and opens it unless --print.
watch::Announce announcer(Context& context, const Arguments& arguments);

}  // namespace failsim::cli
