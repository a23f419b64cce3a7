#include "cluster/membership/lease.h"

#include <algorithm>

namespace failsim {
namespace {

// Requests answered later than so many newer ones are of no use any more.
constexpr std::size_t kLeaseRequestsKept = 64;

LeaseTimes earlier_of(const LeaseTimes& one, const LeaseTimes& other) {
  return {std::min(one.vms, other.vms), std::min(one.roles, other.roles)};
}

LeaseTimes later_of(const LeaseTimes& one, const LeaseTimes& other) {
  return {std::max(one.vms, other.vms), std::max(one.roles, other.roles)};
}

// Returns when leases that begin now have ended, even if their holder's clock is slow.
LeaseTimes certain_ends(Time now, const LeaseTimes& lengths) {
  return {now + lengthened(lengths.vms), now + lengthened(lengths.roles)};
}

}  // namespace

std::uint64_t LeaseHolder::ask(Time now) {
  const std::uint64_t nonce = next_nonce_++;
  asked_[nonce] = now;
  if (asked_.size() > kLeaseRequestsKept) asked_.erase(asked_.begin());
  last_asked_ = now;
  return nonce;
}

void LeaseHolder::granted(const pb::PeerMessage::LeaseGrant& grant, Index applied_index) {
  const auto request = asked_.find(grant.nonce());
  if (request == asked_.end()) return;
  const Duration roles = grant.role_length_ns() == 0 ? grant.length_ns() : grant.role_length_ns();
  const LeaseTimes until{request->second + shortened(grant.length_ns()),
                         request->second + shortened(roles)};
  asked_.erase(request);
  granted_length_ = roles;
  LeaseTimes& waiting = waiting_[grant.index()];
  waiting = later_of(waiting, until);
  applied(applied_index);
}

void LeaseHolder::applied(Index index) {
  while (!waiting_.empty() && waiting_.begin()->first <= index) {
    const auto grant = waiting_.begin();
    until_ = later_of(until_, grant->second);
    if (grant->first >= newest_index_) {
      newest_index_ = grant->first;
      newest_until_ = grant->second.vms;
    }
    waiting_.erase(grant);
  }
}

void LeaseHolder::give_up(Time now) {
  asked_.clear();
  waiting_.clear();
  until_ = earlier_of(until_, {now, now});
  newest_until_ = std::min(newest_until_, now);
}

void LeaseGrantor::elected(Time now, const LeaseTimes& bounds) {
  elected_at_ = now;
  all_end_ = certain_ends(now, bounds);
  going_down_.clear();
  proposed_bounds_ = {kNever, kNever};
  ends_.clear();
  asked_.clear();
}

void LeaseGrantor::asked(NodeId node, Incarnation incarnation,
                         const pb::PeerMessage::LeaseRequest& request, Time now) {
  Asked& asked = asked_[node];
  if (asked.incarnation != incarnation) asked = {incarnation, now, elected_at_, 0};
  asked.at = now;
  if (request.held()) asked.held_at = now;
  asked.applied = std::max(asked.applied, request.applied_index());
}

std::optional<LeaseTimes> LeaseGrantor::grantable(const ClusterState& state, NodeId node,
                                                  Incarnation incarnation) const {
  if (!lives(state, node, incarnation) || going_down_.contains(node)) return std::nullopt;
  // No longer than a new leader would wait for them to end.
  const LeaseTimes lengths =
      earlier_of(lease_lengths(state), earlier_of(lease_bounds(state), proposed_bounds_));
  return LeaseTimes{lengths.vms, std::min(lengths.roles, lengths.vms)};
}

void LeaseGrantor::grant(NodeId node, Time now, const LeaseTimes& lengths) {
  LeaseTimes& end = ends_[node];
  end = later_of(end, certain_ends(now, lengths));
}

Time LeaseGrantor::ends(NodeId node, LeaseKind kind) const {
  Time end = all_end_.of(kind);
  if (const auto down = down_ends_.find(node); down != down_ends_.end()) {
    end = std::min(end, down->second.of(kind));
  }
  const auto granted = ends_.find(node);
  return granted == ends_.end() ? end : std::max(end, granted->second.of(kind));
}

pb::Command::LeasesLeft LeaseGrantor::left(NodeId node, Time now) const {
  pb::Command::LeasesLeft left;
  left.set_vms_ns(std::max(ends(node, LeaseKind::kVms), now) - now);
  left.set_roles_ns(std::max(ends(node, LeaseKind::kRoles), now) - now);
  return left;
}

void LeaseGrantor::proposed(const pb::Command& command) {
  if (command.node_down().has_leases_left()) going_down_.insert(command.node_down().node());
  if (!command.has_set_lease_bound()) return;
  const pb::Command::SetLeaseBound& bound = command.set_lease_bound();
  (bound.for_roles() ? proposed_bounds_.roles : proposed_bounds_.vms) = bound.to_ns();
}

void LeaseGrantor::applied(const ClusterState& state, const pb::Command& command, Time now) {
  if (command.has_set_lease_bound()) proposed_bounds_ = {kNever, kNever};
  if (command.has_node_up()) down_ends_.erase(command.node_up().node());
  if (command.has_node_joined()) down_ends_.erase(command.node_joined().node());
  // The history may have forked, and the node may be Up in the other branch.
  if (command.has_force_quorum()) down_ends_.clear();
  const pb::Command::NodeDown& down = command.node_down();
  if (!down.has_leases_left()) return;
  if (const auto own = going_down_.find(down.node()); own != going_down_.end()) {
    going_down_.erase(own);
  }
  if (state.node(down.node())->state() != pb::NODE_DOWN) return;
  down_ends_[down.node()] =
      certain_ends(now, {down.leases_left().vms_ns(), down.leases_left().roles_ns()});
}

Time LeaseGrantor::held_at(NodeId node, Incarnation incarnation) const {
  const auto asked = asked_.find(node);
  const bool known = asked != asked_.end() && asked->second.incarnation == incarnation;
  return known ? asked->second.held_at : elected_at_;
}

bool LeaseGrantor::follows(NodeId node, Incarnation incarnation, Index index, Time since) const {
  const auto asked = asked_.find(node);
  return asked != asked_.end() && asked->second.incarnation == incarnation &&
         asked->second.at >= since && asked->second.applied >= index;
}

}  // namespace failsim
