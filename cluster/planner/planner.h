// The working state of one call of plan(). This header is private to cluster/planner/.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/planner/placement.h"
#include "cluster/planner/plan.h"
#include "cluster/planner/preemption.h"

namespace failsim::planner {

class Planner {
 public:
  Planner(const ClusterState& state, const Observations& observed, Preemption& preemption)
      : state_(state), observed_(observed), preemption_(preemption) {}

  // ---- plan_starts.cc ----
  void start_or_stop(const pb::Vm& group);
  void recover_guest(const pb::Vm& vm, const GuestFailure& failure);

  // ---- plan_moves.cc ----
  void move_groups(const Agenda& agenda);
  void move(const pb::Vm& group, bool is_drained);
  void balance();

  Plan take_plan() { return std::move(plan_); }

 private:
  // The groups that are leaving one node.
  struct Departures {
    std::uint32_t moving = 0;
    std::uint32_t arriving = 0;  // migrations to the node, which also count as moving
    bool will_retry = false;
    std::vector<std::string> stuck;  // one sentence for each group that blocks a drain
  };

  Placement& placement();
  bool is_pending(const pb::Vm& group) const;
  bool is_busy(const pb::Vm& group) const;
  void act(Action action) { plan_.actions.push_back(std::move(action)); }
  void wait(Wait wait);
  // If `until` is in the future, records that the group waits for `rule` and returns true.
  bool waits_until(Duration until, const pb::Vm& group, pb::Trigger trigger, std::string_view rule,
                   std::string_view reason);

  // ---- plan_starts.cc ----
  std::optional<Duration> cold_start_of(const pb::Vm& group) const;
  bool stays_offline(const pb::Vm& group, pb::Trigger trigger) const;
  bool waits_to_start(const pb::Vm& group, pb::Trigger trigger, bool starts_vm);
  std::uint64_t& starting_priority(NodeId node);
  void note_start(const pb::Vm& group, NodeId node);
  void assign(const Demand& demand, NodeId target, bool stays_off);
  void find_no_node(const Demand& demand);
  bool preempt_for(const Demand& demand);
  bool leave_owner_without_storage(const pb::Vm& vm);
  void mark_offline_while_waiting(const pb::Vm& group, pb::Trigger trigger);

  // ---- plan_moves.cc ----
  bool has_slot(NodeId node);
  // Plans the move and returns nothing, or returns what prevents it.
  std::optional<Obstacle> try_move(const Demand& demand, pb::MoveType type,
                                   const std::function<Why(NodeId)>& reason);
  Demand move_demand(const pb::Vm& group, pb::Trigger trigger, pb::MoveType type);
  void leave_after_failure(const pb::Vm& group);
  void count_arrivals(NodeId node);
  void drain(const pb::Vm& group);
  bool is_forced_off(const pb::Vm& vm, const std::string& cause);
  void report_drain(const pb::Node& node);
  bool reconnect(const pb::Vm& vm);
  bool fail_back(const pb::Vm& group);
  void follow_unit(const pb::Vm& group);

  const ClusterState& state_;
  const Observations& observed_;
  Plan plan_;
  std::optional<Placement> placement_;
  Preemption& preemption_;
  bool has_preempted_ = false;
  std::map<NodeId, std::uint64_t> starting_priorities_;
  std::set<const pb::Vm*> visited_;
  std::map<NodeId, Departures> departures_;
};

}  // namespace failsim::planner
