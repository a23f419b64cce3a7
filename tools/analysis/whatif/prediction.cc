#include "tools/analysis/whatif/prediction.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>
#include <utility>

#include "cluster/raft/voters.h"
#include "cluster/state/votes.h"
#include "tools/analysis/whatif/alteration.h"
#include "tools/analysis/whatif/outcomes.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {
namespace {

// Every VM has two such properties, and every case copies them all.
ClusterState without_what_has_no_meaning(const ClusterState& state) {
  std::vector<RowChange> rows = state.rows();
  std::erase_if(rows, [](const RowChange& row) {
    if (!row.key.starts_with("property/vm/")) return false;
    const PropertySpec* spec = find(ObjectKind::kVm, row.key.substr(row.key.rfind('/') + 1));
    return spec != nullptr && !spec->no_meaning.empty();
  });
  return ClusterState::from_rows(rows);
}

void count_votes(const ClusterState& state, Outcome& outcome) {
  const std::vector<NodeId>& lost = outcome.of.nodes;
  const auto is_present = [&](NodeId voter) {
    if (is_witness(voter)) return !outcome.of.lacks_witness;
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
void dry_run_drain(DryRun& dry_run, const Case& one) {
  pb::Request request;
  request.mutable_pause_node()->set_node(one.drained);
  request.mutable_pause_node()->set_drain(true);
  const std::optional<Error> refused = dry_run.ask(request);
  assert(!refused || refused->code == Code::kDrainInProgress);
  if (one.kind == CaseKind::kDrain || std::ranges::count(one.nodes, one.drained) == 0) {
    dry_run.settle();
  }
}

void dry_run_loss(DryRun& dry_run, const Case& one) {
  for (const std::string& volume : one.volumes) {
    pb::Request request;
    request.mutable_offline_volume()->set_volume(volume);
    const std::optional<Error> refused = dry_run.ask(request);
    assert(!refused);
  }
  if (one.nodes.empty()) return;
  dry_run.lose(one.nodes);
  dry_run.settle();
}

}  // namespace

std::size_t Outcome::count(GroupOutcome::Kind kind) const {
  return static_cast<std::size_t>(
      std::count_if(groups.begin(), groups.end(),
                    [kind](const GroupOutcome& affected) { return affected.kind == kind; }));
}

const Outcome* Prediction::outcome_like(const Case& one) const {
  const auto found = std::ranges::find_if(
      outcomes, [&one](const Outcome& outcome) { return outcome.of.is_like(one); });
  return found == outcomes.end() ? nullptr : &*found;
}

Forecast::Forecast(const ClusterState& state, Names names, std::uint64_t link_bytes_per_second)
    : cluster_(without_what_has_no_meaning(state), link_bytes_per_second),
      names_(std::move(names)) {
  cluster_.settle();
  cluster_.forget_past();
}

std::optional<Error> Forecast::change(const std::string& typed) {
  std::optional<Error> refused = alter(cluster_, names_, typed);
  cluster_.forget_past();
  return refused;
}

Outcome Forecast::outcome_of(const Case& one, ClusterState* after) const {
  Outcome outcome;
  outcome.of = one;
  DryRun dry_run = cluster_;
  // A node may hand over its vote while it is paused, so the votes are counted after the drain.
  if (one.drained != kNoNode) dry_run_drain(dry_run, one);
  count_votes(dry_run.state(), outcome);
  const Time lost_at = dry_run.now();
  if (one.kind != CaseKind::kDrain) {
    if (!outcome.has_quorum) return outcome;
    dry_run_loss(dry_run, one);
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
  if (after != nullptr) *after = dry_run.state();
  return outcome;
}

Prediction Forecast::prediction(const std::vector<Case>& cases) const {
  const auto ran = static_cast<std::size_t>(std::ranges::count_if(
      state().groups(), [this](const pb::Vm* one) { return runs(state(), *one); }));
  Prediction prediction{state(), names_, std::vector<Outcome>(cases.size())};
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < cases.size(); i = next++) {
      prediction.outcomes[i] = outcome_of(cases[i]);
      prediction.outcomes[i].ran = ran;
    }
  };
  constexpr unsigned kMostThreads = 16;  // each has a copy of the cluster
  std::vector<std::future<void>> workers(
      std::clamp(std::thread::hardware_concurrency(), 1U, kMostThreads));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
  return prediction;
}

}  // namespace failsim::whatif
