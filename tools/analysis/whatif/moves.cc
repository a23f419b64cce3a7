#include "tools/analysis/whatif/moves.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "cluster/request/words.h"
#include "tools/analysis/whatif/outcomes.h"

namespace failsim::whatif {
namespace {

bool is_fragmented(const Outcome& outcome) {
  return outcome.lacking_bytes != 0 && outcome.lacking_bytes <= outcome.spare_bytes;
}

// The node with the most free memory comes first.
std::vector<NodeId> survivors_of(const ClusterState& state, const Case& one) {
  std::vector<NodeId> nodes;
  for (const auto& [id, node] : state.nodes()) {
    if (!one.removes(id)) nodes.push_back(id);
  }
  std::ranges::stable_sort(nodes, std::greater(),
                           [&state](NodeId id) { return state.memory_free(*state.node(id)); });
  return nodes;
}

planner::Host host_in(const ClusterState& state, NodeId id) {
  return {state, *state.node(id), reserved_on(state, *state.node(id))};
}

// Returns the move to the first of the targets that can take the VM now.
std::optional<Remedy> move_to_any(const Forecast& cluster, const pb::Vm& vm,
                                  const std::vector<NodeId>& targets, const Case& culprit) {
  const ClusterState& state = cluster.state();
  if (vm.only_group() || !runs(state, vm) || vm.is_unclustered()) return std::nullopt;
  const planner::Demand demand(state, &vm, pb::TRIGGER_MOVE, planner::Way::kLiveMigration);
  const auto target = std::ranges::find_if(targets, [&](NodeId id) {
    return id != vm.owner() && !demand.conflicts.contains(id) &&
           planner::passes_filters(demand, host_in(state, id));
  });
  if (target == targets.end()) return std::nullopt;
  const std::string& to = cluster.names().nodes.at(*target);
  return Remedy{
      change_of("vm/" + vm.name(), "owner", to),
      "Move " + vm.name() + " from " + cluster.names().nodes.at(vm.owner()) + " to " + to + ".",
      culprit};
}

const pb::Vm& largest_without_memory(const Outcome& outcome, const ClusterState& after) {
  const auto lack = [&after](const GroupOutcome& one) -> std::uint64_t {
    if (one.rule != kRuleOfMemory && one.rule != kRuleOfPreemption) return 0;
    return after.group(one.group)->config().memory_bytes();
  };
  return *after.group(std::ranges::max_element(outcome.groups, {}, lack)->group);
}

bool is_moved_by(const std::vector<Remedy>& remedies, const pb::Vm& vm) {
  const std::string start = quoted_word("vm/" + vm.name()) + " owner ";
  return std::ranges::any_of(remedies,
                             [&start](const Remedy& one) { return one.change.starts_with(start); });
}

}  // namespace

std::vector<Remedy> single_moves_for(const Forecast& cluster, const Outcome& outcome) {
  const ClusterState& state = cluster.state();
  if (!is_fragmented(outcome) || outcome.of.nodes.size() != 1) return {};
  const std::vector<NodeId> targets = survivors_of(state, outcome.of);
  // Either a VM is elsewhere before its node is lost, or it leaves the emptiest node to larger VMs.
  std::vector<const pb::Vm*> vms = state.groups_on(outcome.of.nodes.front());
  std::ranges::stable_sort(vms, std::greater(), [](auto* vm) { return assigned_memory(*vm); });
  for (const pb::Vm* vm : state.groups_on(targets.front())) vms.push_back(vm);
  std::vector<Remedy> moves;
  for (const pb::Vm* vm : vms) {
    if (auto move = move_to_any(cluster, *vm, targets, outcome.of))
      moves.push_back(std::move(*move));
  }
  return moves;
}

std::optional<Remedy> next_move_for(const Forecast& cluster, const Outcome& outcome,
                                    const ClusterState& after, const std::vector<Remedy>& earlier) {
  if (!is_fragmented(outcome)) return std::nullopt;
  const planner::Demand demand(after, &largest_without_memory(outcome, after), pb::TRIGGER_FAILOVER,
                               planner::Way::kStart);
  const std::vector<NodeId> survivors = survivors_of(after, outcome.of);
  for (const NodeId emptied : survivors) {
    const planner::Host host = host_in(after, emptied);
    const auto failed = planner::failed_filters(demand, host);
    if (failed.size() != 1 || failed.front()->id != planner::FilterId::kMemory) continue;
    // The smallest VM that frees enough memory comes first, and otherwise the largest one.
    const std::uint64_t deficit = demand.memory_bytes - host.memory_free;
    std::vector<const pb::Vm*> vms = after.groups_on(emptied);
    std::ranges::stable_sort(vms, {}, [deficit](const pb::Vm* vm) {
      const std::uint64_t bytes = assigned_memory(*vm);
      return bytes >= deficit ? std::pair(0, bytes) : std::pair(1, deficit - bytes);
    });
    for (const pb::Vm* vm : vms) {
      if (!holds_memory(*vm) || is_moved_by(earlier, *vm)) continue;
      std::vector<NodeId> targets = survivors;
      std::erase_if(targets, [&](NodeId id) {
        return id == emptied || after.memory_free(*after.node(id)) < assigned_memory(*vm);
      });
      if (targets.empty()) continue;
      if (auto move = move_to_any(cluster, *cluster.state().group(vm->name()), targets, outcome.of))
        return move;
    }
  }
  return std::nullopt;
}

}  // namespace failsim::whatif
