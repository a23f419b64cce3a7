// Rewrites the nodes, sites and networks that a scenario mentions to their canonical names. The
// runners can then compare them as text with what the cluster reports.
#pragma once

#include "cluster/base/names.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

void use_own_names(Action& action, const ClusterNames& names);
void use_own_names(Operand& operand, const ClusterNames& names);
// Rewrites the values if the left side is a site, or a property that contains nodes or a site.
void use_own_names_in_values(Comparison& comparison, const ClusterNames& names);
// Rewrites everything outside the steps and the reactions.
void use_own_names_in_setup(Scenario& scenario, const ClusterNames& names);

// Returns true if a step adds a node under the name of this first node. Such a node has no writer,
// because its properties are deleted.
bool is_replaced(const Scenario& scenario, NodeId node);

}  // namespace failsim::scenario
