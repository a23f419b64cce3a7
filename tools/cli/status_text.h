// The text of `failsim status`. It begins with what is wrong, and summarizes a large cluster.
#pragma once

#include <string>

#include "tools/base/json.h"
#include "tools/base/table.h"

namespace failsim::cli {

// In these functions, `status` is the JSON that the command prints. It may also have "faults".

// The diagnosis may know of the loss before the leader has stepped down.
bool lacks_quorum(const json::object& status);
// Unless `shows_all` is set, a table that would be long has only the rows that need attention.
std::string status_text(const json::object& status, bool shows_all, const Screen& screen);
// Returns a single line, for a log.
std::string status_line(const json::object& status);

}  // namespace failsim::cli
