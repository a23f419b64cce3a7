// Collects the evidence of a cluster on either backend, whether it runs or not.
//
// Nothing waits for quorum, or for a frozen node. The state comes from a node whose leader confirms
// it. Failing that, it is the newest copy among the nodes' memories and databases.
#pragma once

#include <optional>

#include "node/incident/action_log.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// These two throw a Failure if no state can be read.
incident::Evidence cluster_evidence(const ClusterDirectory& directory);
incident::Evidence read_evidence_file(const fs::path& file);

// Returns the note that a supervisor could not write because it was killed. No node may run.
std::optional<incident::ActionNote> unnoted_end(const ClusterDirectory& directory);

std::int64_t system_time_ns();

}  // namespace failsim::cli
