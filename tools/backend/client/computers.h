// The computers of a local cluster as a client sees them. None of this needs quorum.
#pragma once

#include "node/power/computer_status.h"
#include "tools/backend/client/client.h"

namespace failsim::cli {

node::ComputerStatus computer_status(const RunningProcesses& running, NodeId member);
node::ComputerStatus computer_status(const ClusterDirectory& directory, NodeId member);
bool runs_service(const ClusterDirectory& directory, NodeId member);

}  // namespace failsim::cli
