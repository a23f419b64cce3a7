#include "cluster/failover/failover.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/failover/move.h"
#include "cluster/failover/preemption.h"
#include "cluster/failover/resource_watch.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/placement.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

constexpr std::size_t kFailoverBatch = 256;

// Those that change hands for one reason.
struct Batch {
  explicit Batch(const char* reason) { command.mutable_failover()->set_reason(reason); }
  pb::Command command;
  std::vector<std::string> keys;
};

// It is off, and starts by itself when it may.
bool is_put_off(const pb::Vm& vm) {
  return vm.left_failed() || vm.waits_for_room();
}

// When no guest of the owner can run any more.
Time owner_gone_at(const LeaderView& view, const pb::Vm& vm) {
  const bool waits = !view.mistakes.has(Mistake::kSkipLeaseWait);
  const bool is_off = is_put_off(vm) && owner_lives(view.state, vm);
  return is_off || is_guest_dead(view.state, vm) || !waits ? 0 : view.leases.ends(vm.owner());
}

// Another node is going Down, or its lease is about to end: one plan for the VMs of both places
// them by their priorities.
bool waits_for_one_plan(Decision& decision) {
  const LeaderView& view = decision.view();
  for (const auto& [id, node] : view.state.nodes()) {
    if (node->state() == pb::NODE_UP && decision.is_on_its_way("node/" + node->name())) return true;
    const Time end = view.leases.ends(id);
    const bool ends_soon = view.now < end && end <= view.now + view.state.heartbeat_interval();
    if (node->state() != pb::NODE_DOWN || node->fenced() || !ends_soon) continue;
    decision.look_again_at(end);
    return true;
  }
  return false;
}

std::optional<NodeId> new_owner(Placement& placement, const pb::Vm& vm, bool goes_back,
                                bool stays_off) {
  const bool is_to_run = !stays_off && (needs_memory(vm) || vm.left_failed());
  const std::uint64_t memory = is_to_run ? vm.config().memory_bytes() : 0;
  const bool stays = goes_back && !vm.gives_up();
  const auto back = stays ? placement.place_on(vm.owner(), vm.name(), memory) : std::nullopt;
  return back.has_value()
             ? back
             : placement.place(vm.name(), memory, vm.gives_up() ? vm.owner() : kNoNode);
}

// They have ended with their node, and no other takes the group. One at a time, in their order.
void take_resources_offline(Decision& decision, const pb::Vm& group) {
  for (const pb::Resource* one : dependents_first(decision.state().resources_of(group.name()))) {
    if (one->state() == pb::RESOURCE_OFFLINE) continue;
    return propose_turn(decision, *one, pb::RESOURCE_OFFLINE,
                        "Its node is gone, and no other will do for its group.");
  }
}

}  // namespace

void Failover::elected(const ClusterState& state) {
  orphans_.clear();
  proposed_.clear();
  stranded_.clear();
  led_since_ = kNever;
  processes_.clear();
  providers_.elected();
  for (const auto& [id, node] : state.nodes()) processes_[id] = node->incarnation();
}

void Failover::state_changed() {
  stranded_.clear();
  orphans_.merge(proposed_);
}

void Failover::nodes_changed(const ClusterState& state) {
  for (const pb::Vm* group : state.groups()) vm_changed(state, group->name());
}

void Failover::vm_changed(const ClusterState& state, const std::string& name) {
  const pb::Vm* vm = state.group(name);
  if (vm == nullptr || (owner_lives(state, *vm) && !is_put_off(*vm))) {
    orphans_.erase(name);
  } else {
    orphans_.insert(name);
  }
}

