// The reference page of the object model.
#pragma once

#include <string>

namespace failsim::cli {

std::string model_page();

}  // namespace failsim::cli
