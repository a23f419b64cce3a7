// The commit that this program was built from; made by cmake/build_commit.cmake.
#pragma once

#include <string_view>

namespace failsim::cli {

// "a627f49", with a "+" if something was changed since; "unknown" without git.
std::string_view build_commit();

}  // namespace failsim::cli
