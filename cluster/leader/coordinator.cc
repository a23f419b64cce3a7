#include "cluster/leader/coordinator.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/state/outages.h"

namespace failsim {
namespace {

// An operation, a migration or the check of an image is under way.
bool is_unsettled(const ClusterState& state, const pb::Vm& vm) {
  const pb::Task* image = state.task(vm.image_job());
  const bool digest_open =
      vm.origin() == pb::ORIGIN_IMAGE && image != nullptr &&
      image->job().statistics().digest() == pb::MigrationStatistics::DIGEST_UNKNOWN;
  return vm.has_operation() || vm.job() != 0 || vm.has_lease_change() || digest_open;
}

}  // namespace

// ---- What is heard ------------------------------------------------------------------------------

void Coordinator::evidence(const pb::PeerMessage::Evidence& evidence) {
  nodes_.evidence(evidence);
  nodes_due_ = true;
  next_look_ = 0;
}

void Coordinator::elected(const ClusterState& state, Index applied) {
  nodes_.elected(applied);
  networks_ = {};
  guests_.elected(applied);
  migrations_.elected();
  storage_.elected();
  hosts_.elected();
  silences_.elected();
  cold_start_.elected(state);
  scheduler_.elected(state);
  resources_.elected();
  turns_.elected(state);
  on_their_way_.clear();
  keys_by_entry_.clear();
  due_.clear();
  unsettled_.clear();
  pauses_.clear();
  for (const pb::Vm* group : state.groups()) look_at(state, group->name());
  for (const auto& [name, group] : state.core_groups()) look_at(state, name);
  nodes_due_ = true;
  next_look_ = 0;
  vm_bound_.elected();
  role_bound_.elected();
}

// Keeps the sets in step with one VM's row.
void Coordinator::look_at(const ClusterState& state, const std::string& name) {
  const pb::Vm* vm = state.vm(name);
  due_.insert(name);
  unsettled_.erase(name);
  if (vm == nullptr) storage_.forget(name);
  if (vm != nullptr && is_unsettled(state, *vm)) unsettled_.insert(name);
  resources_.group_changed(state, name);
  turns_.vm_changed(state, name);
}

void Coordinator::report(NodeId from, Incarnation incarnation,
                         const pb::PeerMessage::Report& report) {
  is_idle_ = false;
  for (const auto& guest : report.guests()) {
    const bool counts = guests_.report(from, incarnation, guest, report.applied_index());
    if (counts) due_.insert(guest.vm());
  }
  for (const auto& transfer : report.transfers()) {
    migrations_.report(from, transfer, report.applied_index());
    due_.insert(transfer.vm());
  }
  if (!report.pauses().empty()) *pauses_[from].mutable_guests() = report.pauses();
  if (report.has_storage_silent_ns())
    silences_.report(from, incarnation, report.storage_silent_ns());
}

void Coordinator::storage_probed(NodeId from, const pb::PeerMessage::StorageProbeReply& reply) {
  is_idle_ = false;
  for (std::string& vm : storage_.take(from, reply)) due_.insert(std::move(vm));
  hosts_.take(from, reply);
}

bool Coordinator::hold(const ClusterState& state, const pb::Request& request, Time now) {
  if (!hosts_.hold(state, request, now)) return false;
  is_idle_ = false;
  return true;
}

void Coordinator::applied(const ClusterState& state, const Applied& applied, Index index) {
  is_idle_ = false;
  while (!keys_by_entry_.empty() && keys_by_entry_.begin()->first <= index) {
    const auto key = on_their_way_.find(keys_by_entry_.begin()->second);
    if (key != on_their_way_.end() && key->second <= index) on_their_way_.erase(key);
    keys_by_entry_.erase(keys_by_entry_.begin());
  }
  scheduler_.applied(state, applied);
  for (const std::string& vm : applied.vms) {
    guests_.vm_changed(vm, index, state.vm(vm) != nullptr);
    look_at(state, vm);
  }
  if (applied.nodes || applied.volumes) turns_.volumes_changed(state);
  if (!applied.nodes) return;
  nodes_.nodes_changed(index);
  nodes_due_ = true;
  due_.insert(unsettled_.begin(), unsettled_.end());
  next_look_ = 0;
}

void Coordinator::proposed(const Proposal& proposal, Index index) {
  for (const std::string& key : proposal.keys) {
    on_their_way_[key] = index;
    keys_by_entry_.emplace(index, key);
  }
}

// ---- What is proposed ---------------------------------------------------------------------------

std::vector<Proposal> Coordinator::decide(const LeaderView& view) {
  const bool is_tick = view.now >= next_look_;
  if (is_tick) make_all_due(view);
  Decision decision(view, on_their_way_);
  nodes_.note_lease(view);
  if (cold_start_.update(decision)) scheduler_.review_all();
  if (std::exchange(nodes_due_, false)) nodes_.decide(decision);
  if (is_tick) networks_.decide(decision);
  for (const std::string& name : std::exchange(due_, {})) {
    const pb::Vm* vm = view.state.vm(name);
    if (vm == nullptr) continue;
    migrations_.decide(decision, *vm);
    if (auto failure = guests_.decide(decision, *vm))
      scheduler_.guest_failed(name, *std::move(failure));
    storage_.decide(decision, *vm);
    // Its failover may be waiting for a report of the migration's target.
    if (vm->job() != 0 && !owner_lives(view.state, *vm)) scheduler_.reconsider(view.state, name);
  }
  scheduler_.decide(decision, migrations_, cold_start_.formation());
  resources_.decide(decision);
  turns_.decide(decision);
  decide_pauses(decision);
  hosts_.decide(decision, storage_.requests());
  silences_.decide(decision, is_tick);
  vm_bound_.decide(decision);
  role_bound_.decide(decision);
  // The heartbeat interval may have become shorter since the last tick.
  next_look_ =
      std::min({next_look_, decision.next_look(), view.now + view.state.heartbeat_interval()});
  // A cold start depends on heartbeats, and lowering the lease bound has no deadline of its own.
  is_idle_ = decision.proposed() == 0 && cold_start_.formation() == nullptr &&
             !vm_bound_.is_waiting() && !role_bound_.is_waiting();
  return decision.take_proposals();
}

bool Coordinator::plans_like_successor(const LeaderView& view) const {
  const auto proposals_of = [&](Scheduler scheduler, ColdStart cold_start) {
    Decision decision(view, on_their_way_);
    if (cold_start.update(decision)) scheduler.review_all();
    scheduler.review();
    scheduler.decide(decision, migrations_, cold_start.formation());
    std::vector<std::string> commands;
    for (const Proposal& one : decision.take_proposals()) {
      commands.push_back(one.command.SerializeAsString());
    }
    return commands;
  };
  ColdStart seen_by_successor;
  seen_by_successor.elected(view.state);
  return proposals_of(scheduler_, cold_start_) ==
         proposals_of(scheduler_.successor(view.state), seen_by_successor);
}

void Coordinator::make_all_due(const LeaderView& view) {
  next_look_ = view.now + view.state.heartbeat_interval();
  nodes_due_ = true;
  due_.insert(unsettled_.begin(), unsettled_.end());
  scheduler_.review();
  migrations_.forget_ended(view.state);
}

void Coordinator::decide_pauses(Decision& decision) {
  std::erase_if(pauses_, [&decision](const auto& reported) {
    const std::string key = "pauses/" + node_name(reported.first);
    if (decision.is_on_its_way(key)) return false;
    pb::Command command;
    for (const pb::GuestPauses& guest : reported.second.guests()) {
      if (with_pauses(decision.state(), guest))
        *command.mutable_record_pauses()->add_guests() = guest;
    }
    if (command.has_record_pauses()) decision.propose(key, std::move(command));
    return true;
  });
}

}  // namespace failsim
