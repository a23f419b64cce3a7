// Batches the messages that one iteration of the event loop sends to other nodes.
//
// A Raft leader sends each entry separately, and a follower acknowledges each message, so one
// iteration produces dozens of messages under load. The outbox merges consecutive appends to the
// same follower, and keeps only the last acknowledgement to a leader. Every resulting message is
// one that Raft could have sent itself, and the order on each link is preserved.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/proto/message.pb.h"

namespace failsim::node {

class Outbox {
 public:
  // The maximum size of the commands in a merged append. A single message may be larger.
  static constexpr std::size_t kUnitedBytes = std::size_t{256} << 10;

  void add(pb::PeerMessage message);
  // Removes and returns all messages, oldest first.
  std::vector<pb::PeerMessage> take();

 private:
  struct Newest {
    std::size_t place = 0;  // in messages_
    std::size_t bytes = 0;  // of its commands
  };

  std::vector<pb::PeerMessage> messages_;
  std::map<NodeId, Newest> newest_;  // to each node
};

}  // namespace failsim::node
