// Generates the manual page failsim(1) from the command declarations, for `failsim help --man`.
#pragma once

#include <string>

namespace failsim::cli {

std::string man_page();

}  // namespace failsim::cli
