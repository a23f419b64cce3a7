// What `failsim whatif` has found, in its three forms.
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

// Of a single case every group; of several a line each, and what goes wrong.
std::string as_text(const Answer& answer, const cli::Screen& screen = {});
// One line with every fate, which may be very many.
void write_json(const Answer& answer, std::ostream& out);
// HTML that needs no other file and no script.
std::string as_page(const Answer& answer);

}  // namespace failsim::whatif
