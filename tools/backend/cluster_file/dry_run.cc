#include "tools/backend/cluster_file/dry_run.h"

#include <algorithm>
#include <utility>

#include "cluster/membership/connected_set.h"
#include "cluster/state/balancing.h"
#include "cluster/state/links.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/needs.h"
#include "cluster/state/networks.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/votes.h"

namespace failsim::whatif {
namespace {

// Longer than groups wait for each other unless somebody says so; shorter than they stay Failed.
constexpr Duration kLooksAhead = kHour / 4;
// A resource that fails wherever it is moves for ever.
constexpr std::size_t kRoundsAtLeast = 1000;
constexpr std::size_t kRoundsAGroup = 20;

// A guest operation takes this long, plus its configured time (cluster/state/vm_transition.h).
constexpr Duration kStepTakes = 2 * kMillisecond;

pb::Command end_of_step(const pb::Vm& vm) {
  pb::Command command;
  command.mutable_vm_step()->set_vm(vm.name());
  *command.mutable_vm_step()->mutable_epoch() = vm.epoch();
  command.mutable_vm_step()->set_boot_id(vm.boot_id());
  command.mutable_vm_step()->set_step(vm.operation().step());
  return command;
}

// From Setup to its end: what it has behind it comes too late, and does nothing.
std::vector<pb::Command> commands_of_migration(const pb::Task& task) {
  const auto of_job = [&task](auto* said) {
    said->set_vm(task.job().vm());
    said->set_job(task.id());
    said->set_attempt(task.job().attempt());
    return said;
  };
  std::vector<pb::Command> commands;
  for (const MigrationState from : {MigrationState::kSetup, MigrationState::kDataTransfer}) {
    auto* const advance = of_job(commands.emplace_back().mutable_advance_migration());
    advance->set_from_phase(static_cast<std::uint32_t>(from));
    advance->set_to_phase(advance->from_phase() + 1);
  }
  of_job(commands.emplace_back().mutable_complete_migration())
      ->set_target_incarnation(task.job().target_incarnation());
  of_job(commands.emplace_back().mutable_pages_complete());
  of_job(commands.emplace_back().mutable_finish_migration());
  return commands;
}

bool has_interface(const ClusterState& state, NetworkId network, NodeId node) {
  return interface_state(state, network, node) != InterfaceState::kFailed;
}

// Returns why the migration cannot complete, or an empty string.
std::string migration_failure(const ClusterState& state, const pb::MigrationJob& job) {
  if (job.phase() == 0) return "";
  if (!lives(state, job.source(), job.source_incarnation()) ||
      !lives(state, job.target(), job.target_incarnation())) {
    return "A node of the migration is Down.";
  }
  const bool has_route = std::ranges::any_of(state.layout().migration_networks, [&](NetworkId id) {
    return id != 0 && has_interface(state, id, job.source()) &&
           has_interface(state, id, job.target());
  });
  if (!has_route) return "No network for live migration connects the nodes.";
  return new_obstacle(state, job).value_or(Error()).message;
}

}  // namespace

bool has_client_link(const ClusterState& state, const pb::Vm& group) {
  const pb::Node& owner = *state.node(group.owner());
  return !adapter_links(state, group, owner).empty() || !address_links(state, group, owner).empty();
}

bool lacks_client_network(const ClusterState& state, const pb::Vm& group) {
  if (has_interface(state, client_network(state), group.owner())) return false;
  for (NetworkId id = 1; id <= state.layout().networks; ++id) {
    const Value role = state.property(ObjectKind::kNetwork, state.names().network(id), "Role");
    if (role.number() == kRoleClusterAndClient && has_interface(state, id, group.owner())) {
      return false;
    }
  }
  return !has_client_link(state, group);
}

bool runs(const ClusterState& state, const pb::Vm& group) {
  if (!owner_lives(state, group)) return false;
  const GroupState found = group_state(state, group);
  if (found != GroupState::kOnline && found != GroupState::kPartialOnline) return false;
  // The other resources of a role may stay online while its VM has no memory.
  if (group.waits_for_room() || group.disconnected_ns() != 0 || interrupting_need(state, group))
    return false;
  return !has_failed_interface(state) || !lacks_client_network(state, group);
}

NodeId node_with_most_memory(const ClusterState& state) {
  const pb::Node* best = nullptr;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() != pb::NODE_UP || node->paused()) continue;
    if (best == nullptr || state.memory_free(*node) > state.memory_free(*best)) best = &*node;
  }
  return best == nullptr ? kNoNode : best->id();
}

