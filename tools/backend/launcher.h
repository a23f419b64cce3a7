// Bringing a cluster up and taking it down.
#pragma once

#include <functional>
#include <optional>

#include "node/base/address.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/control_operations.h"
#include "tools/backend/gateway.h"
#include "tools/backend/processes/processes_backend.h"

namespace failsim::cli {

struct LaunchOptions {
  ClusterDirectory directory;
  CreationOptions birth;  // used if the directory holds no cluster yet
  // What was asked for in so many words: it has to agree with a cluster that exists.
  bool name_given = false;
  bool nodes_given = false;
  bool node_memory_given = false;
  bool fresh = false;  // what the directory keeps of a cluster is removed first
  // Whether the nodes are recorded from now on, and how much (0 = not at all); nothing = as before.
  std::optional<std::uint64_t> record_limit_bytes = std::nullopt;
  bool faults = true;  // faults may be injected into it
  bool netns = false;  // each process in a network namespace of its own; for root
  // Where node-1 serves its interface to other machines, too; node-2 at the next port, and so on.
  std::optional<node::Endpoint> outside = std::nullopt;
  std::vector<std::string> without = {};               // members that are not started
  std::string forced_node = {};  // An older cluster is converted from this node's copy.
  std::optional<node::Endpoint> winrm = std::nullopt;  // where the gateway listens; none: nowhere
  std::uint64_t sandbox_memory = kDefaultSandboxMemory;
  bool strict = false;       // what remote clients ask for and is not there is refused loudly
  fs::path ready_file = {};  // there while the cluster is ready; absolute, or empty
  bool intercepts = false;   // the nodes show their requests to a fault sweep
  MakeBackend make_backend = make_processes_backend;
  ServeWait serve_wait = nullptr;  // Without it, the control endpoint refuses POST /v1/wait.
  // The cluster stops when this process exits, and is deleted if this launch created it (tie.h).
  std::optional<ProcessMark> exit_with = std::nullopt;
};

// How long a cluster in the background lives.
enum class Life {
  kUntilDown,       // a daemon: until `failsim down`
  kUntilCallerEnds  // or until the calling process has ended
};

// Creates the cluster if there is none, starts it and returns the content of endpoints.json when it
// is ready. A Failure if it runs already or does not come up; then nothing is left running.
json::object launch_in_background(const LaunchOptions& options, Life life);

// The same in the calling process, with the nodes' log lines on standard output; returns the exit
// status when the cluster is down.
int launch_in_foreground(const LaunchOptions& options, bool follow_logs,
                         const std::function<void(const json::object&)>& on_ready);

// Stops every process of the cluster, with or without its supervisor. False if nothing ran.
bool take_down(const ClusterDirectory& directory);

// Removes what the directory of a cluster that does not run keeps of it: VMs, disks, recordings.
// What others have put there stays.
void purge(const ClusterDirectory& directory);

}  // namespace failsim::cli
