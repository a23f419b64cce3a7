// The page docs/reference/commands.md: every verb with its arguments, and what a request is called
// over HTTP.
#pragma once

#include <string>

namespace failsim::cli {

std::string command_page();

}  // namespace failsim::cli
