// The style sheet of a sweep's pages. CMake generates it from page.css and the dashboard's colours.
#pragma once

#include <string_view>

namespace failsim::cli::sweep::html {

extern const std::string_view kStyle;

}  // namespace failsim::cli::sweep::html
