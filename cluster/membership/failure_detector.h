// Who was heard lately: heartbeats in, views out.
//
// A node is silent when none of its beats arrived, on any network, within the detection time that
// holds between the two. One node's silence is only an opinion: the leader calls a node Down when a
// quorum of the members' views agree (node_watch.h). In a ring (ring.h) a view has the two
// neighbours only.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/layout.h"
#include "cluster/base/ring.h"
#include "cluster/base/time.h"
#include "cluster/proto/message.pb.h"

namespace failsim {

class FailureDetector {
 public:
  // Every node counts as heard at `now`: silence takes a full detection time to establish.
  // `detection_times` outlives this object. After it has changed, call times_changed().
  FailureDetector(NodeId self, const std::vector<NodeId>& nodes,
                  const TimeByDistance& detection_times, Time now,
                  std::optional<Ring> ring = std::nullopt);

  // Those that are new count as heard at `now`, too.
  void know(const std::vector<NodeId>& nodes, Time now);
  // Another member has seen the node join. If this one has never heard it, its silence counts from
  // `now`, because a new node learns only from the log whom it has to send heartbeats to.
  void joined(NodeId node, Time now);
  // Takes a beat unless an equal or newer one of that node came before (a delayed or replayed beat
  // must not keep a dead node alive). Returns whether it was taken.
  bool heard(NodeId node, Incarnation incarnation, const pb::PeerMessage::Heartbeat& beat,
             Time now);
  // This member itself did not run for `gap`: what others failed to say meanwhile proves nothing.
  void forgive(Duration gap);
  // Counts the gaps that were longer than a detection time. What others said before is outdated.
  std::uint64_t long_gaps() const { return long_gaps_; }
  // A longer detection time applies at once. A shorter one applies only after it has passed
  // once, because the other members need time to learn of it and to send at their new interval.
  void times_changed(const TimeByDistance& before, Time now);

  // Returns the longest effective detection time.
  Duration detection_time(Time now) const {
    return std::max(detection_time(false, now), detection_time(true, now));
  }
  bool hears(NodeId node, Time now) const;
  // Every node but those that are known and silent; in a ring a bit for each neighbour.
  NodeSet view(Time now) const;
  // What the newest beat named; 0 if none came.
  Incarnation incarnation(NodeId node) const;
  Incarnation boot_incarnation(NodeId node) const;

  // Of `member`, which is this one or is heard by it: whom it does not hear at all, and whom it
  // hears, but not on this network. Nobody knows that of a ring.
  NodeSet unheard_by(NodeId member, Time now) const;
  NodeSet lost_routes(NodeId member, NetworkId network, Time now) const;
  // False if `member` is not heard itself, or in a ring is no neighbour of the node.
  bool calls_silent(NodeId member, NodeId node, Time now) const;

 private:
  struct Route {
    Time last_heard = 0;
    NodeSet lost = 0;  // as the peer says
  };
  struct Peer {
    Time last_heard = 0;
    Incarnation incarnation = 0;
    std::uint64_t sequence = 0;
    NodeSet view = ~NodeSet{0};  // nobody is silent until it says so
    bool is_known = false;  // never of this member itself
    Incarnation boot_incarnation = 0;
  };
  using Routes = std::array<Route, kLastNetwork>;
  // A detection time that still applies for a while after the settings have shortened it.
  struct FormerTime {
    Duration length = 0;
    Time until = 0;

    Duration at(Time now) const { return now < until ? length : 0; }
  };

  // Null unless it is known.
  const Peer* find(NodeId node) const {
    return node < peers_.size() && peers_[node].is_known ? &peers_[node] : nullptr;
  }
  // Of the node in a view of `member`; 0 if that says nothing of it.
  NodeSet bit_in_view(NodeId member, NodeId node) const;
  Duration detection_time(bool across_sites, Time now) const {
    return across_sites ? std::max(detection_times_->across_sites, former_across_sites_.at(now))
                        : std::max(detection_times_->within_site, former_within_site_.at(now));
  }
  bool is_recent(NodeId node, Time heard, Time now) const {
    return now < heard + detection_time(detection_times_->layout.are_apart(self_, node), now);
  }

  NodeId self_;
  const TimeByDistance* detection_times_;
  FormerTime former_within_site_;
  FormerTime former_across_sites_;
  std::optional<Ring> ring_;
  // By the number of the member: each beat of each of them looks here.
  std::vector<Peer> peers_;
  std::vector<Routes> routes_;
  std::uint64_t long_gaps_ = 0;
};

}  // namespace failsim
