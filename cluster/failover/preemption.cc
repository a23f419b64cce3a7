#include "cluster/failover/preemption.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "cluster/failover/move.h"
#include "cluster/state/change.h"
#include "cluster/state/placement.h"

namespace failsim {
namespace {

std::uint64_t priority_of(const ClusterState& state, const pb::Vm& vm) {
  return state.property(ObjectKind::kGroup, vm.name(), "Priority").number();
}

// Of all groups: most clusters have but one, and nobody is stopped there.
std::uint64_t lowest_priority(const ClusterState& state) {
  constexpr std::uint64_t kMedium = 2000;
  std::uint64_t lowest = kMedium;
  for (const std::string& group : state.groups_with("Priority")) {
    lowest = std::min(lowest, state.property(ObjectKind::kGroup, group, "Priority").number());
  }
  return lowest;
}

// Who has to go from a node, and what that costs.
struct RoomPlan {
  std::vector<const pb::Vm*> stopped;
  std::uint64_t highest = 0;  // of their priorities
  bool is_enough = false;
};

RoomPlan plan_on(const ClusterState& state, const Candidate& node, const pb::Vm& vm) {
  const std::uint64_t most = std::min<std::uint64_t>(
      priority_of(state, vm), state.cluster_dword("MinimumNeverPreemptPriority"));
  std::vector<const pb::Vm*> lower;
  // Less than nothing if the node is to keep more for itself than it has left.
  const pb::Node& row = *state.node(node.node);
  const auto wanted = static_cast<std::int64_t>(vm.config().memory_bytes());
  auto room = static_cast<std::int64_t>(row.memory_bytes() - reserved_on(state, row)) -
              static_cast<std::int64_t>(state.memory_in_use(node.node));
  const auto memory_of = [](const pb::Vm& one) {
    return static_cast<std::int64_t>(assigned_memory(one));
  };
  for (const auto& [name, other] : state.vms()) {
    if (other->owner() != node.node || !holds_memory(*other)) continue;
    if (other->is_preempted()) {
      room += memory_of(*other);  // it is being stopped
    } else if (priority_of(state, *other) < most && !other->has_operation() && other->job() == 0 &&
               state_of(*other) == VmState::kRunning) {
      lower.push_back(other.get());
    }
  }
  RoomPlan plan;
  for (const pb::Vm* other : by_priority(state, lower, First::kLowest)) {
    if (room >= wanted) break;
    room += memory_of(*other);
    plan.highest = std::max(plan.highest, priority_of(state, *other));
    plan.stopped.push_back(other);
  }
  plan.is_enough = room >= wanted;
  return plan;
}

pb::Command stop(const pb::Vm& vm, const pb::Vm& by) {
  pb::Command command;
  command.mutable_preempt()->set_vm(vm.name());
  *command.mutable_preempt()->mutable_epoch() = vm.epoch();
  command.mutable_preempt()->set_by(by.name());
  return command;
}

}  // namespace

bool make_room(Decision& decision, const pb::Vm& vm) {
  const ClusterState& state = decision.state();
  const std::uint64_t priority = priority_of(state, vm);
  const bool may = priority >= state.cluster_dword("MinimumPreemptorPriority");
  if (!may || priority <= lowest_priority(state)) return false;
  RoomPlan best;
  const std::uint64_t memory = vm.config().memory_bytes();
  for (const Candidate& node : Placement(state, vm.name()).candidates(vm.name(), memory)) {
    if (node.excluded != Candidate::Exclusion::kNoRoom) continue;
    const RoomPlan plan = plan_on(state, node, vm);
    const auto cost = [](const RoomPlan& one) {
      return std::pair(one.highest, one.stopped.size());
    };
    if (plan.is_enough && (!best.is_enough || cost(plan) < cost(best))) best = plan;
  }
  for (const pb::Vm* other : best.stopped) {
    decision.propose("preempt/" + other->name(), stop(*other, vm));
  }
  return best.is_enough;
}

}  // namespace failsim