// A target that lives may hold the image of a source that is dead: the hand-over completes then. A
// new leader waits for its word, which is repeated, but no longer than it takes to miss a node.
bool Failover::waits_for_target(Decision& decision, const MigrationConductor& migrations,
                                const pb::Task* task) const {
  if (task == nullptr) return false;
  const pb::MigrationJob& job = task->job();
  const bool may_be_held = job.phase() == static_cast<std::uint32_t>(MigrationState::kMove) &&
                           lives(decision.state(), job.target(), job.target_incarnation());
  const Time until = led_since_ + decision.detection_time();
  if (!may_be_held || migrations.has_heard_target(*task) || decision.view().now >= until) {
    return false;
  }
  decision.look_again_at(until);
  return true;
}

// Whether no process is left that this leader knew when it was elected.
bool Failover::was_all_started(const LeaderView& view) const {
  return std::none_of(processes_.begin(), processes_.end(), [&view](const auto& known) {
    const auto& [node, process] = known;
    const bool is_self = node == view.self;
    const Incarnation heard = is_self ? view.incarnation : view.detector.incarnation(node);
    return process != 0 && heard == process;
  });
}

// Its node may still come back from a start of the whole cluster.
bool Failover::waits_for_owner(Decision& decision, const pb::Vm& vm) const {
  const pb::Node& owner = *decision.state().node(vm.owner());
  const bool has_come = owner.incarnation() != vm.owner_incarnation();
  // Nobody wants to wait for two minutes who has not said so.
  constexpr std::string_view kDelay = "ClusterGroupWaitDelay";
  const bool is_set = decision.state().is_set(ObjectKind::kCluster, "", kDelay);
  const Duration most =
      is_set ? Duration{decision.state().cluster_dword(kDelay)} * kSecond : kOwnersReturnWithin;
  const Time until = led_since_ + most;
  if (has_come || decision.view().now >= until) return false;
  decision.look_again_at(until);
  return true;
}

// One that was left failed waits until its period is over.
bool Failover::is_left_failed(Decision& decision, const pb::Vm& vm) const {
  if (!vm.left_failed()) return false;
  // After a failure of its own it need not leave its node.
  const bool stays = vm.failed_until_ns() != 0 && !vm.gives_up();
  const Duration again_at =
      std::max<Duration>(stays ? 0 : may_fail_over_at(decision.state(), vm), vm.failed_until_ns());
  if (decision.policy_now() >= again_at) return false;
  decision.look_again_at_policy_time(again_at);
  return true;
}

// Others have to run before it does.
bool Failover::is_held_back(Decision& decision, const pb::Vm& vm, bool stays_off) {
  return !stays_off && !vm.only_group() && (needs_memory(vm) || vm.left_failed()) &&
         providers_.holds_back(decision, vm);
}

// They are off until a node has room.
void Failover::put_off(Decision& decision, const std::vector<const pb::Vm*>& vms) {
  if (vms.empty()) return;
  pb::Command command;
  std::vector<std::string> keys;
  for (const pb::Vm* vm : vms) {
    pb::Command::OutOfRoom::Of& of = *command.mutable_out_of_room()->add_vms();
    of.set_vm(vm->name());
    *of.mutable_epoch() = vm->epoch();
    keys.push_back("failover/" + vm->name());
  }
  decision.propose_all(std::move(keys), std::move(command));
}

// Whether none of its guests can run, and nobody else is about to say where it goes.
bool Failover::may_move(Decision& decision, const MigrationConductor& migrations,
                        const pb::Vm& vm) const {
  const pb::Task* task = decision.state().job_of(vm);
  if (task != nullptr && decision.is_on_its_way(migration_key(vm.name()))) return false;
  const Time gone_at = owner_gone_at(decision.view(), vm);
  if (decision.view().now < gone_at) {
    decision.look_again_at(gone_at);
    return false;
  }
  return !waits_for_target(decision, migrations, task);
}

