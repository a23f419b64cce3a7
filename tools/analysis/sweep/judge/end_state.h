// The state of a cluster before or after a run. differences.h compares two of them.
#pragma once

#include <map>
#include <string>

#include "cluster/state/cluster_state.h"
#include "tools/backend/computer_records.h"

namespace failsim::cli::sweep {

// Any object that a node owns and that can move by itself, such as a VM, a group or a volume.
struct Role {
  std::string state;  // It is empty unless the object is a VM or a group that a user has created.
  std::string owner;
};

struct EndState {
  ClusterState cluster;
  ComputerRecords records;
  // These two follow from `cluster`.
  std::map<std::string, std::string> nodes = {};  // The value is the node's state.
  std::map<std::string, Role> roles = {};         // A key is "vm/web" or "volume/Data".

  // Returns an empty text if there is no such role.
  std::string state_of(const std::string& role) const {
    return roles.contains(role) ? roles.at(role).state : "";
  }
};

EndState end_state_of(const ClusterState& cluster, ComputerRecords records);

}  // namespace failsim::cli::sweep
