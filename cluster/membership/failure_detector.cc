#include "cluster/membership/failure_detector.h"

#include <algorithm>
#include <cassert>

namespace failsim {
namespace {

std::uint64_t bit(NodeId node) {
  assert(node >= 1);
  assert(node <= 64);
  return std::uint64_t{1} << (node - 1);
}

}  // namespace

FailureDetector::FailureDetector(NodeId self, const std::vector<NodeId>& nodes, Time now)
    : self_(self) {
  know(nodes, now);
}

void FailureDetector::know(const std::vector<NodeId>& nodes, Time now) {
  for (const NodeId node : nodes) {
    if (node != self_) peers_.try_emplace(node, Peer{.last_heard = now});
  }
}

bool FailureDetector::heard(NodeId node, Incarnation incarnation,
                            const pb::PeerMessage::Heartbeat& beat, Time now) {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return false;
  Peer& peer = found->second;
  // A witness echoes this member's own sequence, and counts its starts anew on an empty store.
  const bool by_sequence = is_witness(node) || incarnation == peer.incarnation;
  const bool newer = by_sequence ? beat.sequence() > peer.sequence : incarnation > peer.incarnation;
  if (!newer) return false;
  peer = {now, incarnation, beat.sequence(), beat.view()};
  return true;
}

void FailureDetector::forgive(Duration gap) {
  for (auto& [node, peer] : peers_) peer.last_heard += gap;
}

bool FailureDetector::hears(NodeId node, Time now, Duration detection_time) const {
  if (node == self_) return true;
  const auto peer = peers_.find(node);
  return peer != peers_.end() && now < peer->second.last_heard + detection_time;
}

std::uint64_t FailureDetector::view(Time now, Duration detection_time) const {
  std::uint64_t view = ~std::uint64_t{0};
  for (const auto& [node, peer] : peers_) {
    if (!is_witness(node) && now >= peer.last_heard + detection_time) view &= ~bit(node);
  }
  return view;
}

Incarnation FailureDetector::incarnation(NodeId node) const {
  const auto peer = peers_.find(node);
  return peer == peers_.end() ? 0 : peer->second.incarnation;
}

bool FailureDetector::calls_silent(NodeId member, NodeId node, Time now,
                                   Duration detection_time) const {
  if (member == self_) return !hears(node, now, detection_time);
  const auto peer = peers_.find(member);
  return member != node && peer != peers_.end() && (peer->second.view & bit(node)) == 0 &&
         now < peer->second.last_heard + detection_time;
}

Time FailureDetector::next_silence(Time now, Duration detection_time) const {
  Time next = kNever;
  for (const auto& [node, peer] : peers_) {
    const Time silent_at = peer.last_heard + detection_time;
    if (now < silent_at) next = std::min(next, silent_at);
  }
  return next;
}

}  // namespace failsim
