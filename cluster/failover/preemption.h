// Room for a VM that fails over while every node is full: others of a lower Priority are stopped,
// and start again when there is room for them (MinimumPreemptorPriority,
// MinimumNeverPreemptPriority).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/failover/decision.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/placement.h"

namespace failsim {

// Of one decision: all VMs are gone through once, however many look for room.
class Preemption {
 public:
  explicit Preemption(Decision& decision) : decision_(decision) {}

  // Proposes it. True if room is made, or is on its way; false if nobody can be stopped for this
  // VM.
  bool make_room(const pb::Vm& vm);

 private:
  // What a node has, or could have.
  struct Yield {
    std::int64_t room = 0;  // less than nothing if it is to keep more for itself than it has left
    std::vector<std::pair<std::uint64_t, const pb::Vm*>> stoppable;  // the lowest priority first
  };
  // Who has to go from a node, and what that costs.
  struct RoomPlan {
    std::vector<const pb::Vm*> stopped;
    std::uint64_t highest = 0;  // of their priorities
    bool is_enough = false;
  };

  void look_at_nodes();
  RoomPlan cheapest(const std::vector<Candidate>& nodes, const pb::Vm& vm) const;

  Decision& decision_;
  std::optional<std::uint64_t> lowest_priority_;
  std::optional<Placement> placement_;
  std::map<NodeId, Yield> yields_;
};

}  // namespace failsim
