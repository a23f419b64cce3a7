// Which nodes a leader calls Up and Down: what it hears of them, held against their rows.
//
//   not agreed yet -> Up    a newer process than the agreed one is heard, and not known to be dead
//   Up -> Down              its process is dead, or a quorum calls it silent, or it is heard and
//                           was without a lease for a detection time: its guests stand still
//   Down -> Up              the process that was only silent is back: it speaks, it hears, and what
//                           it hears takes effect
//
// In a ring (ring.h) it is not a quorum that calls a node silent: the leader does, and no neighbour
// that it hears says otherwise.
//
// A node in quarantine stays Down, whatever is heard of it.
//
// Nodes that fall silent together go Down together: the first waits a little for those that are
// nearly silent, so that no VM is given to one of them.
//
// A process that is proven dead is Down for good (fenced): it has no leased guest left. A leader
// that is Up does not take itself down.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/decision.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

class NodeWatch {
 public:
  // Heard by every member, leader or not: the process (node, instance) is dead, and its guests.
  void evidence(const pb::PeerMessage::Evidence& evidence);
  bool is_dead(NodeId node, Incarnation process) const;

  // This member was elected, with everything up to `applied` in its state.
  void elected(Index applied);
  // Some node's row was changed by this entry.
  void nodes_changed(Index index) { nodes_changed_at_ = index; }

  // At every look: since when this leader holds its lease without a break.
  void note_lease(const LeaderView& view);
  // Proposes what has become of each node and of its vote.
  void decide(Decision& decision);

 private:
  void note_ups(const LeaderView& view);
  void note_regroup(const Decision& decision);
  void decide(Decision& decision, const pb::Node& node);
  bool is_still_joining(Decision& decision, const pb::Node& node, Incarnation next);
  pb::ComputerFate fate_of(const LeaderView& view, const pb::Node& node) const;
  bool has_left(const pb::Node& node) const;
  static void end_isolation(Decision& decision, const pb::Node& node);
  static void release_core_groups(Decision& decision, const pb::Node& node);
  Time last_leased(const LeaderView& view, const pb::Node& node) const;
  static bool calls_silent(const Decision& decision, NodeId member, NodeId node);
  bool is_silent(const Decision& decision, NodeId node) const;
  static void decide_seats(Decision& decision);
  static void decide_witness(Decision& decision);
  std::optional<pb::Reason> why_down(const Decision& decision, const pb::Node& node) const;
  bool is_back(const Decision& decision, const pb::Node& node) const;

  std::set<std::pair<NodeId, std::uint32_t>> dead_;    // (node, instance)
  std::set<std::pair<NodeId, std::uint32_t>> left_;    // those of them that were asked to stop
  std::map<NodeId, std::pair<Incarnation, Time>> up_;  // processes that are Up, since when
  std::map<NodeId, std::pair<Incarnation, Time>> joining_;  // the same for those that wait to join
  std::set<std::pair<NodeId, std::uint32_t>> off_;     // dead ones whose computer has ended
  std::set<NodeId> on_;  // nodes whose computer was last reported to have outlived its service
  std::set<NodeId> voters_;                            // at this look
  Index nodes_changed_at_ = 0;                         // the last change of a node's row
  Time leased_from_ = 0;                               // since when this leader holds a lease
  Time regroups_until_ = 0;  // no node is called silent before; 0: none is waited for
};

}  // namespace failsim
