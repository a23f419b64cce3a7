// Generates docs/reference/vm-states.md from the tables in cluster/vm/.
#pragma once

#include <string>

namespace failsim::cli {

std::string vm_page();

}  // namespace failsim::cli
