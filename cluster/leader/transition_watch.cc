#include "cluster/leader/transition_watch.h"

#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_transition.h"
#include "cluster/state/volumes.h"

namespace failsim {

void TransitionWatch::elected(const ClusterState& state) {
  of_vms_.clear();
  by_vm_.clear();
  volumes_changed(state);
}

void TransitionWatch::vm_changed(const ClusterState& state, const std::string& name) {
  if (const auto former = by_vm_.extract(name)) of_vms_.erase({former.mapped(), name});
  const pb::Vm* vm = state.vm(name);
  const std::optional<VmTransition> turn =
      vm == nullptr ? std::nullopt : next_transition(state, *vm);
  if (!turn) return;
  by_vm_[name] = turn->at;
  of_vms_.emplace(turn->at, name);
}

void TransitionWatch::volumes_changed(const ClusterState& state) {
  of_volumes_.clear();
  for (const auto& [name, volume] : state.volumes()) {
    if (const auto turn = next_transition(state, *volume)) of_volumes_.emplace(turn->at, name);
    for (const Repair& repair : repairs_of(state, *volume)) of_volumes_.emplace(repair.until, name);
  }
}

void TransitionWatch::decide(Decision& decision) {
  constexpr int kMostVms = 256;  // of one entry
  if (of_vms_.empty() && of_volumes_.empty()) return;
  const std::string key = "turns";
  if (decision.is_on_its_way(key)) return;
  const auto has_come = [&decision](Duration at) {
    if (at > decision.policy_now()) decision.look_again_at_policy_time(at);
    return at <= decision.policy_now();
  };
  pb::Command command;
  for (const auto& [at, name] : of_volumes_) {
    if (!has_come(at)) break;
    command.mutable_turns()->add_volumes(name);
  }
  for (const auto& [at, name] : of_vms_) {
    if (!has_come(at) || command.turns().vms_size() == kMostVms) break;
    // Without its owner it gets no further.
    const ClusterState& state = decision.state();
    const pb::Vm& vm = *state.vm(name);
    if (owner_lives(state, vm) || is_storage_move_orphaned(state, vm)) {
      command.mutable_turns()->add_vms(name);
    }
  }
  if (command.has_turns()) decision.propose(key, std::move(command));
}

}  // namespace failsim
