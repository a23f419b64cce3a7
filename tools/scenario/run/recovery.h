// Checks that a cluster recovers after all faults are healed (L1 to L3, L8, and L10 to L14). It
// reads what should run from the replicated state, and is the same for both backends.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/scenario/run/machines.h"

namespace failsim::scenario {

class Recovery {
 public:
  // Nodes left broken are neither started nor asked for anything.
  explicit Recovery(Machines& machines, std::set<NodeId> left_broken = {})
      : machines_(machines), cluster_(machines.observer()), left_broken_(std::move(left_broken)) {}

  // From now on processes that end by themselves are started again, as `failsim node start` would.
  void begin();
  // Everything has been whole for a while: there is nothing to wait for any more.
  bool is_over() const;
  // Records the results when the time for the recovery is over. Returns true if the cluster has
  // recovered.
  bool check();
  // Returns null unless there is exactly one leader.
  const ClusterState* leader_state() const;

 private:
  struct Problem {
    std::string rule;  // L1, L2, L3 or L8
    std::string text;
  };
  using Problems = std::vector<Problem>;

  void watch();
  std::vector<NodeId> healthy_nodes() const;
  NodeId leader() const;
  NodeId damaged_leader() const;
  Problems problems() const;
  void look_at_members(const ClusterState& state, Problems& found) const;
  void look_at_work(const ClusterState& state, Problems& found) const;
  void look_at_guests(const ClusterState& state, Problems& found) const;
  Duration policy_now(const ClusterState& state) const;
  void look_at_groups(const ClusterState& state, Problems& found) const;
  void look_at_transfers(const ClusterState& state, Problems& found) const;

  Machines& machines_;
  const Observer& cluster_;
  const std::set<NodeId> left_broken_;
  // Evicted and not told, or added on the side that a forced quorum has overruled.
  std::set<NodeId> no_members_;
  mutable Duration stamped_ = 0;  // the time of the last entry, and when that was first seen
  mutable Time stamp_seen_at_ = 0;
  Time whole_since_ = kNever;
  std::optional<std::uint64_t> moves_;  // a counter that every move of a group increases
  bool has_moved_ = false;              // between the last two looks
};

}  // namespace failsim::scenario
