#include "tools/analysis/whatif/prediction.h"

#include <algorithm>
#include <atomic>
#include <cassert>
#include <future>
#include <map>
#include <thread>
#include <utility>

#include "cluster/raft/voters.h"
#include "cluster/state/links.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/volumes.h"
#include "cluster/state/votes.h"
#include "cluster/state/witness.h"
#include "tools/analysis/whatif/alteration.h"
#include "tools/analysis/whatif/impairments.h"
#include "tools/analysis/whatif/outcomes.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {
namespace {

ClusterState state_for_analysis(const ClusterState& state) {
  // Every VM has two properties without a meaning, and every case would copy them all.
  std::vector<RowChange> rows = state.rows();
  std::erase_if(rows, [](const RowChange& row) {
    if (!row.key.starts_with("property/vm/")) return false;
    const PropertySpec* spec = find(ObjectKind::kVm, row.key.substr(row.key.rfind('/') + 1));
    return spec != nullptr && !spec->no_meaning.empty();
  });
  ClusterState copy = ClusterState::from_rows(rows);
  // A VM that has grown boots with less memory, but needs the rest again to do its work.
  for (const auto& [name, row] : state.vms()) {
    if (row->grown_bytes() == 0) continue;
    pb::Vm vm = *row;
    vm.mutable_config()->set_memory_bytes(assigned_memory(vm));
    vm.clear_grown_bytes();
    copy.put(std::move(vm));
  }
  return copy;
}

Time last_moment_before_repairs_end(const ClusterState& state) {
  Time last = kNever;
  for (const auto& [name, volume] : state.volumes()) {
    for (const Repair& repair : repairs_of(state, *volume)) {
      last = std::min<Time>(last, repair.until - state.cluster().passed_ns() - 1);
    }
  }
  return last;
}

void count_votes(const ClusterState& state, Outcome& outcome) {
  const std::vector<NodeId>& lost = outcome.of.nodes;
  const auto is_present = [&](NodeId voter) {
    if (is_witness(voter)) {
      return !outcome.of.lacks_witness && !state.cluster().is_witness_missing() &&
             !is_witness_stopped(state);
    }
    return state.node(voter)->state() == pb::NODE_UP &&
           std::find(lost.begin(), lost.end(), voter) == lost.end();
  };
  const std::set<NodeId> voters = voters_of(state);
  outcome.votes = voters.size();
  outcome.votes_left =
      static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), is_present));
  outcome.has_quorum = raft::is_quorum(voters, is_present);
}

// The worst moment to lose another node is when it has received the VMs of the drained node. The
// worst moment to lose the drained node itself is when the drain begins.
std::optional<Error> dry_run_drain(DryRun& dry_run, const Case& one) {
  std::optional<Error> refused = dry_run.ask(drain_request(one.drained));
  if (refused && refused->code != Code::kDrainInProgress) return refused;
  if (one.kind == CaseKind::kDrain || std::ranges::count(one.nodes, one.drained) == 0) {
    dry_run.settle();
  }
  return std::nullopt;
}

// A file does not say why a node is paused. One without groups has most likely been drained, which
// took its disks out of service. If the drain is refused, Windows would have refused it, too.
void drain_empty_paused_nodes(DryRun& dry_run) {
  for (const auto& [id, node] : SharedMap(dry_run.state().nodes())) {
    if (!node->paused() || node->state() != pb::NODE_UP || node->has_drain() ||
        dry_run.state().count_groups_on(id) != 0) {
      continue;
    }
    if (dry_run.ask(drain_request(id))) return;
  }
}

// A volume may need the disks or the storage connection of a node that owns nothing any more.
void stop_drained_node(DryRun& dry_run, NodeId node) {
  const ClusterState& state = dry_run.state();
  const auto is_stuck = [&state](const pb::Vm* group) { return runs(state, *group); };
  if (state.volumes().empty() || std::ranges::any_of(state.groups_on(node), is_stuck)) return;
  dry_run.stop(node);
  dry_run.settle();
}

// Returns true if each switch is on the same networks on all nodes that have it.
bool are_nodes_wired_alike(const ClusterState& state) {
  std::map<std::string, std::vector<NetworkId>> uplinks;
  for (const auto& [id, node] : state.nodes()) {
    const Value switches = state.property(ObjectKind::kNode, node->name(), "VirtualSwitches");
    for (const std::string& name : switches.texts()) {
      const std::vector<NetworkId> networks = networks_of_switch(state, node->name() + "/" + name);
      if (uplinks.try_emplace(name, networks).first->second != networks) return false;
    }
  }
  return true;
}

