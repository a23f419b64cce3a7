// Probes the Cluster Shared Volume when the leader asks (cluster/leader/storage_check.h).
//
// A node has at most one probe under way, so requests do not pile up at a volume that does not
// answer. A request that arrives meanwhile gets a negative reply at once, which shows the leader
// that the node is responsive, and is then served by the next probe.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/base/ids.h"
#include "cluster/effects.h"
#include "cluster/member/peers.h"
#include "cluster/proto/message.pb.h"

namespace failsim {

class StorageProber {
 public:
  // `peers` outlives this object.
  explicit StorageProber(const Peers& peers) : peers_(peers) {}

  // Both return the reply to send, if there is one.
  std::optional<pb::PeerMessage> asked(NodeId from, std::uint64_t number, Effects& out);
  std::optional<pb::PeerMessage> probed(const StorageProbed& result, Effects& out);

 private:
  struct Request {
    NodeId from = kNoNode;
    std::uint64_t number = 0;
  };

  pb::PeerMessage reply(const Request& request, bool has_succeeded) const;

  const Peers& peers_;
  std::optional<Request> under_way_;
  std::optional<Request> next_;  // A reply to the newest request also answers the earlier ones.
};

}  // namespace failsim
