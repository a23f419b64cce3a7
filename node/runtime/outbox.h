// What the steps of one turn of the loop have to say to other nodes, in as few messages as say the
// same.
//
// A leader sends each entry by itself, and a follower answers each message. Under load one turn has
// dozens of them: appends to one follower that go on where the one before ends become one append,
// and of the acknowledgements to one leader the last is enough. Each is a message that the log
// could have sent itself, and the order on each link stays.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "cluster/ids.h"
#include "cluster/proto/message.pb.h"

namespace failsim::node {

class Outbox {
 public:
  // Of the commands in one append, unless a single message has more.
  static constexpr std::size_t kUnitedBytes = std::size_t{256} << 10;

  void add(pb::PeerMessage message);
  // All that was added, oldest first.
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
