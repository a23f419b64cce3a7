// The state of a cluster before or after a run. differences.h compares two of them.
#pragma once

#include <map>
#include <string>

#include "cluster/state/cluster_state.h"
#include "tools/backend/client/client.h"
#include "tools/backend/computer_records.h"

namespace failsim::cli::sweep {

struct Run;

// A VM, or a group without a VM.
struct Role {
  std::string state;
  std::string owner;
};

struct EndState {
  ClusterState cluster;
  ComputerRecords records;
  // These two follow from `cluster`.
  std::map<std::string, std::string> nodes = {};  // The value is the node's state.
  std::map<std::string, Role> roles = {};         // A key is "vm/web" or "group/shares".
};

EndState end_state_of(const ClusterState& cluster, ComputerRecords records);
EndState read_end_state(const Client& client);
// Sets the end of the run from its evidence, unless the cluster has no quorum.
void observe_end_state(const Client& client, Run& run);

}  // namespace failsim::cli::sweep
