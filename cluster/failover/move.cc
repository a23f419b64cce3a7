#include "cluster/failover/move.h"

#include <algorithm>
#include <utility>

namespace failsim {

pb::MoveType usual_move(const ClusterState& state, const pb::Vm& vm) {
  // VM_RESDLL_CONTEXT
  constexpr std::uint64_t kActionTurnOff = 0;
  constexpr std::uint64_t kQuick = 1;
  constexpr std::uint64_t kActionShutdown = 2;
  constexpr std::uint64_t kShutdownForce = 3;
  constexpr std::uint64_t kByPriority = 0xFFFFFFFF;
  const std::uint64_t type = state.property(ObjectKind::kVm, vm.name(), "DefaultMoveType").number();
  const bool is_low = state.property(ObjectKind::kGroup, vm.name(), "Priority").number() <
                      state.cluster_dword("MoveTypeThreshold");
  if (type == kQuick || (type == kByPriority && is_low)) return pb::MOVE_QUICK;
  if (type == kActionShutdown || type == kShutdownForce) return pb::MOVE_SHUTDOWN;
  return type == kActionTurnOff ? pb::MOVE_TURN_OFF : pb::MOVE_LIVE;
}

pb::Command move_of(const pb::Vm& vm, const pb::Node& target, pb::MoveType type,
                    const std::string& reason) {
  pb::Command command;
  *command.mutable_move()->mutable_epoch() = vm.epoch();
  command.mutable_move()->set_reason(reason);
  pb::Request::Migrate& migrate = *command.mutable_move()->mutable_migrate();
  migrate.set_vm(vm.name());
  migrate.set_target(target.id());
  migrate.set_target_name(target.name());
  migrate.set_type(type);
  // Nobody waits longer than it takes to see that a busy guest will not converge.
  migrate.mutable_parameters()->set_on_no_convergence(pb::NO_CONVERGENCE_SWITCH);
  return command;
}

std::vector<const pb::Vm*> by_priority(const ClusterState& state,
                                       const std::vector<const pb::Vm*>& vms, First first) {
  std::vector<std::pair<std::uint64_t, const pb::Vm*>> ranked;
  ranked.reserve(vms.size());
  for (const pb::Vm* vm : vms) {
    ranked.emplace_back(state.property(ObjectKind::kGroup, vm->name(), "Priority").number(), vm);
  }
  std::stable_sort(ranked.begin(), ranked.end(), [first](const auto& one, const auto& other) {
    return first == First::kHighest ? one.first > other.first : one.first < other.first;
  });
  std::vector<const pb::Vm*> sorted;
  sorted.reserve(ranked.size());
  for (const auto& [priority, vm] : ranked) sorted.push_back(vm);
  return sorted;
}

std::string move_key(const pb::Vm& vm) {
  return "move/" + vm.name();
}

}  // namespace failsim