// The cluster knows no network of a VM without a switch. VM load balancing may therefore move such
// a VM to a node that has lost its client network, and that is a result of the loss.
void balance_if_harmful(DryRun& dry_run) {
  DryRun later = dry_run;
  later.balance();
  const bool is_harmful = std::ranges::any_of(later.traces(), [&](const auto& one) {
    return one.second.runs_since == kNever &&
           runs(dry_run.state(), *dry_run.state().group(one.first));
  });
  if (is_harmful) dry_run = std::move(later);
}

void dry_run_loss(DryRun& dry_run, const Case& one) {
  for (const std::string& volume : one.volumes) {
    if (volume_named(dry_run.state(), volume).is_offline()) continue;
    pb::Request request;
    request.mutable_offline_volume()->set_volume(volume);
    const std::optional<Error> refused = dry_run.ask(request);
    assert(!refused);
  }
  for (const auto& [node, lost] : one.switches) {
    const std::optional<Error> refused = dry_run.ask(switch_removal(dry_run.state(), node, lost));
    assert(!refused);
  }
  // No node is better off than another, so the planner need not try each one for each VM.
  const ClusterState& state = dry_run.state();
  if (one.kind == CaseKind::kNetwork && one.nodes.empty() && !has_failed_interface(state) &&
      state.jobs_in_flight().empty() && are_nodes_wired_alike(state)) {
    return dry_run.fail_interfaces(one.interfaces);
  }
  if (one.nodes.empty() && one.interfaces.empty() && one.switches.empty()) return;
  if (!one.interfaces.empty()) {
    if (one.nodes.empty()) dry_run.pass(dry_run.state().detection_time());
    dry_run.fail_interfaces(one.interfaces);
  }
  if (!one.nodes.empty()) dry_run.lose(one.nodes);
  // With fewer nodes Up, an interface may have lost its last peer.
  if (!one.nodes.empty() && !one.interfaces.empty()) dry_run.fail_interfaces(one.interfaces);
  dry_run.settle();
  if (has_failed_interface(state)) balance_if_harmful(dry_run);
}

// VM load balancing may free the memory that a VM waits for, and a failed resource is retried.
void note_late_returns(DryRun& dry_run, Outcome& outcome) {
  if (!outcome.has_quorum || outcome.down() == 0) return;
  dry_run.include_balancer(true);
  dry_run.pass(kHour);
  for (GroupOutcome& affected : outcome.groups) {
    affected.returns_later = affected.kind == GroupOutcome::Kind::kDown &&
                             runs(dry_run.state(), *dry_run.state().group(affected.group));
  }
}

void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& visit) {
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < count; i = next++) visit(i);
  };
  constexpr unsigned kMostThreads = 16;  // Each thread has a copy of the cluster.
  std::vector<std::future<void>> workers(
      std::clamp(std::thread::hardware_concurrency(), 1U, kMostThreads));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
}

}  // namespace

std::size_t Outcome::count(GroupOutcome::Kind kind) const {
  return static_cast<std::size_t>(
      std::count_if(groups.begin(), groups.end(),
                    [kind](const GroupOutcome& affected) { return affected.kind == kind; }));
}

std::size_t Outcome::harm() const {
  if (!has_quorum) return SIZE_MAX;
  return count(GroupOutcome::Kind::kDown) + count(GroupOutcome::Kind::kStuck) +
         (refusal.empty() ? 0 : 1);
}

const Outcome* Prediction::outcome_like(const Case& one) const {
  const auto found = std::ranges::find_if(
      outcomes, [&one](const Outcome& outcome) { return outcome.of.is_like(one); });
  return found == outcomes.end() ? nullptr : &*found;
}

bool Prediction::is_final_for(const Case& one) const {
  return outcome_like(one) != nullptr &&
         (!has_unchecked_cases || std::ranges::count(kSingleLosses, one.kind) != 0);
}

Forecast::Forecast(const ClusterState& state, Names names, std::uint64_t link_bytes_per_second)
    : cluster_(state_for_analysis(state), link_bytes_per_second), names_(std::move(names)) {
  if (has_pool(state)) drain_empty_paused_nodes(cluster_);
  cluster_.settle(last_moment_before_repairs_end(state));
  cluster_.forget_past();
}

