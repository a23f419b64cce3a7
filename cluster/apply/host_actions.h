// The automatic actions of unclustered VMs: the stop action when their computer shuts down, and the
// start action when it has booted.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_stop_unclustered_vms(Change& change, const pb::Request::StopUnclusteredVms& request);
// If the node has such a request, stops the VMs that are no longer busy, or ends the task.
void continue_stop_actions(Change& change, NodeId id);
// A new boot of the node has joined. Records which of its VMs the planner has to start, and when.
void begin_start_actions(Change& change, NodeId node);

}  // namespace failsim
