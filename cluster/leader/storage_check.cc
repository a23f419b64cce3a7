#include "cluster/leader/storage_check.h"

#include <algorithm>
#include <utility>

namespace failsim {

void StorageCheck::advance(Decision& decision, ProbeRequests& requests) {
  if (has_succeeded_) return;
  const LeaderView& view = decision.view();
  if (view.now >= ask_at_) {
    if (std::exchange(has_replied_, false)) failing_for_ += kStorageProbeInterval;
    // The cluster time keeps these numbers above those of an earlier process of this node.
    requests.last_number =
        std::max(requests.last_number + 1, static_cast<std::uint64_t>(view.cluster_now));
    requests.unsent[node_] = requests.last_number;
    if (first_number_ == 0) first_number_ = requests.last_number;
    ask_at_ = view.now + kStorageProbeInterval;
  }
  decision.look_again_at(ask_at_);
}

bool StorageCheck::take(NodeId from, const pb::PeerMessage::StorageProbeReply& reply) {
  if (from != node_ || first_number_ == 0 || reply.number() < first_number_) return false;
  has_replied_ = true;
  if (!reply.has_succeeded()) return false;
  failing_for_ = 0;
  return !std::exchange(has_succeeded_, true);
}

}  // namespace failsim