// Those that may move now, the highest priority first.
std::vector<const pb::Vm*> Failover::in_order(Decision& decision,
                                              const MigrationConductor& migrations) {
  const ClusterState& state = decision.state();
  std::vector<const pb::Vm*> ready;
  const bool waits = waits_for_one_plan(decision);
  for (auto next = orphans_.begin(); next != orphans_.end();) {
    const auto name = next++;
    if (decision.is_on_its_way("failover/" + *name)) {
      proposed_.insert(orphans_.extract(name));
      continue;
    }
    const pb::Vm* vm = state.group(*name);
    const bool is_forgotten =
        vm != nullptr && vm->only_group() && decision.view().mistakes.has(Mistake::kForgetGroup);
    if (vm == nullptr || is_forgotten || is_left_failed(decision, *vm)) continue;
    if (!may_move(decision, migrations, *vm)) continue;
    // What is proven dead waits for nobody.
    if (!waits || owner_gone_at(decision.view(), *vm) == 0) ready.push_back(vm);
  }
  return by_priority(state, ready, First::kHighest);
}

void Failover::decide(Decision& decision, const MigrationConductor& migrations) {
  const LeaderView& view = decision.view();
  if (led_since_ == kNever) led_since_ = view.now;
  if (orphans_.empty()) return;
  const bool all_started = was_all_started(view);
  const std::vector<const pb::Vm*> ready = in_order(decision, migrations);
  if (ready == stranded_ && all_started == were_all_started_) return;
  const std::size_t proposed_before = decision.proposed();
  bool one_waits = false;  // for a time
  std::optional<Placement> placement;
  Preemption preemption(decision);
  bool is_room_made = false;  // for one of a higher priority than those that follow
  Batch gone("its owner is gone");
  Batch put_off_before("it was off and may run again");
  std::vector<const pb::Vm*> without_room;
  for (const pb::Vm* vm : ready) {
    const std::string& name = vm->name();
    const bool has_owner = owner_lives(view.state, *vm);
    const auto known = processes_.find(vm->owner());  // unless it was added since
    const bool returns =
        all_started && known != processes_.end() && known->second == vm->owner_incarnation();
    const bool goes_back = returns || has_owner;
    const bool stays_off = returns && !starts_with_cluster(view.state, name);
    if ((returns && !has_owner && waits_for_owner(decision, *vm)) ||
        is_held_back(decision, *vm, stays_off)) {
      one_waits = true;
      continue;
    }
    if (!placement.has_value()) placement.emplace(view.state);
    // Else the first of those that are stopped takes its room back before the last has given its.
    if (is_room_made && has_owner && vm->is_preempted()) continue;
    const auto to = new_owner(*placement, *vm, goes_back, stays_off);
    if (!to.has_value()) {
      if (!has_owner) take_resources_offline(decision, *vm);
      // Nobody can take it: a migration must not wait for that.
      const pb::Task* task = view.state.job_of(*vm);
      if (task != nullptr && task->job().phase() != 0) {
        decision.propose(migration_key(name), abort_without_owner(*vm, *task));
      } else if (preemption.make_room(*vm)) {
        is_room_made = true;
      } else if (holds_memory(*vm) && is_guest_dead(view.state, *vm)) {
        without_room.push_back(vm);
      }
      continue;
    }
    Batch& batch = has_owner ? put_off_before : gone;
    pb::Command::Failover::Assignment& assignment =
        *batch.command.mutable_failover()->add_assignments();
    assignment.set_vm(name);
    *assignment.mutable_epoch() = vm->epoch();
    assignment.set_to(*to);
    assignment.set_to_incarnation(view.state.node(*to)->incarnation());
    if (has_owner) assignment.set_boot_id(vm->boot_id());
    assignment.set_stays_off(stays_off);
    batch.keys.push_back("failover/" + name);
    if (batch.keys.size() == kFailoverBatch) break;
  }
  put_off(decision, without_room);
  for (Batch* batch : {&gone, &put_off_before}) {
    if (!batch->keys.empty()) {
      decision.propose_all(std::move(batch->keys), std::move(batch->command));
    }
  }
  stranded_.clear();
  were_all_started_ = all_started;
  if (!one_waits && decision.proposed() == proposed_before) stranded_ = ready;
}

}  // namespace failsim
