// Generates docs/reference/problems.md from the table in cluster/diagnosis/reasons.cc.
#pragma once

#include <string>

namespace failsim::cli {

std::string problems_page();

}  // namespace failsim::cli
