#include "tools/backend/cluster_file/contradictions.h"

#include <algorithm>
#include <string>

#include "cluster/state/placement_filters.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {

std::vector<scenario::Problem> contradictions_in(const ClusterFile& file) {
  const ClusterState& state = file.state;
  std::vector<scenario::Problem> found;
  for (const SetupStep& step : file.steps) {
    const pb::Request::CreateVm& create = step.request.create_vm();
    if (!create.start()) continue;
    const pb::Vm& vm = *state.vm(create.name());
    const std::string said = vm.name() + " is on " + file.names.nodes.at(create.owner());
    if (vm.has_saved_state()) continue;
    const bool is_owner_down = std::ranges::count(file.down_nodes, create.owner()) != 0;
    if (!runs(state, vm)) {
      const char* const cause = is_owner_down ? ", which is Down, and no other node can start it"
                                              : ", but it cannot run there";
      found.push_back({step.position, said + cause + ". No case counts it as down.", ""});
    } else if (is_owner_down) {
      found.push_back({step.position, said + ", which is Down, so it fails over first.", ""});
    } else if (vm.owner() != create.owner()) {
      found.push_back({step.position,
                       said + ", but its rules move it to " + file.names.nodes.at(vm.owner()) + ".",
                       ""});
    } else {
      const planner::Demand demand(state, &vm, pb::TRIGGER_START, planner::Way::kStart);
      const planner::Host host(state, *state.node(vm.owner()), 0);
      for (const planner::Filter* filter : planner::failed_filters(demand, host)) {
        if (filter->id == planner::FilterId::kNotPaused || !holds_memory(vm)) continue;
        found.push_back({step.position,
                         said + ", which could not start it: " + std::string(filter->on_node) + ".",
                         ""});
      }
    }
  }
  return found;
}

}  // namespace failsim::whatif
