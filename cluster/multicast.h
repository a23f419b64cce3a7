// Expands multicast peer messages.
//
// A member builds a heartbeat once and lists its additional receivers in the bit set `also_to`.
// Code that sends or hashes messages uses these helpers to see one message for each receiver.
#pragma once

#include <bit>
#include <cstddef>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/layout.h"
#include "cluster/proto/message.pb.h"

namespace failsim {

// Calls `send` with the message as each of its receivers is to get it, in the order of their
// numbers.
template <typename Send>
void for_each_receiver(pb::PeerMessage& message, Send send) {
  NodeSet rest = message.also_to();
  message.clear_also_to();
  send(message);
  for (; rest != 0; rest &= rest - 1) {
    message.set_to(static_cast<NodeId>(std::countr_zero(rest)) + 1);
    send(message);
  }
}

// Like for_each_receiver(), for a list of messages, which are not modified.
template <typename Send>
void for_each_sent(const std::vector<pb::PeerMessage>& messages, Send send) {
  for (const pb::PeerMessage& message : messages) {
    if (message.also_to() == 0) {
      send(message);
      continue;
    }
    pb::PeerMessage copy = message;
    for_each_receiver(copy, send);
  }
}

inline std::size_t count_sent(const std::vector<pb::PeerMessage>& messages) {
  std::size_t count = messages.size();
  for (const pb::PeerMessage& message : messages) {
    count += static_cast<std::size_t>(std::popcount(message.also_to()));
  }
  return count;
}

}  // namespace failsim
