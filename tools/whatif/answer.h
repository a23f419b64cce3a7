// The result of `failsim whatif`, and its output as text, JSON and HTML.
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "tools/client/table.h"
#include "tools/whatif/outlook.h"

namespace failsim::whatif {

struct Answer {
  Outlook as_it_is;
  std::vector<std::string> changes;  // as they were typed
  std::optional<Outlook> changed;    // the same cases with them
};

// Lists every group for a single case. For several cases, prints one line each, then the problems.
std::string as_text(const Answer& answer, const cli::Screen& screen = {});
// Writes one line of JSON with the result of every group; it can be very long.
void write_json(const Answer& answer, std::ostream& out);
// HTML that needs no other file and no script.
std::string as_page(const Answer& answer);

}  // namespace failsim::whatif
