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

#include "node/base/address.h"
#include "tools/backend/backend.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/control_operations.h"

namespace failsim::cli {

struct SupervisorOptions {
  ClusterDirectory directory;
  ClusterDescription description;
  bool faults = false;       // faults may be injected: here, and into the nodes
  bool netns = false;        // each process in a network namespace of its own
  std::optional<node::Endpoint> outside = std::nullopt;  // see LaunchOptions
  std::vector<std::string> without = {};                 // likewise
  std::optional<node::Endpoint> winrm = std::nullopt;    // likewise
  std::uint64_t sandbox_memory = 0;                      // likewise
  bool strict = false;                                   // likewise
  fs::path ready_file = {};                              // likewise
  bool intercepts = false;                               // likewise
  MakeBackend make_backend = nullptr;                    // likewise
  ServeWait serve_wait = nullptr;                        // likewise
  std::optional<std::string> snapshot = std::nullopt;    // to restore before the start
  bool follow_logs = false;  // copy the nodes' lines to standard output
  // Called once, with the content of endpoints.json, when every node is Up, there is a leader, and
  // the gateway listens.
  std::function<void(const json::object&)> on_ready = nullptr;
  bool awaits_import = false;  // The ready file appears only after the command "imported".
  std::optional<std::int64_t> start_time_ns = std::nullopt;  // See CreationOptions.

  // The virtual cluster of a fault sweep is in lockstep (tools/backend/virtual/lockstep.h).
  bool is_in_lockstep() const { return intercepts && description.is_virtual; }
};

// Returns when the cluster was taken down: 0, or 130 after a Control-C. A cluster that does not
// come up is a Failure, and nothing is left running.
int supervise(SupervisorOptions options);

}  // namespace failsim::cli
