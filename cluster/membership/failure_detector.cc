#include "cluster/membership/failure_detector.h"

namespace failsim {

FailureDetector::FailureDetector(NodeId self, const std::vector<NodeId>& nodes,
                                 const TimeByDistance& detection_times, Time now)
    : self_(self), detection_times_(&detection_times) {
  know(nodes, now);
}

void FailureDetector::know(const std::vector<NodeId>& nodes, Time now) {
  Peer unknown{.last_heard = now};
  unknown.routes.fill({now, 0});
  for (const NodeId node : nodes) {
    if (node != self_) peers_.try_emplace(node, unknown);
  }
}

bool FailureDetector::heard(NodeId node, Incarnation incarnation,
                            const pb::PeerMessage::Heartbeat& beat, Time now) {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return false;
  Peer& peer = found->second;
  // The same beat comes on every network.
  if (beat.network() >= 1 && beat.network() <= kLastNetwork) {
    peer.routes[beat.network() - 1].last_heard = now;
  }
  // A witness echoes this member's own sequence, and counts its starts anew on an empty store.
  const bool by_sequence = is_witness(node) || incarnation == peer.incarnation;
  const bool newer = by_sequence ? beat.sequence() > peer.sequence : incarnation > peer.incarnation;
  if (!newer) return false;
  peer = {now, incarnation, beat.sequence(), beat.view(), beat.program_level(), peer.routes};
  for (int i = 0; i < beat.lost_routes_size() && i < int{kLastNetwork}; ++i) {
    peer.routes[static_cast<std::size_t>(i)].lost = beat.lost_routes(i);
  }
  return true;
}

void FailureDetector::forgive(Duration gap) {
  for (auto& [node, peer] : peers_) {
    peer.last_heard += gap;
    for (Route& route : peer.routes) route.last_heard += gap;
  }
}

bool FailureDetector::hears(NodeId node, Time now) const {
  if (node == self_) return true;
  const auto peer = peers_.find(node);
  return peer != peers_.end() && is_recent(node, peer->second.last_heard, now);
}

NodeSet FailureDetector::view(Time now) const {
  NodeSet view = ~NodeSet{0};
  for (const auto& [node, peer] : peers_) {
    if (!is_witness(node) && !is_recent(node, peer.last_heard, now)) view &= ~bit_of(node);
  }
  return view;
}

Incarnation FailureDetector::incarnation(NodeId node) const {
  const auto peer = peers_.find(node);
  return peer == peers_.end() ? 0 : peer->second.incarnation;
}

std::uint32_t FailureDetector::program_level(NodeId node) const {
  const auto peer = peers_.find(node);
  return peer == peers_.end() ? 0 : peer->second.program_level;
}

NodeSet FailureDetector::unheard_by(NodeId member, Time now) const {
  if (member == self_) return ~view(now);
  const auto peer = peers_.find(member);
  if (peer == peers_.end() || !is_recent(member, peer->second.last_heard, now)) return 0;
  return ~peer->second.view & ~bit_of(member);
}

bool FailureDetector::calls_silent(NodeId member, NodeId node, Time now) const {
  return member == self_ ? !hears(node, now) : (unheard_by(member, now) & bit_of(node)) != 0;
}

NodeSet FailureDetector::lost_routes(NodeId member, NetworkId network, Time now) const {
  if (member != self_) return hears(member, now) ? peers_.at(member).routes[network - 1].lost : 0;
  NodeSet lost = 0;
  for (const auto& [node, peer] : peers_) {
    if (is_witness(node) || !is_recent(node, peer.last_heard, now)) continue;
    if (!is_recent(node, peer.routes[network - 1].last_heard, now)) lost |= bit_of(node);
  }
  return lost;
}

}  // namespace failsim
