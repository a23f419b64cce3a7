// The votes of a cluster, as far as a shutdown has to know them. A supervisor has no cluster
// database, so its nodes report this summary, and Power adds which computers still run.
#pragma once

#include <cstdint>
#include <functional>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"

namespace failsim::node {

struct Votes {
  bool operator==(const Votes&) const = default;

  // Returns true if the voters for which `counts` returns true are a majority.
  bool has_majority(const std::function<bool(NodeId)>& counts) const;

  std::uint64_t nodes = 0;   // Bit N - 1 is set if node N votes and is not Down.
  NodeId witness = kNoNode;  // It is set if the witness votes.
  std::uint32_t needed = 0;
  bool has_heir = false;  // With dynamic quorum, a voter that is drained passes its vote on.
};

Votes votes_in(const ClusterState& state);

}  // namespace failsim::node
