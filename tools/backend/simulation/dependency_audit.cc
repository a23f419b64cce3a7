#include "tools/backend/simulation/dependency_audit.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

// These two keep the audit from slowing down a large or an idle simulation.
constexpr Duration kAuditPausePerVm = 20 * kMillisecond;
constexpr Duration kIdleAuditInterval = 30 * kSecond;

}  // namespace

invariants::HardwareLosses DependencyAudit::find_losses(const Member& leader,
                                                        const Progress& before) const {
  const ClusterState& state = leader.state();
  const Time since =
      std::min(before.at, world_.now() - (2 * state.heartbeat_intervals().longest()));
  const auto is_lost = [&](NodeId id) { return id != leader.self() && arrived_at_[id] < since; };
  invariants::HardwareLosses losses;
  std::vector<NodeId> remaining;
  bool is_membership_settled = true;
  for (const auto& [id, node] : state.nodes()) {
    if (is_lost(id)) {
      losses.members.insert(id);
    } else {
      remaining.push_back(id);
    }
    if (is_lost(id) == (node->state() == pb::NODE_UP)) is_membership_settled = false;
  }
  const NodeId witness = state.cluster().witness();
  if (witness != kNoNode && is_lost(witness)) losses.members.insert(witness);

  // Heartbeats reveal a lost interface only if they pass steadily on another network.
  const Network& network = world_.network();
  if (!is_membership_settled || remaining.size() < 2 || !network.has_cuts() ||
      network.disturbs_heartbeats() || network.changes() != before.link_changes) {
    return losses;
  }
  for (const NodeId node : remaining) {
    for (NetworkId id = 1; id <= state.layout().networks; ++id) {
      const auto is_cut_off = [&](NodeId other) {
        return other == node ||
               (network.cuts_heartbeats(node, other, id) && !network.cuts_heartbeats(node, other) &&
                !network.cuts_heartbeats(other, node) &&
                !network.cuts_heartbeats(other, leader.self()));
      };
      if (std::ranges::all_of(remaining, is_cut_off)) losses.interfaces.emplace(node, id);
    }
  }
  return losses;
}

void DependencyAudit::sample() {
  const NodeId leading = world_.leader(World::Leads::kReady);
  if (leading == kNoNode || !world_.has_quorum(leading)) return checker_.restart();
  const Member& leader = world_.member(leading);
  const ClusterState& state = leader.state();
  const Time now = world_.now();
  if (state.ring()) return;
  if (now - previous_.at < static_cast<Duration>(state.vms().size()) * kAuditPausePerVm) return;
  const raft::Raft& log = leader.log();
  const Progress before = std::exchange(
      previous_,
      {now, log.term(), log.last_index(), log.commit_index(), world_.network().changes()});
  if (log.term() != before.term || log.commit_index() < before.appended) checker_.restart();

  const invariants::HardwareLosses former = std::exchange(losses_, find_losses(leader, before));
  const bool is_idle =
      log.commit_index() == before.committed && losses_ == former && !checker_.has_suspicions();
  if (is_idle && now - checked_at_ < kIdleAuditInterval) return;
  checked_at_ = now;
  // A host that is cut off or behind cannot know of a loss. Its lease limits it instead (S2).
  const auto executes = [&](const pb::Vm& vm) {
    const Process* host = world_.process(vm.owner());
    return host != nullptr && owner_lives(state, vm) &&
           host->member().log().commit_index() >= before.committed &&
           host->host().is_executing(guest_name_of(vm));
  };
  const std::vector<std::string> overdue = checker_.sample(state, losses_, executes, now);
  for (const std::string& sentence : overdue) world_.checker().expect("S38", false, sentence);
  if (overdue.empty()) world_.checker().expect("S38", true);
}

}  // namespace failsim::sim
