#include "cluster/membership/quorum_gaps.h"

#include <algorithm>

#include "cluster/raft/voters.h"
#include "cluster/state/votes.h"

namespace failsim {

void QuorumGaps::observe(bool has_votes, std::int64_t now) {
  if (!has_votes && !open_since_) open_since_ = now;
  if (!has_votes || !open_since_) return;
  missed(*open_since_, now);
  open_since_.reset();
}

void QuorumGaps::missed(std::int64_t from, std::int64_t to) {
  gaps_[self_].set_from_ns(from);
  gaps_[self_].set_to_ns(to);
  has_news_ = true;
}

void QuorumGaps::reported(NodeId node, const pb::QuorumGap& gap) {
  gaps_[node] = gap;
  has_news_ = true;
}

const pb::QuorumGap* QuorumGaps::recent(const ClusterState& state, std::int64_t now) const {
  constexpr Duration kLongestElection = 10 * kSecond;
  const auto own = gaps_.find(self_);
  if (own == gaps_.end() ||
      now > own->second.to_ns() + kLongestElection + 3 * state.detection_time())
    return nullptr;
  return &own->second;
}

std::optional<pb::QuorumGap> QuorumGaps::take_loss(const ClusterState& state, std::int64_t now) {
  has_news_ = false;
  if (recent(state, now) == nullptr) return std::nullopt;
  pb::QuorumGap loss = gaps_.at(self_);
  // A witness runs no VMs and reports nothing, so it is taken to have been on the leader's side.
  std::set<NodeId> lacking(std::begin(kWitnesses), std::end(kWitnesses));
  for (const auto& [node, gap] : gaps_) {
    if (gap.to_ns() <= loss.from_ns() || gap.from_ns() >= loss.to_ns()) continue;
    loss.set_from_ns(std::max(loss.from_ns(), gap.from_ns()));
    loss.set_to_ns(std::min(loss.to_ns(), gap.to_ns()));
    lacking.insert(node);
  }
  // If every node has only just started, the cluster was stopped.
  if (loss.from_ns() <= state.cluster().quorum_regained_ns() ||
      !raft::is_quorum(voters_of(state), [&](NodeId voter) { return lacking.contains(voter); })) {
    return std::nullopt;
  }
  gaps_.clear();
  return loss;
}

}  // namespace failsim
