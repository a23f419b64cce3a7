// Runs the planner (cluster/planner/plan.h) for the leader, and proposes its actions.
//
// The scheduler decides only when to plan and which groups to look at, so that a log entry costs
// little however large the cluster is. A group that has to wait is parked. It returns to the agenda
// when its row or a node changes, when its wait ends, before another group starts, and otherwise at
// a bounded rate per entry. A new leader starts with an agenda of all groups, and comes to the same
// plan.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "cluster/apply/apply.h"
#include "cluster/leader/decision.h"
#include "cluster/leader/migration_conductor.h"
#include "cluster/planner/agenda.h"
#include "cluster/planner/plan.h"

namespace failsim {

class Scheduler {
 public:
  // `whatif` leaves the balancer out.
  explicit Scheduler(bool includes_balancer = true) : includes_balancer_(includes_balancer) {}

  void elected(const ClusterState& state);
  // Returns the scheduler of a new leader that has received the same reports as this one.
  Scheduler successor(const ClusterState& state) const;
  void applied(const ClusterState& state, const Applied& applied);
  // Something has been observed that may end the wait of this group.
  void reconsider(const ClusterState& state, const std::string& group);
  void guest_failed(const std::string& vm, planner::GuestFailure failure);
  // Puts all parked groups back if anything has happened since they were parked. The leader calls
  // this once per heartbeat interval.
  void review();
  // The same, unconditionally.
  void review_all() { is_review_due_ = true; }

  // `formation` is the cold start that this leader has seen, or null.
  void decide(Decision& decision, const MigrationConductor& migrations,
              const planner::Formation* formation = nullptr);

 private:
  void plan(Decision& decision, const MigrationConductor& migrations,
            const planner::Formation* formation);
  void park(const pb::Vm& group);

  bool includes_balancer_;
  planner::Agenda agenda_;
  std::set<std::string> parked_;
  std::map<std::string, planner::GuestFailure> failed_guests_;
  bool is_stale_ = true;  // Something has changed since the last plan.
  bool is_review_due_ = false;
  std::size_t changes_ = 0;    // since the last review
  Duration wake_at_ = kNever;  // policy time
  Time released_at_ = kNever;  // the end of the first lease that a parked group waits for
  Time led_since_ = kNever;
};

}  // namespace failsim
