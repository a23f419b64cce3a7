// Computes `cluster.quorum`.
//
// During an election no node follows a leader, although the cluster still has quorum. The latch
// therefore stays set while a majority of the votes is reachable and the election is not overdue.
#pragma once

#include "cluster/base/time.h"

namespace failsim::scenario {

class QuorumLatch {
 public:
  // Clients wait this long for a leader.
  static constexpr Duration kLongestElection = 30 * kSecond;

  // `has_leader`: some node leads a quorum or follows a leader. `has_votes`: some node can reach a
  // majority of the votes.
  void update(Time now, bool has_leader, bool has_votes) {
    if (has_leader) led_at_ = now;
    is_set_ = has_leader || (is_set_ && has_votes && now - led_at_ < kLongestElection);
  }
  bool has_quorum() const { return is_set_; }

 private:
  Time led_at_ = 0;
  bool is_set_ = false;
};

}  // namespace failsim::scenario
