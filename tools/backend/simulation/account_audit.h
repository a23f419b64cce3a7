// Checks S46 to S49: the account of incidents (node/incident/account.h) agrees with the lives of
// the simulated guests. The hosts report each guest that begins or ends. The audit shares no code
// with the account, and never changes the run.
//
// The account is read during the run, each time the events have grown by half, and at its end.
// Times may differ by one write interval and 100 ms. A claim about the present is checked only
// after the cluster has had time to learn the truth.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/mistakes.h"
#include "node/incident/account.h"
#include "node/incident/action_log.h"

namespace failsim::sim {

class ProgressAudit;
class World;

class AccountAudit {
 public:
  // `progress` converts the cluster's times. A guest writes once in each `quantum`.
  AccountAudit(World& world, const ProgressAudit& progress, Duration quantum, Mistakes mistakes);

  // A node has begun or ceased to hold the guest in its memory.
  void guest_began(const std::string& guest, NodeId node, bool has_booted);
  void guest_ended(const std::string& guest, NodeId node, bool was_executing);
  void noted(const incident::ActionNote& note);
  // The simulation calls the first once a second, and the second at the end of a run.
  void sample();
  void read_account();

 private:
  // The time for which one node held the guest.
  struct Stay {
    NodeId node = kNoNode;
    std::string name;  // A later node may take over the number under another name.
    Time from = 0;
    Time to = kNever;
    bool has_booted = false;
    bool was_executing = false;  // The guest executed until the end.
  };
  using Stays = std::vector<Stay>;

  // Returns the fault or the kill that ended the stay, or null. A crash of a guest names no node.
  const incident::Action* killer_of(const Stay& stay) const;
  void check_end(const incident::Interruption& one, const Stays& stays);
  void check_still_down(const pb::Vm& vm, const incident::Interruption& one);
  void check_nodes(const incident::Interruption& one, const Stays& stays);
  void check_cause(const incident::Cause& cause, const incident::Interruption& one,
                   const Stays& stays);
  void check_quorum_loss(const incident::Interruption& one);
  void check_all_clear(const ClusterState& state);

  World& world_;
  const ProgressAudit& progress_;
  const Duration tolerance_;
  const Mistakes mistakes_;
  std::map<std::string, Stays> stays_;
  std::multimap<Time, incident::Action> actions_;
  std::set<Time> troubles_;  // At these times, a node was killed or was seen without quorum.
  Time noted_at_ = 0;
  std::uint64_t next_event_ = 0;
};

}  // namespace failsim::sim
