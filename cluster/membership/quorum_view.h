// One node's view of quorum: which members vote, which are reachable, and whether quorum would
// survive the loss of each. `failsim quorum show` and `failsim explain quorum` report it.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

struct QuorumView {
  struct Seat {
    NodeId id = kNoNode;
    bool may_vote = false;  // NodeWeight
    bool votes = false;     // DynamicWeight
    bool is_present = false;
    bool is_needed = false;  // it is there, and without it there would be no quorum
    bool may_stop = false;   // it is not needed, or will hand its vote over when it is stopped
  };

  std::size_t votes = 0;
  std::size_t needed = 0;
  std::size_t present = 0;
  std::size_t copies = 0;  // of what is acknowledged now, at least
  bool is_dynamic = false;
  bool is_settled = false;  // no vote is about to change
  std::vector<Seat> seats;  // the nodes, then the witness

  // Conditions that stop this node from forming a cluster, regardless of the votes.
  bool is_prevented = false;
  Term lacks_term = 0;  // of an entry that the file share witness has acknowledged
  Index lacks_index = 0;

  bool has_votes() const { return present >= needed; }
  // How many of the voters that are there may fail at once.
  std::size_t may_fail() const { return has_votes() ? present - needed : 0; }
};

// `hears` returns true if this node can reach the given member.
QuorumView quorum_view(const ClusterState& state, const std::function<bool(NodeId)>& hears);
// Returns has_votes() of that view, and is cheap enough for every step of an election.
bool hears_majority(const ClusterState& state, const std::function<bool(NodeId)>& hears);

}  // namespace failsim
