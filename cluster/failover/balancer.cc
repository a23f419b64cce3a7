#include "cluster/failover/balancer.h"

#include <algorithm>
#include <string>
#include <vector>

#include "cluster/failover/move.h"
#include "cluster/state/change.h"
#include "cluster/state/placement.h"

namespace failsim {
namespace {

enum class Mode : std::uint32_t { kNever = 0, kAtJoin = 1, kAlways = 2 };

std::uint64_t loaded_percent(const ClusterState& state) {
  constexpr std::uint64_t kFirst = 80;
  constexpr std::uint64_t kStep = 10;
  return kFirst - kStep * (state.cluster_dword("AutoBalancerLevel") - 1);
}

std::uint64_t percent_with(const ClusterState& state, const pb::Node& node, std::uint64_t bytes) {
  constexpr std::uint64_t kMebibyte = std::uint64_t{1} << 20;
  const std::uint64_t all = std::max<std::uint64_t>(1, node.memory_bytes() / kMebibyte);
  return (state.memory_in_use(node.id()) + bytes) / kMebibyte * 100 / all;
}

// The VMs of the node that may go, in the order in which they do.
std::vector<const pb::Vm*> movable(const ClusterState& state, const pb::Node& node) {
  std::vector<const pb::Vm*> vms;
  for (const auto& [name, vm] : state.vms()) {
    const bool runs = vm->want() == pb::GUEST_RUNNING && !vm->has_operation();
    if (vm->owner() == node.id() && runs) vms.push_back(vm.get());
  }
  return by_priority(state, vms, First::kLowest);
}

// Nothing if it would only load another node.
const pb::Node* place_for(const ClusterState& state, const pb::Vm& vm, std::uint64_t loaded) {
  const std::uint64_t memory = assigned_memory(vm);
  for (const Candidate& one : Placement(state, vm.name()).candidates(vm.name(), memory)) {
    if (one.excluded != Candidate::Exclusion::kNone) break;
    const pb::Node* node = state.node(one.node);
    if (one.node != vm.owner() && percent_with(state, *node, memory) <= loaded) return node;
  }
  return nullptr;
}

bool is_migrating(const ClusterState& state) {
  return !state.waiting_jobs().empty() || !state.jobs_in_flight().empty();
}

// Whether there is more to do.
bool balance(Decision& decision) {
  const ClusterState& state = decision.state();
  const std::uint64_t loaded = loaded_percent(state);
  for (const auto& [id, node] : state.nodes()) {
    const std::uint64_t percent = percent_with(state, *node, 0);
    if (node->state() != pb::NODE_UP || percent <= loaded) continue;
    if (is_migrating(state)) return true;  // one after another
    for (const pb::Vm* vm : movable(state, *node)) {
      const pb::Node* target = place_for(state, *vm, loaded);
      if (target == nullptr) continue;
      decision.propose(move_key(*vm), move_of(*vm, *target, pb::MOVE_LIVE,
                                              node->name() + " uses " + std::to_string(percent) +
                                                  " % of its memory (AutoBalancerLevel)"));
      return true;
    }
  }
  return false;
}

}  // namespace

void Balancer::elected() {
  known_.clear();
  next_at_ = kNever;
  is_balancing_ = false;
}

// Whether a node has joined since the last look; at the first one all of them are old.
bool Balancer::note_joins(const ClusterState& state) {
  const bool is_first = known_.empty();
  bool has_joined = false;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() != pb::NODE_UP) continue;
    Incarnation& known = known_[id];
    has_joined = has_joined || known != node->incarnation();
    known = node->incarnation();
  }
  return has_joined && !is_first;
}

void Balancer::decide(Decision& decision) {
  const ClusterState& state = decision.state();
  const auto mode = static_cast<Mode>(state.cluster_dword("AutoBalancerMode"));
  const Duration now = decision.view().cluster_now + state.cluster().passed_ns();
  if (next_at_ == kNever) next_at_ = now + kBalancedEvery;
  const bool is_time = now >= next_at_;
  if (is_time) next_at_ = now + kBalancedEvery;
  const bool has_joined = note_joins(state);
  const bool begins =
      mode == Mode::kAlways ? is_time || has_joined : mode == Mode::kAtJoin && has_joined;
  is_balancing_ = mode != Mode::kNever && (is_balancing_ || begins);
  if (is_balancing_) is_balancing_ = balance(decision);
}

}  // namespace failsim
