#include "tools/scenario/virtual/simulated_cluster.h"

#include <algorithm>

#include "cluster/base/incarnation.h"
#include "cluster/migration/job.h"
#include "cluster/state/job_row.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/vm_state.h"
#include "tools/backend/simulation/machine_orders.h"
#include "tools/scenario/run/status.h"

namespace failsim::scenario {

using cli::fail;
using control::Task;

Task<> SimulatedCluster::pause(Time deadline) {
  constexpr Duration kPollInterval = 10 * kMillisecond;
  return wait(++last_wait_, std::clamp(deadline, now(), now() + kPollInterval));
}

Task<> SimulatedCluster::wait(std::uint64_t id, Time end) {
  world_.queue().at(end, [this, id] { end_wait(id); });
  co_await control::Suspension{waits_[id]};
}

void SimulatedCluster::end_wait(std::uint64_t id) {
  if (const auto waiting = waits_.extract(id)) waiting.mapped().resume();
}

// ---- Computers ----------------------------------------------------------------------------------

std::vector<NodeId> SimulatedCluster::members() const {
  std::vector<NodeId> members = world_.members();
  std::erase_if(members, [this](NodeId member) { return !world_.has(member); });
  return members;
}

NodeId SimulatedCluster::member_named(const std::string& name) const {
  const NodeId member = world_.names().find_node(name);
  if (!world_.has(member)) fail(no_such_node(name));
  return member;
}

std::optional<control::Process> SimulatedCluster::process(NodeId member) const {
  if (!world_.is_on(member)) return std::nullopt;
  return control::Process{0, world_.boot_of(member)};
}

void SimulatedCluster::check_can_start(NodeId /*member*/) const {
  if (is_down_) fail(Code::kConnectionRefused, "The cluster is down.", "");
}

Task<> SimulatedCluster::order(control::MachineOrder order) {
  const NodeId member = order.member;
  check_can_start(member);
  if (order.shutdown.protects_quorum && !order.shutdown.delay &&
      computer(member).state == node::ComputerState::kOn)
    sim::audit_stop(world_, member);
  const auto start = [&] {
    if (const auto error = sim::start_member(world_, member, order.how)) fail(*error);
  };
  const auto note = [&](const std::string& option) {
    world_.note(incident::start_note(member, option));
  };
  if (const auto error = control::obey(order, world_.power(), start, note, name(member), 0))
    fail(*error);
  co_return;
}

bool SimulatedCluster::signal(NodeId member, control::Signal signal) {
  if (!world_.is_on(member)) return false;
  sim::signal_member(world_, member, signal);
  return true;
}

void SimulatedCluster::admit_members(const std::string& /*asked_for*/) {
  if (const ClusterState* agreed = view_.state()) world_.follow_members(*agreed);
}

Task<control::Cluster::Lock> SimulatedCluster::lock(std::string name, Sharing sharing) {
  while (sharing == Sharing::kExclusive && is_locked(name)) co_await pause(kNever);
  const auto held = locks_.insert(name);
  co_return Lock(this, [this, held](void*) { locks_.erase(held); });
}

// ---- Nodes --------------------------------------------------------------------------------------

NodeId SimulatedCluster::asked_node() const {
  const NodeId best = best_informed_node(view_);
  if (best != kNoNode) return best;
  const bool has_process =
      std::ranges::any_of(world_.nodes(), [this](NodeId node) { return world_.is_running(node); });
  fail(has_process ? Code::kTimeout : Code::kConnectionRefused, "No node answers.", "");
}

control::Quorum SimulatedCluster::quorum() {
  const NodeId asked = asked_node();
  const ClusterState& state = world_.member(asked).state();
  const NodeId next = id_for_new_node(state);
  control::Quorum quorum{view_.votes_seen_by(asked), false, state.names(),
                         node_name(next == kNoNode ? state.last_node() + 1 : next)};
  quorum.is_led = world_.has_quorum(asked) && quorum.has_votes();
  return quorum;
}

Task<const ClusterState*> SimulatedCluster::read(bool is_patient) {
  const control::Deadline deadline(*this);
  do {
    const NodeId asked = is_patient ? best_informed_node(view_) : asked_node();
    if (asked != kNoNode && world_.has_quorum(asked)) co_return view_.state();
    const auto can_elect = [this](NodeId node) {
      return world_.answers(node) && view_.reaches_majority(node);
    };
    if (!is_patient && std::ranges::none_of(world_.nodes(), can_elect))
      fail(Code::kNoQuorum, "The cluster has no quorum.", "");
  } while (co_await deadline.pause());
  fail(is_patient ? Code::kTimeout : Code::kNotReady, "The cluster has no leader.", "");
}

Task<std::uint64_t> SimulatedCluster::setting(std::string name) {
  const ClusterState* state = co_await read(false);
  co_return state->cluster_dword(name);
}

Task<std::vector<control::NodeRow>> SimulatedCluster::nodes() {
  const ClusterState* state = co_await read(false);
  std::vector<control::NodeRow> rows;
  for (const auto& [id, node] : state->nodes()) {
    rows.push_back({id, node->state() == pb::NODE_UP, node->paused(), node->is_joining(),
                    is_quarantined(*node, state->policy_time()), instance_of(node->incarnation()),
                    node->drain().task()});
  }
  co_return rows;
}

Task<std::vector<NodeId>> SimulatedCluster::hosts_of_unclustered_vms() {
  const ClusterState* state = co_await read(false);
  std::vector<NodeId> hosts;
  for (const auto& [name, vm] : state->vms()) {
    if (vm->is_unclustered()) hosts.push_back(vm->owner());
  }
  co_return hosts;
}

Task<control::VmRow> SimulatedCluster::vm(std::string name) {
  const ClusterState* state = co_await read(false);
  const pb::Vm* vm = state->vm(state->vm_name(name));
  if (vm == nullptr) fail(no_such_vm(name));
  const pb::Task* job = state->open_migration(*vm);
  const auto power = static_cast<VmState>(vm->state());
  const bool is_idle = power == VmState::kTurnedOff || power == VmState::kSaved;
  co_return control::VmRow{vm->vm_id(), job == nullptr ? 0 : job->id(),
                           is_idle ? std::string(failsim::name(power)) : ""};
}

Task<control::TaskRow> SimulatedCluster::task(TaskId id) {
  const ClusterState* state = co_await read(true);
  const pb::Task* task = state->task(id);
  if (task == nullptr) fail(Code::kNotFound, "There is no such task.", "");
  const control::TaskRow row{task->complete(), task->error_message()};
  if (!row.is_complete) co_await pause(kNever);
  co_return row;
}

Task<control::MigrationRow> SimulatedCluster::migration(std::string /*vm*/, TaskId job) {
  const ClusterState* state = co_await read(true);
  const pb::Task* task = state->task(job);
  if (task == nullptr || !task->has_job()) co_return control::MigrationRow{.is_complete = true};
  co_return control::MigrationRow{{standing_of(task->job()).phase, task->progress()},
                                  task->job().source(),
                                  task->job().target(),
                                  task->complete()};
}

// ---- Faults that are aimed at migrations --------------------------------------------------------

class SimulatedCluster::WorldTrap final : public control::Trap {
 public:
  WorldTrap(SimulatedCluster& cluster, const control::VmRow& vm, const fault::MigrationFault& fault,
            const Inject& inject)
      : cluster_(cluster), vm_id_(vm.id), fault_(fault) {
    const fault::Breakpoint at = fault.breakpoint.value();
    const auto at_breakpoint = [this, at, inject](NodeId source, NodeId target) {
      try {
        outcome_ = control::Strike{inject(source, target), at};
      } catch (const cli::Failure& failure) {
        outcome_ = failure.error;
      }
      // The next step begins at the moment of the strike.
      cluster_.world_.queue().after(0, [&cluster = cluster_, id = wait_] { cluster.end_wait(id); });
    };
    if (!cluster_.world_.breakpoints().insert({vm_id_, {at, at_breakpoint}}).second)
      fail(fault::breakpoint_in_use());
  }
  // A breakpoint that was reached is gone, and another trap may have taken its place.
  ~WorldTrap() override {
    if (!outcome_) cluster_.world_.breakpoints().erase(vm_id_);
  }

