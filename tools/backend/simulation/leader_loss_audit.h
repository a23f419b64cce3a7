// Checks S45: the loss of only the leader interrupts no VM on another node. The hosts report each
// guest that they stop for lack of a lease. The audit never changes the run.
//
// A loss is judged if the cluster had no fault, and the other
// voters are a majority. Any further fault or action ends the judgement. So do lost messages
// and slow disks, because no lease outlasts every election that they can cause.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "node/incident/action_log.h"

namespace failsim::sim {

class World;

class LeaderLossAudit {
 public:
  explicit LeaderLossAudit(World& world) : world_(world) {}

  // Call this before the note is added to the world's actions.
  void noted(const incident::ActionNote& note);
  void guest_lost_lease(const std::string& guest, NodeId node);
  // The simulation calls this once a second.
  void sample();

 private:
  struct Loss {
    NodeId leader = kNoNode;
    Time at = 0;
  };

  bool can_spare(NodeId leader) const;

  World& world_;
  std::optional<NodeId> spare_;  // At the last sample, the cluster could spare this leader.
  std::optional<Loss> loss_;
};

}  // namespace failsim::sim
