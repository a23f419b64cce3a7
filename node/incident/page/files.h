// The files of this folder, which embed.cmake compiles into the program.
#pragma once

#include <string_view>

namespace failsim::incident {

extern const std::string_view kAccountHtml;
// Every HTML page that failsim writes contains this style sheet, shared.css.
extern const std::string_view kSharedStyle;
extern const std::string_view kAccountScript;

}  // namespace failsim::incident
