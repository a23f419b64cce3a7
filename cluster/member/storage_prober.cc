#include "cluster/member/storage_prober.h"

#include <utility>

namespace failsim {

std::optional<pb::PeerMessage> StorageProber::asked(NodeId from, std::uint64_t number,
                                                    Effects& out) {
  const Request request{from, number};
  if (under_way_) {
    next_ = request;
    return reply(request, false);
  }
  under_way_ = request;
  out.probes_storage = true;
  return std::nullopt;
}

std::optional<pb::PeerMessage> StorageProber::probed(const StorageProbed& result, Effects& out) {
  // The probe may have been ordered by an earlier Cluster service of this computer.
  if (!under_way_) return std::nullopt;
  const Request served = *under_way_;
  under_way_ = std::exchange(next_, std::nullopt);
  if (under_way_) out.probes_storage = true;
  return reply(served, result.has_succeeded);
}

pb::PeerMessage StorageProber::reply(const Request& request, bool has_succeeded) const {
  pb::PeerMessage message = peers_.envelope(request.from);
  message.mutable_storage_probe_reply()->set_number(request.number);
  message.mutable_storage_probe_reply()->set_has_succeeded(has_succeeded);
  return message;
}

}  // namespace failsim
