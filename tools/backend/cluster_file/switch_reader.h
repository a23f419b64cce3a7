// Reads the virtual switches of a cluster file.
#pragma once

#include "tools/backend/cluster_file/step_builder.h"

namespace failsim::whatif {

// Reads the sections `switches` and `switch-settings`, after the nodes and the VMs. If the file
// gives no node a switch, every node gets the switches that the VMs are connected to.
void read_switches(Entries& root, StepBuilder& builder, ClusterFile& file,
                   scenario::Problems& problems);

}  // namespace failsim::whatif
