// Stores the events that a node writes by itself, also without quorum.
//
// The file is `local-events` in the node's directory, with one line for each of the newest 1,000
// events (cluster/windows_log/local_event.h).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/windows_log/local_event.h"

namespace failsim::node {

// Returns no events if there is no file. A damaged line does not hide the other lines.
std::vector<LocalEvent> read_local_events(const std::string& directory);
std::optional<Error> add_local_events(const std::string& directory,
                                      const std::vector<LocalEvent>& added);

}  // namespace failsim::node
