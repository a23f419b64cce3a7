// What the verbs share that open the page.
#pragma once

#include "tools/failsim/verb.h"
#include "tools/watch/watch.h"

namespace failsim::cli {

Argument print_flag();
// Whether --ui was given. A usage error with one of `excluded`, and for --print without it.
bool wants_page(const Arguments& arguments, const std::vector<std::string>& excluded);
// Prints the link of a run in this process, and opens it unless --print.
watch::Announce announcer(Context& context, const Arguments& arguments);

}  // namespace failsim::cli
