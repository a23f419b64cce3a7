// One configuration: who is sent the log, who of them votes, and what a quorum has reached.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <functional>
#include <set>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/member_map.h"
#include "cluster/proto/raft.pb.h"

namespace failsim::raft {

// Whether it is true of more than half of the voters.
template <typename Predicate>
bool is_quorum(const std::set<NodeId>& voters, Predicate is_true_of) {
  const auto count = std::count_if(voters.begin(), voters.end(), is_true_of);
  return 2 * static_cast<std::size_t>(count) > voters.size();
}

class Voters {
 public:
  static constexpr StoreId kAnyStore = 0;

  explicit Voters(const pb::RaftConfiguration& configuration) {
    for (const pb::Voter& voter : configuration.voters()) {
      assert(voter.node() != kNoNode);
      stores_[voter.node()] = voter.store_id();
      if (!voter.learns()) voting_.insert(voter.node());
    }
  }

  // A member is (node, store id): a node whose store was formatted anew is not one.
  bool contains(NodeId node, StoreId store) const {
    const StoreId* found = stores_.find(node);
    if (found == nullptr) return false;
    return *found == store || (*found == kAnyStore && !voting_.contains(node));
  }
  bool votes(NodeId node, StoreId store) const {
    return voting_.contains(node) && contains(node, store);
  }

  // Of all members, by node, in its order.
  const MemberMap<StoreId>& stores() const { return stores_; }
  const std::set<NodeId>& voting() const { return voting_; }
  bool is_quorum(const std::set<NodeId>& nodes) const {
    return raft::is_quorum(voting_, [&nodes](NodeId node) { return nodes.contains(node); });
  }

  // The highest value that a quorum has reached, given one value for each voter.
  template <typename Value>
  Value reached_by_quorum(std::vector<Value> values) const {
    assert(values.size() == voting_.size());
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::nth_element(values.begin(), middle, values.end(), std::greater<>());
    return *middle;
  }

 private:
  MemberMap<StoreId> stores_;
  std::set<NodeId> voting_;
};

}  // namespace failsim::raft
