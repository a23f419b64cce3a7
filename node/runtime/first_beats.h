// Heartbeats that were said before their receiver listened. Of nodes that start together the first
// would be heard only an interval later; so its newest ones are sent again when the link comes up.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "cluster/ids.h"
#include "cluster/proto/message.pb.h"

namespace failsim::node {

class FirstBeats {
 public:
  using ByNetwork = std::map<std::uint32_t, pb::PeerMessage>;

  void said(const pb::PeerMessage& beat) {
    if (!met_.contains(beat.to())) unheard_[beat.to()][beat.heartbeat().network()] = beat;
  }

  // What is to be sent again; nothing but the first time.
  ByNetwork link_is_up(NodeId peer) {
    met_.insert(peer);
    return std::exchange(unheard_[peer], {});
  }

 private:
  std::set<NodeId> met_;
  std::map<NodeId, ByNetwork> unheard_;
};

}  // namespace failsim::node
