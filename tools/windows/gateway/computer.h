// The node that a remote client is connected to. It depends on the address that the client used:
// a node's own, the cluster's, or the gateway's.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/backend/client/node_process.h"

namespace failsim::remote {

struct Computer {
  // Returns true if the client's connections and commands have to end.
  bool is_gone() const { return process && !cli::is_alive(*process); }
  bool operator==(const Computer&) const = default;

  std::string name;
  // The node's process. The gateway's own address has none, but the scripts that it starts do.
  std::optional<cli::NodeProcess> process = std::nullopt;
};

// Returns the environment variables by which PowerShell knows the computer.
std::map<std::string, std::string> environment_of(const Computer& computer);

// These return nothing if the node's process is not running.
std::optional<Computer> running_node(const cli::ClusterDirectory& directory, NodeId node);
std::optional<Computer> owner_of_cluster_group(const cli::ClusterDirectory& directory);

// Returns the first node while it runs, and otherwise the owner of the Cluster Group, or else any
// node that runs.
Computer computer_of_gateway(const cli::ClusterDirectory& directory);

}  // namespace failsim::remote
