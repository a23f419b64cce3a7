// Breaks an action into the single requests that perform it. Both runners follow the plan, so
// `vm start web db` and `group owners` behave in a scenario as they do on the command line.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/property/property_table.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/object_name.h"
#include "tools/scenario/action.h"

namespace failsim::scenario {

struct ActionPlan {
  // The action is refused, and no part is performed, unless these objects exist.
  std::vector<ObjectName> required;
  // Each part names one object. The result of the action is the first refusal, or else the reply to
  // the last part.
  std::vector<Action> parts;
  bool stops_at_refusal = false;
};

ActionPlan plan_of(const Action& action);

// Returns the target node of `migrate` or `group move`, or an empty string. The command line
// reports success without a request if the group is already on that node.
std::string destination_of(const Action& action);
// Returns the VM or group of an action that has a destination.
ObjectName moved_object(const Action& action);
// Returns true if the VM or group is on this node, and is not being migrated.
bool is_on_node(const ClusterState& state, const ObjectName& object, const std::string& node);

}  // namespace failsim::scenario
