// Generates docs/reference/commands.md: every command with its arguments and its HTTP equivalent.
#pragma once

#include <string>

namespace failsim::cli {

std::string command_page();

}  // namespace failsim::cli
