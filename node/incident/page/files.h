// The files of this folder, which embed.cmake compiles into the program.
#pragma once

#include <string_view>

namespace failsim::incident {

extern const std::string_view kAccountHtml;
extern const std::string_view kAccountStyle;
extern const std::string_view kAccountScript;

}  // namespace failsim::incident
