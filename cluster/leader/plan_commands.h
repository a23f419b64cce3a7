// Translates a plan into the commands that carry it out.
#pragma once

#include <string>
#include <vector>

#include "cluster/leader/decision.h"
#include "cluster/planner/plan.h"
#include "cluster/proto/command.pb.h"

namespace failsim::planner {

// The key under which the planner's command for a group is pending (cluster/leader/decision.h).
std::string key_of(const pb::Vm& group);

// Proposes the plan. Many failovers share one command.
void propose(const Plan& plan, Decision& decision);

}  // namespace failsim::planner
