// Finds the times in which the cluster had no quorum, so that they can be recorded afterwards.
//
// One node cannot tell a loss of quorum from its own isolation. Each node therefore notes when it
// lacked the votes, and tells the leader. Quorum was lost while a majority of the voters lacked
// them together, because every quorum includes one of these voters. No decision depends on this.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "cluster/state/cluster_state.h"

namespace failsim {

// All times are Unix times.
class QuorumGaps {
 public:
  explicit QuorumGaps(NodeId self) : self_(self) {}

  // ---- on every node ----
  void observe(bool has_votes, std::int64_t now);
  // The node did not run between these times.
  void missed(std::int64_t from, std::int64_t to);
  // Returns the node's latest gap if the leader may still need it, and otherwise null.
  const pb::QuorumGap* recent(const ClusterState& state, std::int64_t now) const;

  // ---- on the leader ----
  void reported(NodeId node, const pb::QuorumGap& gap);
  bool has_news() const { return has_news_; }
  // Returns a loss of quorum that the state lacks. It is returned only once.
  std::optional<pb::QuorumGap> take_loss(const ClusterState& state, std::int64_t now);

 private:
  NodeId self_;
  std::optional<std::int64_t> open_since_ = 0;
  std::map<NodeId, pb::QuorumGap> gaps_;
  bool has_news_ = false;  // A gap has been noted since take_loss() last looked.
};

}  // namespace failsim
