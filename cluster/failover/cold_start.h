// Detects that the whole cluster has been restarted, and has the state record it.
//
// A leader sees a cold start if it hears none of the processes that the state knew at its election.
// The first entry that lets a node join also records the cold start, so every later leader knows
// of it. The first leader also passes it to the planner directly, which covers the time until that
// entry is applied, and clusters below functional level 8.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/failover/decision.h"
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
  void add_to(pb::Command& command) const;

 private:
  std::optional<planner::Formation> formation_;
  std::uint64_t number_ = 0;  // of this cold start; 0 if it is not to be recorded
  Time began_at_ = kNever;
  bool is_waiting_ = true;
};

}  // namespace failsim
