#include "cluster/leader/network_watch.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <utility>
#include <vector>

#include "cluster/event/reasons.h"
#include "cluster/raft/voters.h"
#include "cluster/state/networks.h"
#include "cluster/state/node_trouble.h"

namespace failsim {
namespace {

// Who gives way first stands first.
std::vector<NodeId> nodes_up(const ClusterState& state) {
  std::vector<NodeId> up;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() == pb::NODE_UP) up.push_back(id);
  }
  std::sort(up.begin(), up.end(),
            [&state](NodeId one, NodeId other) { return gives_way_to(state, one, other); });
  return up;
}

// Nobody if the leader is there itself, or some nodes do not hear each other.
NodeSet in_preferred_site(const LeaderView& view, const BrokenLinks& rifts) {
  const SiteId site = view.state.preferred_site();
  if (view.state.layout().site_of(view.self) == site) return 0;
  NodeSet found = 0;
  for (const auto& [id, node] : view.state.nodes()) {
    if (rifts.apart_from(id) != 0) return 0;
    assert(id != kNoNode && id <= kLastNode);
    if (view.state.layout().site_of(id) == site && !node->paused()) found |= bit_of(id);
  }
  return found & rifts.all();
}

}  // namespace

std::optional<Duration> pruning_timeout(const ClusterState& state) {
  const std::uint32_t seconds = state.cluster_dword("ClusSvcRegroupPruningTimeout");
  return seconds == 0 ? std::nullopt : std::optional(seconds * kSecond);
}

void NetworkWatch::decide(Decision& decision) {
  const LeaderView& view = decision.view();
  if (view.state.layout().networks > 1) note_networks(decision);
  better_leaders_ = 0;
  const std::optional<Duration> timeout = pruning_timeout(view.state);
  if (!timeout && view.state.preferred_site() == kNoSite) return;
  const BrokenLinks rifts(nodes_up(view.state), [&view](NodeId node) {
    return view.detector.unheard_by(node, view.now);
  });
  better_leaders_ = in_preferred_site(view, rifts);
  if (timeout) prune(decision, rifts, *timeout);
}

void NetworkWatch::note_networks(Decision& decision) {
  const LeaderView& view = decision.view();
  const std::vector<NodeId> up = nodes_up(view.state);
  pb::Command command;
  bool is_news = false;
  for (NetworkId id = 1; id <= view.state.layout().networks; ++id) {
    const auto lost = [&](NodeId node) { return view.detector.lost_routes(node, id, view.now); };
    const pb::Network seen = BrokenLinks(up, lost).interfaces();
    const pb::Network& agreed = agreed_network(view.state, id);
    if (seen.failed() != agreed.failed() || seen.unreachable() != agreed.unreachable())
      is_news = true;
    *command.mutable_networks_seen()->add_networks() = seen;
  }
  const Duration all_have_spoken = 2 * view.state.heartbeat_intervals().longest();
  if (networks_.has_lasted(command.SerializeAsString(), view.now, all_have_spoken) && is_news) {
    decision.propose("networks", std::move(command));
  }
}

void NetworkWatch::prune(Decision& decision, const BrokenLinks& rifts, Duration timeout) {
  const LeaderView& view = decision.view();
  const std::set<NodeId> voters = voters_of(view.state);
  const NodeSet stays = rifts.largest_connected([&](NodeSet set) {
    return raft::is_quorum(voters, [&](NodeId voter) {
      return is_witness(voter) ? view.contact(voter) != raft::Contact::kSilent
                               : (set & bit_of(voter)) != 0;
    });
  });
  const NodeSet outside = stays == 0 ? 0 : rifts.all() & ~stays;
  if (!outside_.has_lasted({outside, view.detector.long_gaps()}, view.now, timeout) || outside == 0)
    return;
  if ((stays & bit_of(view.self)) == 0) {
    better_leaders_ = stays;
    return;
  }
  for (const auto& [id, node] : view.state.nodes()) {
    const NodeSet apart = rifts.apart_from(id) & stays;
    if (apart == 0) continue;
    pb::Command command;
    pb::Command::NodeDown& down = *command.mutable_node_down();
    down.set_node(id);
    down.set_incarnation(node->incarnation());
    *command.mutable_reason() = why_at(
        Why::CUT_OFF, view.state.names().node(static_cast<NodeId>(std::countr_zero(apart)) + 1));
    decision.propose("node/" + node->name(), std::move(command));
  }
}

}  // namespace failsim
