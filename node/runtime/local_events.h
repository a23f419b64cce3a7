// Stores the events that a node writes by itself, also without quorum (cluster/windows_log.h).
//
// The file is `local-events` in the node's directory. Each line has the Unix time in nanoseconds
// and the Windows event ID. The newest 1,000 events are kept.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/windows_log.h"

namespace failsim::node {

// Returns no events if there is no file.
std::vector<LocalEvent> read_local_events(const std::string& directory);
std::optional<Error> add_local_event(const std::string& directory, const LocalEvent& event);

}  // namespace failsim::node
