// Declares the two large parts of a cluster.log, for the node `snapshot.computer`.
#pragma once

#include <vector>

#include "cluster/windows_log/node_log.h"
#include "node/api/cluster_log/log_writer.h"
#include "node/model/model.h"
#include "node/power/computer_status.h"

namespace failsim::node::cluster_log {

// Writes one section for each kind of object, with its present state.
void write_tables(LogWriter& log, const model::Snapshot& snapshot, const Computers& computers);
// Writes the lines of the section "Cluster Logs": what the node has seen, the oldest first.
void write_trace(LogWriter& log, const model::Snapshot& snapshot,
                 const std::vector<WindowsLogEntry>& entries);

}  // namespace failsim::node::cluster_log
