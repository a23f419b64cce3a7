#include "cluster/failover/preemption.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "cluster/failover/move.h"
#include "cluster/state/change.h"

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

std::int64_t memory_of(const pb::Vm& vm) {
  return static_cast<std::int64_t>(assigned_memory(vm));
}

bool lacks_only_room(const Candidate& node) {
  return node.excluded == Candidate::Exclusion::kNoRoom;
}

pb::Command stop(const pb::Vm& vm, const pb::Vm& by) {
  pb::Command command;
  command.mutable_preempt()->set_vm(vm.name());
  *command.mutable_preempt()->mutable_epoch() = vm.epoch();
  command.mutable_preempt()->set_by(by.name());
  return command;
}

}  // namespace

bool Preemption::make_room(const pb::Vm& vm) {
  const ClusterState& state = decision_.state();
  const std::uint64_t priority = priority_of(state, vm);
  if (priority < state.cluster_dword("MinimumPreemptorPriority")) return false;
  if (!lowest_priority_) lowest_priority_ = lowest_priority(state);
  if (priority <= *lowest_priority_) return false;
  if (!placement_) placement_.emplace(state);
  const std::vector<Candidate> nodes =
      placement_->candidates(vm.name(), vm.config().memory_bytes());
  if (std::none_of(nodes.begin(), nodes.end(), lacks_only_room)) return false;
  if (yields_.empty()) look_at_nodes();
  RoomPlan best = cheapest(nodes, vm);
  // Between equal plans the order of the nodes decides, for which its own does not carry it.
  if (best.is_enough && owner_lives(state, vm)) {
    best =
        cheapest(Placement(state, vm.name()).candidates(vm.name(), vm.config().memory_bytes()), vm);
  }
  for (const pb::Vm* other : best.stopped) {
    decision_.propose("preempt/" + other->name(), stop(*other, vm));
  }
  return best.is_enough;
}

void Preemption::look_at_nodes() {
  const ClusterState& state = decision_.state();
  for (const auto& [id, node] : state.nodes()) {
    yields_[id].room = static_cast<std::int64_t>(node->memory_bytes() - reserved_on(state, *node)) -
                       static_cast<std::int64_t>(state.memory_in_use(id));
  }
  std::vector<const pb::Vm*> stoppable;
  for (const auto& [name, vm] : state.vms()) {
    if (!holds_memory(*vm)) continue;
    if (vm->is_preempted()) {
      yields_[vm->owner()].room += memory_of(*vm);  // it is being stopped
    } else if (!vm->has_operation() && vm->job() == 0 && state_of(*vm) == VmState::kRunning) {
      stoppable.push_back(vm.get());
    }
  }
  for (const pb::Vm* vm : by_priority(state, stoppable, First::kLowest)) {
    yields_[vm->owner()].stoppable.emplace_back(priority_of(state, *vm), vm);
  }
}

Preemption::RoomPlan Preemption::cheapest(const std::vector<Candidate>& nodes,
                                          const pb::Vm& vm) const {
  const ClusterState& state = decision_.state();
  const std::uint64_t most = std::min<std::uint64_t>(
      priority_of(state, vm), state.cluster_dword("MinimumNeverPreemptPriority"));
  const auto cost = [](const RoomPlan& one) { return std::pair(one.highest, one.stopped.size()); };
  const auto wanted = static_cast<std::int64_t>(vm.config().memory_bytes());
  RoomPlan best;
  for (const Candidate& node : nodes) {
    if (!lacks_only_room(node)) continue;
    const Yield& yield = yields_.at(node.node);
    std::int64_t room = yield.room;
    RoomPlan plan;
    for (const auto& [priority, other] : yield.stoppable) {
      if (room >= wanted || priority >= most) break;
      room += memory_of(*other);
      plan.highest = priority;
      plan.stopped.push_back(other);
    }
    plan.is_enough = room >= wanted;
    if (plan.is_enough && (!best.is_enough || cost(plan) < cost(best))) best = plan;
  }
  return best;
}

}  // namespace failsim
