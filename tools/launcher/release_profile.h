// The defaults of a release of Windows Server, where they differ from ours.
#pragma once

#include <string>
#include <vector>

namespace failsim::cli {

// As NAME=VALUE of cluster properties; a Failure if there is no profile of this release.
std::vector<std::string> properties_of_release(const std::string& release);

}  // namespace failsim::cli