  std::optional<control::Strike> strike(TaskId /*job*/) override {
    if (outcome_ && !*outcome_) fail(outcome_->error());
    if (outcome_) return outcome_->value();
    if (cluster_.are_traps_given_up_) fail(fault_.never_struck("The scenario ended first."));
    wait_ = cluster_.last_wait_ + 1;  // The operation pauses next.
    return std::nullopt;
  }

 private:
  SimulatedCluster& cluster_;
  const std::string vm_id_;
  const fault::MigrationFault fault_;
  std::optional<Result<control::Strike>> outcome_;
  std::uint64_t wait_ = 0;
};

void SimulatedCluster::give_up_traps() {
  are_traps_given_up_ = true;
  world_.breakpoints().clear();
}

control::InjectedFault SimulatedCluster::inject(const fault::Order& order) {
  if (are_traps_given_up_) fail(Code::kOperationAborted, "The scenario ended first.", "");
  const Result<Faults::Id> id = faults_.inject(Inject{order, ""}, {});
  if (!id) fail(id.error());
  return {id.value(), order, {}, ""};
}

std::unique_ptr<control::Trap> SimulatedCluster::set_trap(const control::VmRow& vm,
                                                          const fault::MigrationFault& fault,
                                                          control::Trap::Inject inject) {
  return std::make_unique<WorldTrap>(*this, vm, fault, inject);
}

}  // namespace failsim::scenario
