#include "tools/whatif/outlook.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <thread>

#include "cluster/raft/voters.h"
#include "cluster/state/votes.h"
#include "tools/whatif/fates.h"
#include "tools/whatif/rehearsal.h"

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

std::vector<NodeId> nodes_up(const ClusterState& state) {
  std::vector<NodeId> up;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() == pb::NODE_UP) up.push_back(id);
  }
  return up;
}

// Without its only network each node is alone, and goes on if it is a quorum by itself.
std::vector<NodeId> cut_off_by_network(const ClusterState& state) {
  if (state.layout().networks > 1) return {};
  std::vector<NodeId> nodes = nodes_up(state);
  std::erase_if(nodes, [voters = voters_of(state)](NodeId node) {
    return raft::is_quorum(voters, [node](NodeId voter) { return voter == node; });
  });
  return nodes;
}

void count_votes(const ClusterState& state, Outcome& outcome) {
  const std::vector<NodeId>& lost = outcome.of.nodes;
  const bool is_witness_reached = outcome.of.kind != CaseKind::kNetwork || lost.empty();
  const auto is_present = [&](NodeId voter) {
    if (is_witness(voter)) return is_witness_reached;
    return state.node(voter)->state() == pb::NODE_UP &&
           std::find(lost.begin(), lost.end(), voter) == lost.end();
  };
  const std::set<NodeId> voters = voters_of(state);
  outcome.votes = voters.size();
  outcome.votes_left =
      static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), is_present));
  outcome.has_quorum = raft::is_quorum(voters, is_present);
}

// The node may hand over its vote while it is paused: so the votes are counted afterwards.
void rehearse_drain(Rehearsal& rehearsal, Outcome& outcome) {
  pb::Request request;
  request.mutable_pause_node()->set_node(outcome.of.nodes.front());
  request.mutable_pause_node()->set_drain(true);
  const std::optional<Error> refused = rehearsal.ask(request);
  assert(!refused || refused->code == Code::kDrainInProgress);
  rehearsal.settle();
  count_votes(rehearsal.state(), outcome);
}

void rehearse(const Rehearsal& before, const Names& names, Outcome& outcome) {
  const bool is_drain = outcome.of.kind == CaseKind::kDrain;
  count_votes(before.state(), outcome);
  if (!outcome.has_quorum && !is_drain) return;
  Rehearsal after = before;
  if (is_drain) {
    rehearse_drain(after, outcome);
  } else if (!outcome.of.nodes.empty()) {
    after.lose(outcome.of.nodes);
    after.settle();
  }
  outcome.fates = fates_of(before, after, is_drain ? outcome.of.nodes.front() : kNoNode, names);
  for (const Fate& fate : outcome.fates) {
    outcome.recovery = std::max(outcome.recovery, fate.after);
    if (fate.rule != kRuleOfMemory && fate.rule != kRuleOfPreemption) continue;
    outcome.lacking_bytes += before.state().group(fate.group)->config().memory_bytes();
  }
  for (const auto& [id, node] : after.state().nodes()) {
    if (node->state() != pb::NODE_UP || node->paused()) continue;
    outcome.spare_bytes += after.state().memory_free(*node);
  }
}

}  // namespace

std::string_view name(CaseKind kind) {
  constexpr std::string_view kNames[] = {"node", "pair", "site", "network", "drain"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind) {
  const std::vector<NodeId> up = nodes_up(state);
  std::vector<Case> cases;
  if (kind == CaseKind::kNetwork) {
    for (const std::string& network : names.networks) {
      cases.push_back({kind, {network}, cut_off_by_network(state)});
    }
  } else if (kind == CaseKind::kSite) {
    for (SiteId site = 1; state.layout().sites > 1 && site <= state.layout().sites; ++site) {
      cases.push_back({kind, {names.sites[site - 1]}, up});
      std::erase_if(cases.back().nodes,
                    [&](NodeId node) { return state.layout().site_of(node) != site; });
    }
  } else {
    // In the order of their names, which is not that of their numbers where there are sites.
    std::vector<NodeId> sorted = up;
    std::sort(sorted.begin(), sorted.end(), [&names](NodeId one, NodeId other) {
      return is_before(names.nodes.at(one), names.nodes.at(other));
    });
    for (auto one = sorted.begin(); one != sorted.end(); ++one) {
      if (kind != CaseKind::kPair) cases.push_back({kind, {names.nodes.at(*one)}, {*one}});
      for (auto other = one + 1; kind == CaseKind::kPair && other != sorted.end(); ++other) {
        cases.push_back({kind, {names.nodes.at(*one), names.nodes.at(*other)}, {*one, *other}});
      }
    }
  }
  return cases;
}

std::size_t Outcome::count(Fate::Kind kind) const {
  return static_cast<std::size_t>(std::count_if(
      fates.begin(), fates.end(), [kind](const Fate& fate) { return fate.kind == kind; }));
}

Outlook look_ahead(const ClusterState& state, const Names& names, const std::vector<Case>& cases,
                   std::uint64_t link_bytes_per_second) {
  Rehearsal before(without_what_has_no_meaning(state), link_bytes_per_second);
  before.settle();
  before.forget_past();
  const std::vector<const pb::Vm*> groups = before.state().groups();
  Outcome blank;
  blank.ran = static_cast<std::size_t>(std::count_if(
      groups.begin(), groups.end(), [&](const pb::Vm* one) { return runs(before.state(), *one); }));
  Outlook outlook{before.state(), names, std::vector(cases.size(), blank)};
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < cases.size(); i = next++) {
      outlook.outcomes[i].of = cases[i];
      rehearse(before, names, outlook.outcomes[i]);
    }
  };
  constexpr unsigned kMostThreads = 16;  // each has a copy of the cluster
  std::vector<std::future<void>> workers(
      std::clamp(std::thread::hardware_concurrency(), 1U, kMostThreads));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
  return outlook;
}

}  // namespace failsim::whatif
