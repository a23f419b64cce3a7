// Detects that the whole cluster has been restarted, and has the state record it.
//
// A leader sees a cold start if it hears none of the processes that the state knew at its election.
// The first entry that lets a node join also records the cold start for every later leader. Until
// that entry is applied, the first leader passes the cold start to the planner directly.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/leader/decision.h"
#include "cluster/planner/plan.h"

namespace failsim {

class ColdStart {
 public:
  void elected(const ClusterState& state);
  // Returns true if the groups have to be planned again: ClusterGroupWaitDelay has ended, or an old
  // process has been heard, so this was no cold start.
  bool update(Decision& decision);

  // Returns null unless this leader has seen a cold start.
  const planner::Formation* formation() const { return formation_ ? &*formation_ : nullptr; }
  // Marks a join as part of the cold start. It then does not count towards the node's quarantine.
  void add_to(const ClusterState& state, pb::Command& command) const;

 private:
  std::optional<planner::Formation> formation_;
  std::uint64_t number_ = 0;  // Identifies this cold start. A value of 0 is not recorded.
  Time began_at_ = kNever;
  bool is_waiting_ = true;
  bool had_several_nodes_ = false;  // The restart of the only running node may be its failure.
};

}  // namespace failsim
