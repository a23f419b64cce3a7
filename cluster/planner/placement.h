// Chooses nodes for groups with the filters (cluster/state/placement_filters.h) and the scores
// (scores.h).
//
// A Placement starts from one state and remembers its own assignments, so each choice accounts for
// the earlier ones. Creating it and making a choice each take O(nodes).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/placement_demand.h"
#include "cluster/state/placement_filters.h"

namespace failsim::planner {

// One node as seen by one demand.
struct Candidate {
  Host host;
  std::vector<const Filter*> failed;
  std::string reason;  // for people, for example "it is paused" or "it carries 2 VMs"
};

// Why no node can take a group.
struct Obstacle {
  std::string_view rule;
  std::string reason;          // a clause, for example "its group is locked"
  std::optional<Error> error;  // the refusal, if it does not depend on the node
  Duration retry_at = kNever;  // when an attempt that is backing off may be repeated
};

class Placement {
 public:
  // `now` is the policy time. `wall_time` is the Unix time, for failback windows.
  Placement(const ClusterState& state, Duration now, std::int64_t wall_time);
  explicit Placement(const ClusterState& state) : Placement(state, state.policy_time(), 0) {}

  Demand demand(const pb::Vm& group, pb::Trigger trigger, Way way) const;

  // Returns the best node that passes the filters. For a voluntary move, the node must also be an
  // improvement on the owner node.
  std::optional<NodeId> best(const Demand& demand) const;
  // Records that the group is going to `node`.
  void assign(const Demand& demand, NodeId node);
  // Calls `visit` with every node that the demand considers.
  void for_each_host(const Demand& demand, const std::function<void(const Host&)>& visit) const;
  // Returns every node that the demand considers, the best first.
  std::vector<Candidate> candidates(const Demand& demand) const;
  // Explains why best() has found nothing.
  Obstacle obstacle(const Demand& demand) const;

  // Returns the other groups that SameNodeRules connect to `group`, if they are to be online.
  std::vector<const pb::Vm*> companions_of(const pb::Vm& group) const;
  // Returns the node that the group is going to, or kNoNode if it is not moving.
  NodeId destination_of(const pb::Vm& group) const;

 private:
  Host& host(NodeId node);
  // The owner node without the group itself, which must not count against its own node.
  Host owner_host(const Demand& demand) const;
  void add_unit(Demand& demand) const;
  void add_site_rules(Demand& demand) const;

  struct Assignment {
    NodeId node = kNoNode;
    std::size_t number = 0;  // Later assignments have higher numbers.
  };

  const ClusterState& state_;
  const Duration now_;
  const std::int64_t wall_time_;
  std::vector<Host> hosts_;  // sorted by node number
  std::map<std::string, Assignment> assigned_;
};

}  // namespace failsim::planner
