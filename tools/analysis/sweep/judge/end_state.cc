#include "tools/analysis/sweep/judge/end_state.h"

#include <utility>

#include "tools/analysis/sweep/judge/differences.h"

namespace failsim::cli::sweep {

EndState end_state_of(const ClusterState& cluster, ComputerRecords records) {
  using checks::shown_field;
  EndState state{cluster, std::move(records)};
  const model::Snapshot snapshot{cluster};
  for (const model::Object& node : model::find_class("node")->list(snapshot))
    state.nodes[shown_field(node, "name")] = shown_field(node, "state");
  for (const model::Class* type : model::classes()) {
    if (model::find_property(*type, "owner_node") == nullptr) continue;
    for (const model::Object& role : checks::compared_objects(*type, snapshot)) {
      if (!checks::owner_of(role).empty()) continue;
      const bool is_own = role.group != nullptr && !role.group->is_core();
      state.roles[std::string(type->name) + "/" + shown_field(role, "name")] = {
          is_own ? shown_field(role, "state") : "", shown_field(role, "owner_node")};
    }
  }
  return state;
}

}  // namespace failsim::cli::sweep
