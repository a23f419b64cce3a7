// The diagnosis: one pure function that lists what is wrong with a cluster now, and why.
//
// It reads the replicated state, the table of needs (state/needs.h) and the planner's reasons.
// `status`, `top`, the lists, the dashboard, the metrics and the health fields of the cmdlets all
// show its result. The cluster's own decisions never depend on it.
//
// Its cost is linear in the size of the state. Only a group that cannot run is planned.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/diagnosis/reasons.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim::diagnosis {

// An object has at most one problem for each reason.
struct Problem {
  ReasonId reason;
  std::string name;
  // These sentences do not name the object, so that views can fold problems that are alike.
  std::string cause;
  std::int64_t since_ns = 0;  // It is a Unix time like that of an event, or 0 if it is unknown.
  std::string group = {};     // It is set for a VM, a group and a resource.
};

// What only the answering node knows.
struct NodeView {
  NodeId self = kNoNode;
  QuorumView votes = {};
  bool has_quorum = false;
  bool is_current = false;            // A leader vouches for the node's copy of the state.
  bool has_asked_all_owners = false;  // A VM without a report is then not responding.
};

// What the keeper of a guest program has found.
struct ProgramProblem {
  std::string vm_id;
  ReasonId reason;
  std::string cause;
};

// The facts that are not in the replicated state. Without them, only the state is diagnosed.
struct Observed {
  std::int64_t clock_ns = 0;  // With 0, the Unix time of the last log entry stands in for it.
  const NodeView* view = nullptr;
  // An entry without a report means that the VM's owner was asked and has not answered.
  const std::map<std::string, std::optional<pb::PeerMessage::LiveReply>>* live = nullptr;
  std::vector<ProgramProblem> programs = {};
};

// The problems are sorted by severity, and then in the order of the table of reasons.
std::vector<Problem> diagnose(const ClusterState& state, const Observed& observed = {});

// Returns the VM's problem with its storage, which is the only kind that Hyper-V knows of.
std::optional<ReasonId> storage_reason(const ClusterState& state, const pb::Vm& vm);
// Returns true if Hyper-V has paused the VM because of that problem.
bool is_paused_critical(const ClusterState& state, const pb::Vm& vm);

}  // namespace failsim::diagnosis
