// Runs a cluster: its backend, its control endpoint and its gateway. It publishes what runs, and
// takes the commands of clients.
//
// It runs in the process that calls it until the cluster is down; the caller holds the lock of the
// directory. Its children are killed with it
// (PR_SET_PDEATHSIG), are in process groups of their own (a Control-C of the terminal does not
// reach them) and write into log files. A dead node is not started again by itself; the volume and
// the gateway are.
#pragma once

#include <functional>
#include <optional>

#include "tools/backend/backend.h"
#include "tools/backend/launcher.h"

namespace failsim::cli {

struct SupervisorOptions : LaunchOptions {
  ClusterDescription description;
  std::optional<std::string> snapshot = std::nullopt;  // to restore before the start
  bool follow_logs = false;  // copy the nodes' lines to standard output
  // Called once, with the content of endpoints.json, when every node is Up, there is a leader, and
  // the gateway listens.
  std::function<void(const json::object&)> on_ready = nullptr;
  // The ready file appears only after the command "imported".
  bool awaits_import = birth.prepare != nullptr;

  // The virtual cluster of a fault sweep is in lockstep (tools/backend/virtual/lockstep.h).
  bool is_in_lockstep() const { return intercepts && description.is_virtual; }
};

// Returns when the cluster was taken down: 0, or 130 after a Control-C. A cluster that does not
// come up is a Failure, and nothing is left running.
int supervise(SupervisorOptions options);

}  // namespace failsim::cli