Forecast::Forecast(DryRun moment, Names names)
    : cluster_(std::move(moment)), names_(std::move(names)) {
  cluster_.forget_past();
}

std::optional<Forecast> Forecast::balanced() const {
  DryRun later = cluster_;
  later.balance();
  if (later.traces().empty()) return std::nullopt;
  return Forecast(std::move(later), names_);
}

std::optional<Error> Forecast::change(const std::string& typed) {
  std::optional<Error> refused = alter(cluster_, names_, typed);
  cluster_.forget_past();
  return refused;
}

Outcome Forecast::outcome_of(const Case& one, ClusterState* after) const {
  DryRun dry_run = cluster_;
  Outcome outcome = play(one, dry_run);
  if (after != nullptr) *after = dry_run.state();
  return outcome;
}

std::vector<Outcome> Forecast::outcomes_now(const std::vector<Case>& cases) const {
  std::vector<Outcome> outcomes(cases.size());
  for_each_in_parallel(cases.size(), [&](std::size_t i) { outcomes[i] = outcome_of(cases[i]); });
  return outcomes;
}

Outcome Forecast::play(const Case& one, DryRun& dry_run) const {
  Outcome outcome;
  outcome.of = one;
  // A node may hand over its vote while it is paused, so the votes are counted after the drain.
  if (const auto refused = one.drained == kNoNode ? std::nullopt : dry_run_drain(dry_run, one)) {
    outcome.refusal = with_own_names(refused->message, names_);
  }
  count_votes(dry_run.state(), outcome);
  const Time lost_at = dry_run.now();
  if (one.kind != CaseKind::kDrain) {
    if (!outcome.has_quorum) return outcome;
    dry_run_loss(dry_run, one);
  } else if (outcome.has_quorum && outcome.refusal.empty()) {
    stop_drained_node(dry_run, one.drained);
  }
  outcome.groups = outcomes_of(cluster_, dry_run, one, lost_at, names_);
  for (const GroupOutcome& affected : outcome.groups) {
    outcome.recovery = std::max(outcome.recovery, affected.after);
    if (affected.rule != kRuleOfMemory && affected.rule != kRuleOfPreemption) continue;
    outcome.lacking_bytes += state().group(affected.group)->config().memory_bytes();
  }
  for (const auto& [id, node] : dry_run.state().nodes()) {
    if (node->state() != pb::NODE_UP || node->paused()) continue;
    outcome.spare_bytes += dry_run.state().memory_free(*node);
  }
  return outcome;
}

bool Forecast::survives(const std::vector<Case>& cases) const {
  const auto survives_all = [&cases](const Forecast& cluster) {
    return std::ranges::all_of(
        cases, [&cluster](const Case& one) { return cluster.outcome_of(one).is_survived(); });
  };
  if (!survives_all(*this)) return false;
  const std::optional<Forecast> later = balanced();
  return !later || survives_all(*later);
}

Prediction Forecast::prediction(const std::vector<Case>& cases, Depth depth) const {
  Impairments impairments = impairments_of(cluster_, names_);
  Prediction prediction{state(), names_, std::vector<Outcome>(cases.size()),
                        std::move(impairments.sentences)};
  for_each_in_parallel(cases.size(), [&](std::size_t i) {
    DryRun dry_run = cluster_;
    Outcome& outcome = prediction.outcomes[i] = play(cases[i], dry_run);
    outcome.ran = impairments.running_groups;
    outcome.already_down = impairments.down_groups;
    if (cases.size() == 1) note_late_returns(dry_run, outcome);
  });
  std::vector<Outcome*> survived;
  for (Outcome& outcome : prediction.outcomes) {
    if (outcome.is_survived()) survived.push_back(&outcome);
  }
  const std::optional<Forecast> later = survived.empty() ? std::nullopt : balanced();
  if (!later) return prediction;
  prediction.has_unchecked_cases =
      depth == Depth::kOverview && std::erase_if(survived, [](const Outcome* one) {
                                     return std::ranges::count(kSingleLosses, one->of.kind) == 0;
                                   }) != 0;
  for_each_in_parallel(survived.size(), [&](std::size_t i) {
    Outcome outcome = later->outcome_of(survived[i]->of);
    if (!outcome.is_survived())
      survived[i]->after_balancing = std::make_shared<Outcome>(std::move(outcome));
  });
  return prediction;
}

}  // namespace failsim::whatif
