// Turns each fault and each action of an operator into a suspect, which says what harm it can do,
// to which objects, and when. blame.h matches symptoms against the suspects.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/incident/harm.h"
#include "node/incident/history.h"

namespace failsim::incident {

// All its times are plain Unix times.
struct Suspect {
  Cause cause;
  Harm harm = Harm::kNone;
  std::int64_t start = 0;
  std::int64_t earliest = 0;     // It is before `start` if only a late event gives the time.
  std::int64_t healed = kNever;  // The fault or the action itself ended.
  std::int64_t end = kNever;     // Its effect ended, which for a dead node is at the next join.
  // These nodes bear the whole effect, each until its own time.
  std::map<NodeId, std::int64_t> victims;
  std::set<fault::Link> links;  // Each is listed in both directions.
  std::set<const Role*> vms;
  NetworkId network = 0;  // With 0, all networks are affected.
  Duration period = 0;    // It is 0 unless the fault repeats.
  bool is_graceful = false;
  bool stops_cluster = false;
  bool is_own_exit = false;
  bool may_exit = false;         // The node's process may give up.
  bool spares_computer = false;  // Unclustered VMs keep running.
  bool spares_log = false;       // The Raft log still gets through, so no vote is lost.
  bool breaks_transfers = false;
  bool slows_transfers = false;
  bool is_failpoint = false;
  bool cancels = false;

  bool repeats() const { return period != 0; }
  bool affects(NodeId node, std::int64_t since) const;
  bool has_link_of(NodeId node) const;
  // Returns true if the guests of its victims stopped exactly at `start`.
  bool stops_guests() const;
};

// The result is sorted by `earliest`.
std::vector<Suspect> suspects_of(const Evidence& evidence, const History& history);

}  // namespace failsim::incident
