#include "cluster/membership/failure_detector.h"

#include <cassert>

namespace failsim {

FailureDetector::FailureDetector(NodeId self, const std::vector<NodeId>& nodes,
                                 const TimeByDistance& detection_times, Time now,
                                 std::optional<Ring> ring)
    : self_(self), detection_times_(&detection_times), ring_(ring) {
  know(nodes, now);
}

void FailureDetector::know(const std::vector<NodeId>& nodes, Time now) {
  for (const NodeId node : nodes) {
    if (node == self_ || find(node) != nullptr) continue;
    if (peers_.size() <= node) {
      peers_.resize(node + 1);
      routes_.resize(node + 1);
    }
    peers_[node] = {.last_heard = now, .is_known = true};
    routes_[node].fill({now, 0});
  }
}

void FailureDetector::joined(NodeId node, Time now) {
  if (find(node) == nullptr || peers_[node].incarnation != 0) return;
  peers_[node].last_heard = now;
  routes_[node].fill({now, 0});
}

bool FailureDetector::heard(NodeId node, Incarnation incarnation,
                            const pb::PeerMessage::Heartbeat& beat, Time now) {
  if (find(node) == nullptr) return false;
  Peer& peer = peers_[node];
  // The same beat comes on every network.
  if (beat.network() >= 1 && beat.network() <= kLastNetwork) {
    routes_[node][beat.network() - 1].last_heard = now;
  }
  if (beat.is_probe()) return false;
  // A witness echoes this member's own sequence, and counts its starts anew on an empty store.
  const bool by_sequence = is_witness(node) || incarnation == peer.incarnation;
  const bool newer = by_sequence ? beat.sequence() > peer.sequence : incarnation > peer.incarnation;
  if (!newer) return false;
  peer = {now, incarnation, beat.sequence(), beat.view(), true, beat.boot_incarnation()};
  for (int i = 0; i < beat.lost_routes_size() && i < int{kLastNetwork}; ++i) {
    routes_[node][static_cast<std::size_t>(i)].lost = beat.lost_routes(i);
  }
  return true;
}

void FailureDetector::forgive(Duration gap) {
  if (gap == 0) return;
  if (gap > detection_times_->shortest()) ++long_gaps_;
  for (Peer& peer : peers_) peer.last_heard += gap;
  for (Routes& routes : routes_) {
    for (Route& route : routes) route.last_heard += gap;
  }
}

void FailureDetector::times_changed(const TimeByDistance& before, Time now) {
  const auto note = [now](FormerTime& former, Duration from, Duration to) {
    if (to < from) former = {.length = std::max(from, former.at(now)), .until = now + to};
  };
  note(former_within_site_, before.within_site, detection_times_->within_site);
  note(former_across_sites_, before.across_sites, detection_times_->across_sites);
}

bool FailureDetector::hears(NodeId node, Time now) const {
  if (node == self_) return true;
  const Peer* peer = find(node);
  return peer != nullptr && is_recent(node, peer->last_heard, now);
}

NodeSet FailureDetector::bit_in_view(NodeId member, NodeId node) const {
  if (!ring_) return bit_of(node);
  const auto [before, after] = ring_->neighbours(member);
  return (node == before ? bit_of(1) : 0) | (node == after ? bit_of(2) : 0);
}

NodeSet FailureDetector::view(Time now) const {
  NodeSet view = ~NodeSet{0};
  if (ring_) {
    for (const NodeId node : ring_->neighbours(self_)) {
      if (!hears(node, now)) view &= ~bit_in_view(self_, node);
    }
    return view;
  }
  for (NodeId node = 1; node < peers_.size() && !is_witness(node); ++node) {
    if (peers_[node].is_known && !hears(node, now)) view &= ~bit_of(node);
  }
  return view;
}

Incarnation FailureDetector::incarnation(NodeId node) const {
  const Peer* peer = find(node);
  return peer == nullptr ? 0 : peer->incarnation;
}

Incarnation FailureDetector::boot_incarnation(NodeId node) const {
  const Peer* peer = find(node);
  return peer == nullptr ? 0 : peer->boot_incarnation;
}

NodeSet FailureDetector::unheard_by(NodeId member, Time now) const {
  assert(!ring_);
  if (member == self_) return ~view(now);
  return hears(member, now) ? ~peers_[member].view & ~bit_of(member) : 0;
}

bool FailureDetector::calls_silent(NodeId member, NodeId node, Time now) const {
  if (member == self_) return !hears(node, now);
  return member != node && hears(member, now) &&
         (~peers_[member].view & bit_in_view(member, node)) != 0;
}

NodeSet FailureDetector::lost_routes(NodeId member, NetworkId network, Time now) const {
  assert(!ring_);
  if (member != self_) return hears(member, now) ? routes_[member][network - 1].lost : 0;
  NodeSet lost = 0;
  for (NodeId node = 1; node < peers_.size() && !is_witness(node); ++node) {
    if (node == self_ || !hears(node, now)) continue;
    if (!is_recent(node, routes_[node][network - 1].last_heard, now)) lost |= bit_of(node);
  }
  return lost;
}

}  // namespace failsim
