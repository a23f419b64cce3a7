// Generates docs/reference/dependencies.md from the table in cluster/state/needs.cc.
#pragma once

#include <string>

namespace failsim::cli {

std::string dependencies_page();

}  // namespace failsim::cli