DryRun::DryRun(ClusterState state, std::uint64_t link_bytes_per_second)
    : state_(std::move(state)), link_bytes_per_second_(link_bytes_per_second) {
  forget_past();
  become_leader();
}

DryRun::DryRun(ClusterState state, Index applied, std::int64_t wall_time_ns)
    : state_(std::move(state)), index_(applied), wall_time_ns_(wall_time_ns) {
  become_leader();
}

void DryRun::become_leader() {
  for (const auto& [id, node] : SharedMap(state_.nodes())) {
    if (node->state() == pb::NODE_JOINING) join(id);
  }
  scheduler_.elected(state_);
  turns_.elected(state_);
  for (const pb::Vm* group : state_.groups()) note(group->name());
}

std::optional<Error> DryRun::ask(const pb::Request& request) {
  pb::Command command;
  *command.mutable_request() = request;
  command.mutable_request()->set_sequence(index_);
  const pb::Reply reply = perform(std::move(command)).reply.value_or(pb::Reply());
  const pb::Vm* changed =
      request.has_set_vm() ? state_.vm(state_.vm_name(request.set_vm().vm())) : nullptr;
  if (changed != nullptr && changed->has_lease_change()) {
    pb::Command acknowledgement;
    acknowledgement.mutable_end_lease_change()->set_vm(changed->name());
    acknowledgement.mutable_end_lease_change()->set_task(changed->lease_change().task());
    acknowledgement.mutable_end_lease_change()->set_is_acknowledged(true);
    perform(std::move(acknowledgement));
  }
  if (reply.code() == 0) return std::nullopt;
  return Error{static_cast<Code>(reply.code()), reply.message(), reply.next()};
}

void DryRun::join(NodeId node) {
  pb::Command command;
  command.mutable_node_joined()->set_node(node);
  command.mutable_node_joined()->set_store_id(state_.node(node)->store_id());
  command.mutable_node_joined()->set_incarnation(state_.node(node)->incarnation() + 1);
  perform(std::move(command));
}

void DryRun::edit(const std::function<void(ClusterState&)>& change) {
  change(state_);
  settle();
}

void DryRun::lose(const std::vector<NodeId>& nodes) {
  const auto mark_down = [&](bool is_fenced) {
    for (const NodeId node : nodes) {
      pb::Command command;
      command.mutable_node_down()->set_node(node);
      command.mutable_node_down()->set_incarnation(state_.node(node)->incarnation());
      command.mutable_node_down()->set_fenced(is_fenced);
      *command.mutable_node_down()->mutable_leases_left() = leases_.left(node, now_);
      perform(std::move(command));
      for (const pb::Vm* group : state_.groups_on(node)) note(group->name());
    }
    for (const TaskId migration : std::set(state_.jobs_in_flight())) abort_if_failed(migration);
  };
  const LeaseTimes lengths = lease_lengths(state_);
  now_ += lengths.roles;
  // While the nodes are isolated, everything but their VMs fails over.
  const Duration isolation = lengths.vms - lengths.roles;
  if (state_.groups_without_vm().empty() && state_.volumes().empty() && !has_work()) {
    now_ += isolation;
  } else if (isolation > 0) {
    for (const NodeId node : nodes) leases_.grant(node, now_, {.vms = isolation});
    mark_down(false);
    pass(isolation);
    leases_ = {};
  }
  mark_down(true);
}

void DryRun::stop(NodeId node) {
  pb::Command command;
  command.mutable_node_down()->set_node(node);
  command.mutable_node_down()->set_incarnation(state_.node(node)->incarnation());
  command.mutable_node_down()->set_fenced(true);
  command.mutable_node_down()->set_left(true);
  perform(std::move(command));
  for (const pb::Vm* group : state_.groups_on(node)) note(group->name());
}

void DryRun::fail_interfaces(const std::map<NetworkId, NodeSet>& interfaces) {
  std::vector<NodeId> up;
  for (const auto& [id, node] : state_.nodes()) {
    if (node->state() == pb::NODE_UP) up.push_back(id);
  }
  pb::Command command;
  NodeSet affected = 0;
  for (NetworkId id = 1; id <= state_.layout().networks; ++id) {
    pb::Network& seen = *command.mutable_networks_seen()->add_networks();
    seen = agreed_network(state_, id);
    if (!interfaces.contains(id)) continue;
    const NodeSet failed = seen.failed() | interfaces.at(id);
    // An interface that has no peer left looks failed, too.
    const BrokenLinks links(up, [failed](NodeId node) { return failed & ~bit_of(node); });
    seen.set_failed(failed | links.interfaces().failed());
    affected |= seen.failed();
  }
  perform(std::move(command));
  for (const NodeId node : up) {
    if ((affected & bit_of(node)) == 0) continue;
    for (const pb::Vm* group : state_.groups_on(node)) {
      if (group->disconnected_ns() == 0 && lacks_client_network(state_, *group))
        note(group->name());
    }
  }
}

