// The layout that a sweep's pages add to the shared style sheet. CMake generates it from page.css.
#pragma once

#include <string_view>

namespace failsim::cli::sweep::html {

extern const std::string_view kStyle;

}  // namespace failsim::cli::sweep::html
