// The right to execute guests, for a while: leases asked for and granted.
//
// A node asks with a nonce and counts from its own sending. The leader answers only after a quorum
// round begun after the request came; the grant names the leader's last log index and counts only
// once the node has applied through it. So whatever reassignment the leader had appended before the
// grant is known to the node before the grant helps it. A new leader treats every node as holding a
// full lease from the moment of its election, unless the entry that marked the node Down names an
// earlier end. Each grant renews the VM lease and the role lease (cluster/state/leases.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/leases.h"

namespace failsim {

// Clock rates of two nodes differ by at most this share, in parts per thousand.
inline constexpr std::int64_t kClockRatePerMille = 1;

// A lease of length D on the clock of its holder ends no later than this ...
constexpr Duration shortened(Duration lease) {
  return lease - lease * kClockRatePerMille / 1000;
}
// ... and on the clock of the one who waits for its end, no earlier than this.
constexpr Duration lengthened(Duration lease) {
  return lease + lease * kClockRatePerMille / 1000;
}

// The node's side.
class LeaseHolder {
 public:
  // A request to be sent now; its nonce.
  std::uint64_t ask(Time now);
  void granted(const pb::PeerMessage::LeaseGrant& grant, Index applied);
  void applied(Index index);
  // It ends now, and nothing that was asked for renews it.
  void give_up(Time now);

  // Guests may execute before this time; 0 = never granted.
  Time until(LeaseKind kind = LeaseKind::kVms) const { return until_.of(kind); }
  // Whether the lease in force was granted after the entry at `index`.
  bool covers(Index index, Time now) const { return newest_index_ >= index && now < newest_until_; }
  // Returns true if both leases are valid. The role lease never ends later than the VM lease.
  bool in_force(Time now) const { return now < until_.roles; }
  bool has_expired(LeaseKind kind, Time now) const { return until(kind) != 0 && until(kind) <= now; }
  Time last_asked() const { return last_asked_; }
  // Returns the length of the role lease in the last grant, or kNever before the first grant.
  Duration granted_length() const { return granted_length_; }

 private:
  std::uint64_t next_nonce_ = 1;
  Time last_asked_ = 0;
  Duration granted_length_ = kNever;
  std::map<std::uint64_t, Time> asked_;  // nonce -> when; a few, oldest dropped
  std::map<Index, LeaseTimes> waiting_;  // grants beyond the applied index -> until
  LeaseTimes until_;
  Index newest_index_ = 0;  // of the grant with the highest index, and its end
  Time newest_until_ = 0;
};

// The leader's side.
class LeaseGrantor {
 public:
  // This member was elected: everybody may hold leases of `bounds` from now.
  void elected(Time now, const LeaseTimes& bounds);
  // A request of this process came, whatever becomes of it.
  void asked(NodeId node, Incarnation incarnation, const pb::PeerMessage::LeaseRequest& request,
             Time now);
  // Returns the lengths that the process may be granted now, or nothing.
  std::optional<LeaseTimes> grantable(const ClusterState& state, NodeId node,
                                      Incarnation incarnation) const;
  void grant(NodeId node, Time now, const LeaseTimes& lengths);
  // From this time on no such lease of the node is valid.
  Time ends(NodeId node, LeaseKind kind = LeaseKind::kVms) const;
  pb::Command::LeasesLeft left(NodeId node, Time now) const;
  // This leader has appended the command. No grant contradicts the command until it is applied.
  void proposed(const pb::Command& command);
  // Every member calls these two, because it may lead later. `state` includes the command.
  void applied(const ClusterState& state, const pb::Command& command, Time now);
  void snapshot_installed() { down_ends_.clear(); }
  Time elected_at() const { return elected_at_; }
  // When the process last said that it holds a lease; the election if it has not since.
  Time held_at(NodeId node, Incarnation incarnation) const;
  // Whether the process asked since `since` and had applied the entry at `index` by then: it is
  // heard, it hears this leader, and what it hears takes effect.
  bool follows(NodeId node, Incarnation incarnation, Index index, Time since) const;

 private:
  struct Asked {
    Incarnation incarnation = 0;
    Time at = 0;
    Time held_at = 0;
    Index applied = 0;
  };

  Time elected_at_ = 0;
  LeaseTimes all_end_;
  std::map<NodeId, LeaseTimes> ends_;
  std::map<NodeId, LeaseTimes> down_ends_;  // These are valid while the node stays Down.
  std::multiset<NodeId> going_down_;
  LeaseTimes proposed_bounds_ = {kNever, kNever};
  std::map<NodeId, Asked> asked_;  // since the election
};

}  // namespace failsim