void DryRun::settle(Time limit) {
  advance(limit, nullptr);
}

bool DryRun::run_until(const std::function<bool()>& is_done, Duration at_most) {
  const Time limit = now_ + std::min(at_most, kNever - 1 - now_);
  if (advance(limit, is_done)) return true;
  now_ = limit;
  return is_done();
}

void DryRun::pass(Duration time) {
  run_until([] { return false; }, time);
}

void DryRun::include_balancer(bool is_included) {
  scheduler_ = Scheduler(is_included);
  scheduler_.elected(state_);
}

void DryRun::balance() {
  const bool has_overload =
      std::any_of(state_.nodes().begin(), state_.nodes().end(), [this](const auto& one) {
        return is_overloaded(state_, *one.second, state_.memory_in_use(one.first));
      });
  if (!has_overload || !is_balancing(state_, next_balancing_at(state_.policy_time()))) return;
  pb::Cluster cluster = state_.cluster();
  cluster.set_is_balancing(true);
  state_.put(std::move(cluster));
  include_balancer(true);
  advance(kNever - 1, [this] { return !state_.cluster().is_balancing(); });
  include_balancer(false);
  settle();
}

bool DryRun::advance(Time limit, const std::function<bool()>& is_done) {
  change_seats();
  const std::size_t groups = state_.vms().size() + state_.groups_without_vm().size();
  const std::size_t most = kRoundsAtLeast + kRoundsAGroup * (groups + state_.resources().size());
  Time worked_at = now_;
  bool is_reviewed = false;
  for (std::size_t round = 0; round < most; ++round) {
    const Decided decided = decide();
    if (decided.has_changed) {
      is_reviewed = false;
      continue;
    }
    // A leader reviews the waiting groups with every heartbeat. Here it is enough when all is
    // quiet.
    if (!has_work() && !std::exchange(is_reviewed, true)) {
      scheduler_.review();
      continue;
    }
    const Time work_ends =
        std::min(decided.next_transition, work_.empty() ? kNever : work_.begin()->first);
    const bool is_quiet =
        work_ends == kNever && migrations_.empty() && decided.next_look > worked_at + kLooksAhead;
    if (is_done ? is_done() : is_quiet) return true;
    const Time next = std::min(work_ends, decided.next_look);
    if (const auto ended = migrations_.run_until(std::min(next, limit))) {
      now_ = std::max(now_, ended->at);
      end_migration(*ended);
    } else {
      if (next > limit) return false;
      now_ = std::max(now_, next);
      if (now_ < work_ends) continue;
      end_steps();
    }
    worked_at = now_;
    is_reviewed = false;
  }
  return false;
}

void DryRun::forget_past() {
  while (!state_.events().empty()) state_.erase_event(state_.events().begin()->first);
  for (const auto& [id, task] : SharedMap(state_.tasks())) {
    if (task->complete()) state_.erase_task(id);
  }
  state_.trim_replies(0);
  state_.take_changes();
  traces_.clear();
  long_pauses_.clear();
}

Applied DryRun::perform(pb::Command command) {
  command.set_cluster_time_ns(now_);
  command.set_wall_time_ns(wall_time_ns_);
  ++index_;
  Applied applied = failsim::apply(state_, command, index_);
  for (const std::string& name : applied.vms) note(name);
  for (const std::string& name : applied.replanned) {
    const pb::Vm* vm = state_.vm(name);
    if (vm != nullptr && vm->disconnected_ns() != 0) note(name);
  }
  std::erase_if(carried_, [this](TaskId job) {
    const bool has_ended = !state_.jobs_in_flight().contains(job);
    if (has_ended) migrations_.remove(job);
    return has_ended;
  });
  if (applied.nodes || applied.volumes) turns_.volumes_changed(state_);
  scheduler_.applied(state_, applied);
  return applied;
}

