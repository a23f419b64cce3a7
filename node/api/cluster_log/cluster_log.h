// Writes the cluster.log of one node in the layout of Windows (docs/reference/cluster-log.md). The
// text is derived on request from the replicated state and the node's local events.
#pragma once

#include <string>
#include <vector>

#include "cluster/windows_log/local_event.h"
#include "node/model/model.h"
#include "node/power/computer_status.h"

namespace failsim::node::cluster_log {

struct Options {
  Duration span = 0;        // Older lines are left out. With 0, all lines are written.
  Duration utc_offset = 0;  // The local time is this much ahead of UTC.
  bool uses_local_time = false;
  bool has_tables = true;
};

// Returns the log of `snapshot.computer`. Each line ends with CR LF.
std::string text_of(const model::Snapshot& snapshot, const Computers& computers,
                    const std::vector<LocalEvent>& local, const Options& options);

}  // namespace failsim::node::cluster_log
