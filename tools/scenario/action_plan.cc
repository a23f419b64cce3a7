#include "tools/scenario/action_plan.h"

#include <utility>

#include "cluster/request/commands.h"

namespace failsim::scenario {

ActionPlan plan_of(const Action& action) {
  ActionPlan plan;
  if (auto group = request::group_writes(action)) {
    if (group->writes.empty()) plan.required.push_back({ObjectKind::kGroup, action.words[0]});
    for (const std::string& node : group->required_nodes) {
      plan.required.push_back({ObjectKind::kNode, node});
    }
    plan.parts = std::move(group->writes);
    plan.stops_at_refusal = true;
    return plan;
  }
  const request::Form& form = *find_action(action.verb);
  if (action.words.size() <= form.words.size()) return {{}, {action}};
  const std::string& path = form.asked.path();
  const bool creates = !path.empty() && path.find("{}") == std::string::npos;
  const ObjectKind kind =
      object_kind_named(action.verb.substr(0, action.verb.find(' '))).value_or(ObjectKind::kVm);
  for (const std::string& name : action.words) {
    if (!creates) plan.required.push_back({kind, name});
    plan.parts.push_back({action.verb, {name}, action.options});
  }
  return plan;
}

ObjectName moved_object(const Action& action) {
  return {action.verb == "migrate" ? ObjectKind::kVm : ObjectKind::kGroup, action.words.at(0)};
}

std::string destination_of(const Action& action) {
  return action.verb == "migrate" || action.verb == "group move" ? action.option("--to") : "";
}

bool is_on_node(const ClusterState& state, const ObjectName& object, const std::string& node) {
  const pb::Vm* group = state.group(state.vm_name(object.name));
  if (group == nullptr || group->owner() != state.names().find_node(node)) return false;
  return object.kind == ObjectKind::kGroup ||
         (!group->only_group() && state.open_migration(*group) == nullptr);
}

}  // namespace failsim::scenario
