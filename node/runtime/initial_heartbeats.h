// Keeps the latest heartbeats for each peer that is not listening yet, so that the runtime can
// resend them when the link comes up. Otherwise, when nodes start together, the first one would be
// detected a full heartbeat interval late.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "cluster/base/ids.h"
#include "cluster/proto/message.pb.h"

namespace failsim::node {

class InitialHeartbeats {
 public:
  using ByNetwork = std::map<std::uint32_t, pb::PeerMessage>;

  void said(const pb::PeerMessage& beat) {
    if (!met_.contains(beat.to())) unheard_[beat.to()][beat.heartbeat().network()] = beat;
  }

  // Returns the heartbeats to resend. Only the first call for a peer returns any.
  ByNetwork link_is_up(NodeId peer) {
    met_.insert(peer);
    return std::exchange(unheard_[peer], {});
  }

 private:
  std::set<NodeId> met_;
  std::map<NodeId, ByNetwork> unheard_;
};

}  // namespace failsim::node
