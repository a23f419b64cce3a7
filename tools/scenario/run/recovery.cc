#include "tools/scenario/run/recovery.h"

#include <algorithm>
#include <optional>

#include "cluster/base/incarnation.h"
#include "cluster/event/event_table.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/job_row.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/providers.h"
#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"
#include "cluster/state/volumes.h"
#include "cluster/state/votes.h"
#include "cluster/vm/vm_state.h"
#include "tools/scenario/run/policy_checks.h"

namespace failsim::scenario {
namespace {

// A resource whose time has come.
constexpr Duration kTurnsTakenWithin = 3 * kSecond;
constexpr Duration kWatch = 500 * kMillisecond;
// Longer than it takes to give a node up, or a leader: what is about to break again breaks by then.
constexpr Duration kStableFor = 4 * kSecond;

// Until somebody says Start.
bool stands_still_as_asked(const pb::Task& task) {
  return task.has_job() && stands_still(standing_of(task.job()).state);
}

// The group is offline or has lost its node, and cannot run anywhere. Requests for it have to wait.
bool is_stranded(const ClusterState& state, const pb::Vm* vm, Duration now) {
  return vm != nullptr && (!owner_lives(state, *vm) || !is_active(state, *vm)) &&
         !may_run_somewhere(state, *vm, now);
}

// As its properties and its volume have it.
bool takes_its_time(const ClusterState& state, const pb::Vm* vm, Duration policy_now) {
  if (vm == nullptr || (!vm->has_operation() && !vm->has_storage_move())) return false;
  const std::optional<VmTransition> turn = next_transition(state, *vm);
  return turn ? turn->at + kTurnsTakenWithin > policy_now : !has_usable_volumes(state, *vm);
}

// Of "vm/NAME", "group/NAME" or "resource/NAME"; else none.
const pb::Vm* group_of_object(const ClusterState& state, const std::string& object) {
  const std::string name = object.substr(object.find('/') + 1);
  if (object.starts_with("resource/")) return state.group(resource_named(state, name).group);
  return object.starts_with("vm/") || object.starts_with("group/") ? state.group(name) : nullptr;
}

// Returns the number of the latest event that stopped or started a VM, or 0.
std::uint64_t last_vm_state_change(const ClusterState& state) {
  for (auto event = state.events().rbegin(); event != state.events().rend(); ++event) {
    if (is_event(event->second->kind(), "vm-state")) return event->first;
  }
  return 0;
}

}  // namespace

void Recovery::begin() {
  machines_.begin_recovery(left_broken_);
  watch();
}

void Recovery::watch() {
  if (const ClusterState* state = machines_.start_members(left_broken_)) {
    no_members_ = {cluster_.nodes().begin(), cluster_.nodes().end()};
    for (const auto& [id, row] : state->nodes()) {
      // A forced quorum can bring back an evicted node whose ID another computer has taken over.
      const Incarnation running = cluster_.status_of(id).incarnation.value_or(0);
      if (generation_of(running) <= generation_of(row->incarnation())) no_members_.erase(id);
    }
    // Every change of an owner takes a new epoch, and every migration a new task.
    const pb::Cluster& cluster = state->cluster();
    const std::uint64_t moves =
        cluster.grant_counter() + cluster.last_task() + last_vm_state_change(*state);
    has_moved_ = std::exchange(moves_, moves).value_or(moves) != moves;
  }
  if (!problems().empty()) {
    whole_since_ = kNever;
  } else if (whole_since_ == kNever) {
    whole_since_ = machines_.now();
  }
  machines_.call_after(kWatch, [this] { watch(); });
}

bool Recovery::is_over() const {
  const bool was_whole = whole_since_ != kNever && machines_.now() - whole_since_ >= kStableFor;
  return was_whole && problems().empty();
}

std::vector<NodeId> Recovery::healthy_nodes() const {
  std::vector<NodeId> nodes = cluster_.nodes();
  std::erase_if(nodes, [this](NodeId node) {
    return left_broken_.contains(node) || no_members_.contains(node);
  });
  return nodes;
}

NodeId Recovery::leader() const {
  NodeId leader = kNoNode;
  for (const NodeId node : healthy_nodes()) {
    if (!cluster_.has_process(node)) return kNoNode;
    if (!cluster_.status_of(node).claims_leadership) continue;
    if (leader != kNoNode) return kNoNode;
    leader = node;
  }
  return leader == kNoNode ? damaged_leader() : leader;
}

// A node that is left broken may lead, if all healthy nodes follow it.
NodeId Recovery::damaged_leader() const {
  for (const NodeId node : left_broken_) {
    const auto follows = [&](NodeId other) { return cluster_.status_of(other).leader == node; };
    if (cluster_.status_of(node).claims_leadership && std::ranges::all_of(healthy_nodes(), follows))
      return node;
  }
  return kNoNode;
}

const ClusterState* Recovery::leader_state() const {
  const NodeId leading = leader();
  return leading == kNoNode ? nullptr : cluster_.state_of(leading);
}

Recovery::Problems Recovery::problems() const {
  const ClusterState* state = leader_state();
  if (state == nullptr)
    return {{"L1", "there is not exactly one leader although all faults are healed"}};
  Problems found;
  look_at_members(*state, found);
  look_at_work(*state, found);
  look_at_guests(*state, found);
  look_at_groups(*state, found);
  look_at_transfers(*state, found);
  if (has_moved_ && !keeps_failing(*state)) {
    found.push_back(
        {"L13", "groups keep moving, stopping or starting although nothing has changed"});
  }
  return found;
}

bool Recovery::check() {
  const Problems found = problems();
  std::set<std::string> broken;
  for (const Problem& problem : found) {
    broken.insert(problem.rule);
    machines_.record(problem.rule, false, problem.text);
  }
  if (leader_state() == nullptr) return false;
  machines_.check_internals(leader(), healthy_nodes());
  for (const char* rule : {"L1", "L2", "L3", "L8", "L10", "L11", "L12", "L13", "L14"}) {
    if (!broken.contains(rule)) machines_.record(rule, true, "");
  }
  return found.empty();
}

void Recovery::look_at_members(const ClusterState& state, Problems& found) const {
  const auto due = next_seat_change(state, [this](NodeId member) {
    const bool is_whole = cluster_.has_process(member) && !left_broken_.contains(member) &&
                          !no_members_.contains(member);
    return is_whole ? raft::Contact::kCaughtUp : raft::Contact::kSilent;
  });
  if (due)
    found.push_back({"L11", "the vote of " + node_name(due->member()) + " has not been adjusted"});
  for (const pb::Network& network : state.cluster().networks()) {
    if (!left_broken_.empty() || (network.failed() | network.unreachable()) == 0) continue;
    found.push_back({"L12", "an interface is not Up although all faults are healed"});
  }
  const NodeId leading = leader();
  for (const NodeId node : healthy_nodes()) {
    const NodeStatus status = cluster_.status_of(node);
    if (status.leader != leading) {
      found.push_back(
          {"L1", node_name(node) + " does not follow the leader " + node_name(leading)});
    }
    if (!cluster_.has_caught_up(node, leading)) {
      found.push_back({"L8", node_name(node) + " has not caught up with the leader"});
    }
    const pb::Node* row = state.node(node);
    if (row != nullptr && is_quarantined(*row, state.policy_time())) continue;
    if (row == nullptr || row->state() != pb::NODE_UP ||
        row->incarnation() != status.incarnation.value_or(row->incarnation())) {
      found.push_back({"L1", node_name(node) + " is not Up although all faults are healed"});
    }
  }
}

void Recovery::look_at_work(const ClusterState& state, Problems& found) const {
  const auto is_excused = [&state, now = policy_now(state)](const pb::Vm* vm) {
    return is_stranded(state, vm, now) || takes_its_time(state, vm, now);
  };
  const bool some_stand_still =
      std::any_of(state.tasks().begin(), state.tasks().end(),
                  [](const auto& entry) { return stands_still_as_asked(*entry.second); }) ||
      std::any_of(state.vms().begin(), state.vms().end(), [&](const auto& entry) {
        return takes_its_time(state, entry.second.get(), policy_now(state));
      });
  for (const auto& [id, task] : state.tasks()) {
    if (task->complete() || stands_still_as_asked(*task)) continue;
    if (is_excused(group_of_object(state, task->object()))) continue;
    // It waits for one that stands still, or for its slot.
    const bool empties_node = task->kind() == "drain" || task->kind() == "evict" ||
                              task->kind() == "stop-unclustered-vms";
    const bool waits = task->has_job() ? waits_for_its_turn(task->job()) : empties_node;
    if (waits && some_stand_still) continue;
    found.push_back({"L3", "task " + std::to_string(id) + " (" + task->kind() + " of " +
                               task->object() + ") has not ended"});
  }
  for (const auto& [name, vm] : state.vms()) {
    if (is_excused(vm.get())) continue;
    if (vm->has_operation()) {
      found.push_back({"L2", "an operation of VM " + name + " has not ended"});
    }
    const std::optional<VmState> at = vm_state_of(vm->state());
    if (!at || !is_settled(*at)) {
      found.push_back({"L2", "VM " + name + " is stuck in state " + std::to_string(vm->state())});
    }
  }
}

// Nothing is stamped while nothing happens, so the state cannot tell.
Duration Recovery::policy_now(const ClusterState& state) const {
  if (state.cluster().time_ns() != stamped_) {
    stamped_ = state.cluster().time_ns();
    stamp_seen_at_ = machines_.now();
  }
  return state.policy_time() + machines_.now() - stamp_seen_at_;
}

void Recovery::look_at_groups(const ClusterState& state, Problems& found) const {
  for (const auto& [name, volume] : state.volumes()) {
    const auto turn = next_transition(state, *volume);
    if (!turn || turn->at + kTurnsTakenWithin > policy_now(state)) continue;
    found.push_back(
        {"L10", "volume " + name + " is still " + std::string(failsim::name(volume->state()))});
  }
  for (const pb::Vm* group : state.groups()) {
    const bool is_to_be = is_wanted(state, *group) && !group->left_failed();
    if (!owner_lives(state, *group) && is_to_be &&
        may_run_somewhere(state, *group, policy_now(state))) {
      found.push_back({"L10", "group " + group->name() + " has no node that is Up"});
    }
  }
  for (const auto& [name, group] : state.core_groups()) {
    if (owner_lives(state, *group) || !group_rules(state, name).possible.empty()) continue;
    found.push_back({"L10", "core group " + name + " has no node that is Up"});
  }
  for (const auto& [name, resource] : state.resources()) {
    const auto turn = next_transition(state, *resource);
    const bool is_in_time = !turn || turn->at + kTurnsTakenWithin > state.policy_time();
    const bool is_off =
        resource->state() == pb::RESOURCE_OFFLINE || resource->state() == pb::RESOURCE_FAILED;
    const pb::Vm& group = *state.group(resource->group());
    const bool waits_for_providers =
        starts_after_providers(state, group.name()) > policy_now(state);
    if (is_off && waits_for_providers) continue;
    // On a living node, a resource may run although the VM of its group could not.
    const bool has_no_node = is_stranded(state, &group, policy_now(state));
    if (has_no_node && is_off) continue;
    if (is_in_time && (!has_no_node || owner_lives(state, group))) continue;
    found.push_back(
        {"L10", "resource " + name + " is still " + std::string(failsim::name(resource->state()))});
  }
}

// Every VM that should run does, where the state says; no other VM does anywhere.
void Recovery::look_at_guests(const ClusterState& state, Problems& found) const {
  for (const auto& [name, vm] : state.vms()) {
    if (is_out_of_reach(state, *vm)) continue;  // Its computer decides, and not the cluster.
    const bool runs = cluster_.owner_reports_executing(*vm).value_or(false);
    const std::string where = " on " + node_name(vm->owner());
    const bool is_still = is_held_still(state, *vm);
    if (is_still && runs) found.push_back({"L2", "VM " + name + " is not paused" + where});
    const bool is_to_run = should_run(*vm) || vm->requested() == pb::REQUESTED_ONLINE;
    const bool is_excused = is_still || is_stranded(state, vm.get(), policy_now(state)) ||
                            takes_its_time(state, vm.get(), policy_now(state));
    if (is_to_run && !runs && !is_excused) {
      found.push_back({"L2", "VM " + name + " does not run" + where});
    }
    const pb::Node& node = *state.node(vm->owner());
    if (holds_memory(*vm) && node.state() == pb::NODE_DOWN && !node.isolated()) {
      found.push_back({"L14", "VM " + name + " is shown as running" + where + ", which is Down"});
    }
    if (!should_run(*vm) && runs) {
      found.push_back({"L2", "VM " + name + " runs" + where + " and should not"});
    }
  }
}

// A migration that has just ended is still being checked and cleared away.
void Recovery::look_at_transfers(const ClusterState& state, Problems& found) const {
  for (const NodeId node : healthy_nodes()) {
    for (const TaskId job : machines_.transfers_on(node)) {
      const pb::Task* task = state.task(job);
      if (task != nullptr && !task->complete()) continue;
      found.push_back({"L3", "migration " + std::to_string(job) +
                                 " has ended but was not cleaned up on " + node_name(node)});
    }
  }
}

}  // namespace failsim::scenario