void DryRun::note(const std::string& name) {
  resources_.group_changed(state_, name);
  turns_.vm_changed(state_, name);
  const pb::Vm* group = state_.group(name);
  if (group == nullptr || group->is_core()) return;
  Trace& trace = traces_[name];
  trace.touched_at = now_;
  trace.runs_since = runs(state_, *group) ? std::min(trace.runs_since, now_) : kNever;
  if (owner_lives(state_, *group)) begin_work(*group);
}

void DryRun::begin_work(const pb::Vm& vm) {
  if (vm.has_operation() && !vm.operation().has_wait() && stepping_.insert(vm.name()).second) {
    work_.emplace(now_ + kStepTakes, end_of_step(vm));
  }
  const pb::Task* job = state_.job_of(vm);
  if (job == nullptr || !carried_.insert(job->id()).second) return;
  MigrationPlan plan = migration_plan(state_, vm, job->job().target(), job->job().parameters(), 0);
  plan.link.link = smaller_bandwidth(plan.link.link, link_bytes_per_second_);
  // A migration whose owner has changed already has nothing left to send.
  if (vm.owner() == plan.target) plan = {DirtyHabit(), 0, plan.link};
  migrations_.add(job->id(), plan, now_);
}

void DryRun::end_steps() {
  while (!work_.empty() && work_.begin()->first <= now_) {
    pb::Command step = std::move(work_.extract(work_.begin()).mapped());
    const std::string name = step.vm_step().vm();
    stepping_.erase(name);
    // A step that takes its time is ended by its turn.
    const pb::Vm* vm = state_.vm(name);
    if (vm != nullptr && vm->operation().has_wait()) continue;
    perform(std::move(step));
    note(name);  // it may have come to another step meanwhile
  }
}

void DryRun::end_migration(const MigrationTimeline::Ended& ended) {
  if (!state_.jobs_in_flight().contains(ended.job) || abort_if_failed(ended.job)) return;
  const pb::Task task = *state_.task(ended.job);
  const std::string& vm = task.job().vm();
  const MigrationForecast& forecast = ended.forecast;
  if (forecast.downtime > 0 &&
      (forecast.ends_with == PrecopyDecision::kSwitchForced || !forecast.succeeds())) {
    long_pauses_.push_back({vm, ended.at, forecast});
  }
  if (forecast.succeeds()) {
    for (pb::Command& command : commands_of_migration(task)) perform(std::move(command));
  } else {
    abort(task, "The migration of VM '" + vm + "' fails: " + forecast.failure + ".");
  }
  note(vm);
}

bool DryRun::abort_if_failed(TaskId migration) {
  if (!state_.jobs_in_flight().contains(migration)) return false;
  const pb::Task& task = *state_.task(migration);
  const std::string failure = migration_failure(state_, task.job());
  if (failure.empty()) return false;
  abort(task, failure);
  return true;
}

void DryRun::abort(const pb::Task& migration, const std::string& message) {
  pb::Command command =
      abort_without_owner(*state_.vm(migration.job().vm()), migration, state_.names());
  command.mutable_abort_migration()->set_message(message);
  perform(std::move(command));
}

void DryRun::change_seats() {
  const auto contact = [this](NodeId member) {
    const bool is_there = is_witness(member) ? !state_.cluster().is_witness_missing()
                                             : state_.node(member)->state() == pb::NODE_UP;
    return is_there ? raft::Contact::kCaughtUp : raft::Contact::kSilent;
  };
  while (const auto change = next_seat_change(state_, contact)) {
    pb::Command command;
    *command.mutable_change_seat() = *change;
    perform(std::move(command));
  }
}

DryRun::Decided DryRun::decide() {
  const auto self = std::find_if(state_.nodes().begin(), state_.nodes().end(), [](const auto& one) {
    return one.second->state() == pb::NODE_UP;
  });
  if (self == state_.nodes().end()) return {};
  const FailureDetector detector(self->first, {}, state_.detection_times(), now_);
  const LeaderView view{state_,  detector, leases_, self->first, self->second->incarnation(),
                        nullptr, true,     now_,    now_,        now_,
                        {}};
  const std::map<std::string, Index> on_their_way;  // everything is applied at once
  Decision decision(view, on_their_way);
  Decided decided;
  turns_.decide(decision);
  decided.next_transition = decision.next_look();
  scheduler_.decide(decision, MigrationConductor());
  resources_.decide(decision);
  decided.next_look = decision.next_look();
  for (Proposal& proposal : decision.take_proposals()) {
    const Applied applied = perform(std::move(proposal.command));
    if (applied.nodes || applied.volumes || !applied.vms.empty()) decided.has_changed = true;
  }
  return decided;
}

}  // namespace failsim::whatif
