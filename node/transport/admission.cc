#include "node/transport/admission.h"

#include <algorithm>
#include <utility>

#include "node/base/log.h"
#include "node/guard/proof.h"

namespace failsim::node {
namespace {

// On the loopback a heartbeat is there at once; it waits only while this process stands still, and
// then newer ones follow.
constexpr Duration kHeartbeatLives = 5 * kSecond;

}  // namespace

void TransportCounters::count(FrameFault fault) {
  switch (fault) {
    case FrameFault::kNone:
      return;
    case FrameFault::kOversized:
      ++dropped_oversized;
      return;
    case FrameFault::kWrongVersion:
      ++dropped_wrong_version;
      return;
    case FrameFault::kCorrupt:
      ++dropped_corrupt;
      return;
  }
}

Admission::Admission(NodeId self, const pb::Bootstrap& bootstrap,
                     std::function<std::uint64_t()> recovery_epoch, Secret secret)
    : self_(self),
      bootstrap_(bootstrap),
      recovery_epoch_(std::move(recovery_epoch)),
      secret_(std::move(secret)) {}

void Admission::turned_away() {
  ++counters_.dropped_unproven;
  strangers_.turned_away();
}

std::optional<pb::PeerMessage> Admission::admit(std::string_view payload, Medium channel) {
  pb::PeerMessage message;
  if (!message.ParseFromArray(payload.data(), static_cast<int>(payload.size()))) {
    ++counters_.dropped_corrupt;
    return std::nullopt;
  }
  if (std::uint64_t* const counter = refusal(message, channel)) {
    ++*counter;
    return std::nullopt;
  }
  ++(channel == Medium::kLink ? counters_.frames_received : counters_.heartbeats_received);
  return message;
}

std::optional<pb::PeerMessage> Admission::admit_datagram(std::string_view datagram, Time now) {
  const auto letter = unsealed(secret_, datagram);
  if (!letter) {
    turned_away();
    return std::nullopt;
  }
  if (now - letter->sent > kHeartbeatLives) {
    ++counters_.dropped_late;
    return std::nullopt;
  }
  FrameFault fault = FrameFault::kNone;
  const auto payload = decode_datagram(letter->datagram, fault);
  counters_.count(fault);
  return payload ? admit(*payload, Medium::kDatagram) : std::nullopt;
}

// Once of each node: it may go on for long.
void Admission::tell_version(NodeId node, std::uint32_t version) {
  if (!told_.insert(node).second) return;
  log(Level::kWarning, "version-refused: " + node_name(node) + " speaks version " +
                           std::to_string(version) + " of the protocol, but this node speaks " +
                           std::to_string(kWireVersion) +
                           ": its messages are ignored; run the same version on all nodes");
}

std::uint64_t* Admission::refusal(const pb::PeerMessage& message, Medium channel) {
  if (message.version() != kWireVersion) {
    tell_version(message.from(), message.version());
    return &counters_.dropped_wrong_version;
  }
  if (message.cluster_id() != bootstrap_.cluster_id()) return &counters_.dropped_foreign_cluster;
  if (message.recovery_epoch() < recovery_epoch_()) return &counters_.dropped_old_epoch;
  const bool is_member = std::any_of(bootstrap_.nodes().begin(), bootstrap_.nodes().end(),
                                     [&](const auto& node) { return node.id() == message.from(); });
  if (!is_member || message.from() == self_ || message.to() != self_) {
    return &counters_.dropped_misaddressed;
  }
  const bool is_heartbeat = message.body_case() == pb::PeerMessage::kHeartbeat;
  if (is_heartbeat != (channel == Medium::kDatagram)) return &counters_.dropped_misaddressed;
  return nullptr;
}

}  // namespace failsim::node
