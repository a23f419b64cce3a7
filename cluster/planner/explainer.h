// Asks the planner about single groups, for `explain`, `whatif` and the status of a group.
//
// An Explainer reads what its answers have in common only once, so use one object for many groups.
// The state must not change during its lifetime.
#pragma once

#include <utility>

#include "cluster/planner/plan.h"
#include "cluster/planner/preemption.h"

namespace failsim::planner {

class Explainer {
 public:
  Explainer(const ClusterState& state, Observations observed)
      : state_(state), observed_(std::move(observed)), preemption_(state) {}

  // Plans as if `group` were the only one that needs anything, and ignores the limit on parallel
  // moves. A group that a failed drain has left behind is planned as if the drain went on.
  Plan plan_for(const pb::Vm& group);

 private:
  const ClusterState& state_;
  const Observations observed_;
  Preemption preemption_;
};

}  // namespace failsim::planner
