// Implements `up --profile`: the defaults of a Windows Server release that differ from failsim's.
#pragma once

#include <string>
#include <vector>

namespace failsim::cli {

// Returns cluster properties as NAME=VALUE. Throws a Failure if the release has no profile.
std::vector<std::string> properties_of_release(const std::string& release);

}  // namespace failsim::cli
