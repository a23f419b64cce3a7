// The groups that may need the planner, sorted by Priority and name.
//
// An Agenda is only an index: everything in it follows from the replicated state. It lets a plan
// look at the few groups that matter, and at the first few VMs of a node that is being drained.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"

namespace failsim::planner {

// Returns true if the group needs a new owner, a start or a stop, rather than a move.
bool needs_start_or_stop(const ClusterState& state, const pb::Vm& group);

class Agenda {
 public:
  struct Entry {
    bool is_voluntary = false;
    std::int64_t rank = 0;  // the negated Priority
    bool has_no_vm = false;
    std::string group;
    auto operator<=>(const Entry&) const = default;
  };
  using Queue = std::set<Entry>;

  Agenda() = default;
  // Contains every group that needs anything. Takes O(groups).
  explicit Agenda(const ClusterState& state);

  // Adds, moves or removes the group, which may have been deleted.
  void update(const ClusterState& state, const std::string& name);
  // Updates the groups of every node whose process, state or drain has changed.
  void update_nodes(const ClusterState& state);
  void remove(const std::string& name);

  const Queue& starts() const { return starts_; }
  // The groups that may have to move. The key is the owner node for running VMs, which have to take
  // turns, and kNoNode for all other groups.
  const std::map<NodeId, Queue>& moves() const { return moves_; }
  const std::set<NodeId>& draining_nodes() const { return draining_; }

 private:
  struct Position {
    std::optional<NodeId> moves;  // absent for starts_
    Entry entry;
  };
  struct NodeFacts {
    Incarnation incarnation = 0;
    bool is_up = false;
    bool is_draining = false;
    bool operator==(const NodeFacts&) const = default;
  };

  Queue starts_;
  std::map<NodeId, Queue> moves_;
  std::set<NodeId> draining_;
  std::map<std::string, Position> positions_;
  std::map<NodeId, NodeFacts> nodes_;
};

}  // namespace failsim::planner
