#include "node/runtime/forced_start.h"

#include <chrono>
#include <future>
#include <memory>

#include "cluster/member/forced_quorum.h"
#include "node/base/log.h"
#include "node/volume/volume_client.h"
#include "storage/backup.h"

namespace failsim::node {
namespace {

constexpr std::chrono::seconds kVolumeAnswersWithin{3};

pb::VolumeReply swap_epoch(VolumeClient& volume, std::uint64_t from, std::uint64_t to) {
  pb::VolumeRequest request;
  request.mutable_raise_recovery_epoch()->set_from(from);
  request.mutable_raise_recovery_epoch()->set_to(to);
  const auto answer = std::make_shared<std::promise<pb::VolumeReply>>();
  std::future<pb::VolumeReply> reply = answer->get_future();
  volume.submit(request, [answer](const pb::VolumeReply& given) { answer->set_value(given); });
  if (reply.wait_for(kVolumeAnswersWithin) == std::future_status::timeout) volume.stop();
  return reply.get();
}

}  // namespace

std::optional<Error> force_quorum_on(const RuntimeConfig& config, Store& store,
                                     Recovered& recovered, const std::string& backup_file) {
  const MemberConfig member = member_of(store.identity());
  DurableBatch first;
  if (!backup_file.empty()) {
    const Result<Recording> backup = read_backup(backup_file, member.bootstrap);
    if (!backup) return backup.error();
    first = take_backup(recovered, backup.value().recovered());
  }
  if (auto error = force_refused(member, recovered)) return error;

  VolumeClient volume(config.volume_address, config.volume_port, config.secret);
  const pb::VolumeReply refusal = swap_epoch(volume, 0, 0);  // which tells the present epoch
  if (static_cast<Code>(refusal.code()) != Code::kAccessDenied) {
    return volume_not_raised(member.self);
  }
  const std::uint64_t present = refusal.epoch().recovery();
  const std::uint64_t epoch = next_recovery_epoch(member, recovered, present);
  if (swap_epoch(volume, present, epoch).code() != 0) return volume_not_raised(member.self);

  log(Level::kWarning,
      "quorum: forced on this node, which begins recovery epoch " + std::to_string(epoch));
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  return store.write(force_quorum(member, recovered, epoch, now.count(), std::move(first)));
}

}  // namespace failsim::node
