// One question of the leader: can this node reach the Cluster Shared Volume?
//
// TargetStorage (target_storage.h) owns the checks. A check asks its node for a probe, and asks
// again at every interval until one succeeds. Only a probe that began after the check counts.
//
// Time counts against the volume only while the node replies. A node that is frozen or cut off from
// the leader is therefore never said to lack storage: the failure detector deals with that node.
#pragma once

#include <cstdint>
#include <map>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/proto/message.pb.h"

namespace failsim {

inline constexpr Duration kStorageProbeInterval = 500 * kMillisecond;

// The requests for probes that the leader has yet to send.
struct ProbeRequests {
  std::uint64_t last_number = 0;
  std::map<NodeId, std::uint64_t> unsent;  // the newest number for each node
};

class StorageCheck {
 public:
  // The first request is due at `start`.
  StorageCheck(NodeId node, Time start) : node_(node), ask_at_(start) {}

  // Asks for a probe if one is due, and has the leader look again when the next one is.
  void advance(Decision& decision, ProbeRequests& requests);
  // Returns true if the reply has made the check succeed.
  bool take(NodeId from, const pb::PeerMessage::StorageProbeReply& reply);

  NodeId node() const { return node_; }
  bool has_succeeded() const { return has_succeeded_; }
  // Returns how long the node has been trying in vain, in whole intervals.
  Duration failing_for() const { return failing_for_; }

 private:
  NodeId node_;
  Time ask_at_;
  std::uint64_t first_number_ = 0;  // This is 0 before the first request.
  bool has_replied_ = false;        // This refers to the current interval.
  bool has_succeeded_ = false;
  Duration failing_for_ = 0;
};

}  // namespace failsim
