// Generates docs/reference/placement.md, and the table of profiles in properties.md.
#pragma once

#include <string>

namespace failsim::cli {

std::string placement_page();
std::string profiles_section();

}  // namespace failsim::cli
