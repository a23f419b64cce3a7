// The option --page, which writes the result of a command to an HTML file.
#pragma once

#include <optional>

#include "tools/base/output_file.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

extern const OutputKind kWhatIfPage;
extern const OutputKind kAccountPage;

// Returns nothing without --page. Throws a Failure if the page cannot or may not be written.
std::optional<OutputFile> page_asked_for(const Arguments& arguments, const OutputKind& kind);

}  // namespace failsim::cli
