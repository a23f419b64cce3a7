// Everything from which the account of a cluster's incidents is written (account.h). The caller
// collects it from a node, a cluster directory, a simulation or the history of a run.
//
// Events and local events include `time advance`. All other times here are plain Unix times.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/mistakes.h"
#include "cluster/diagnosis/diagnosis.h"
#include "cluster/fault/selector.h"
#include "cluster/state/cluster_state.h"
#include "cluster/windows_log/local_event.h"
#include "node/model/program_status.h"

namespace failsim::incident {

// An injected fault, or something that an operator did to a computer. Requests to the cluster, such
// as a drain, need no action because the events show them.
struct Action {
  enum class Kind : std::uint8_t {
    kFault,
    kKill,
    kPowerOff,
    kFreeze,
    kStop,  // The node was stopped, or its computer was shut down.
    kRestart,
    kStopService,
    kStopCluster,
    kExit,         // A process ended unasked. `line` says how, as in "was killed by signal 9".
    kClusterLost,  // The supervisor died with all processes. The start is their last sign of life.
    kRestore,      // The cluster restarted from the snapshot `line`, which was saved at the start.
  };

  Kind kind = Kind::kFault;
  std::uint64_t fault = 0;  // This is the ID of a fault, or 0 if it has none.
  std::string line = {};    // A fault is written as in "power-off node-2 evidence=silent".
  // The targets may be left out if `line` names them, rather than a role such as "leader". For a
  // failpoint, they and `start_ns` say where and when it fired.
  std::vector<NodeId> nodes = {};
  std::vector<fault::Link> links = {};
  std::int64_t start_ns = 0;
  // The fault was healed or expired, or the node was thawed or started. It is 0 until then.
  std::int64_t end_ns = 0;
};

// This ends the line of an exit that a full disk explains.
inline constexpr std::string_view kBecauseDiskIsFull = ", because the disk of this machine is full";

enum class Condition : std::uint8_t { kRunning, kNoQuorum, kStopped };
inline constexpr std::array kConditionNames = {"running", "no-quorum", "stopped"};

struct Evidence {
  ClusterState state;
  Condition condition = Condition::kRunning;
  // This is the present, or the time at which the cluster stopped or the run ended.
  std::int64_t now_ns = 0;
  // A node that could not be read may have a newer state.
  bool may_be_stale = false;
  // The order does not matter. A fault that is missing here is taken from its events.
  std::vector<Action> actions = {};
  std::map<NodeId, std::vector<LocalEvent>> local_events = {};
  // These nodes are known to have no process now, although the cluster is not stopped.
  std::vector<NodeId> dead_nodes = {};
  // It is set if a running node answers, and says which nodes that node can reach.
  std::optional<diagnosis::NodeView> view = {};
  // These sentences say what the caller could not collect. The account repeats them.
  std::vector<std::string> gaps = {};
  std::vector<ProgramStatus> programs = {};
  Mistakes mistakes = {};  // Only a simulation can plant a bug.
};

}  // namespace failsim::incident
