#include "cluster/state/votes.h"

#include <algorithm>
#include <string>
#include <tuple>

#include "cluster/event/reasons.h"
#include "cluster/raft/voters.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/witness.h"

namespace failsim {
namespace {

using raft::Contact;

pb::Command::ChangeSeat seat_change(NodeId member, pb::Seat to, const Why& reason = {}) {
  pb::Command::ChangeSeat change;
  change.set_member(member);
  change.set_to(to);
  *change.mutable_why() = reason;
  return change;
}

bool can_witness(const ClusterState& state, const ContactWith& contact) {
  const pb::Cluster& cluster = state.cluster();
  if (cluster.witness() == kNoNode || cluster.witness() != cluster.seated_witness()) return false;
  if (is_witness_stopped(state)) return false;
  return contact(cluster.witness()) >=
         (cluster.witness_votes() ? Contact::kLate : Contact::kCaughtUp);
}

NodeId loser_of_tie(const ClusterState& state, const std::set<NodeId>& nodes) {
  return *std::min_element(nodes.begin(), nodes.end(), [&](NodeId one, NodeId other) {
    return gives_way_to(state, one, other);
  });
}

std::set<NodeId> wanted_voters(const ClusterState& state, const ContactWith& contact) {
  const bool is_dynamic = has_dynamic_quorum(state);
  std::set<NodeId> wanted;
  NodeId down_voter = kNoNode;
  for (const auto& [id, node] : state.nodes()) {
    if (!may_vote(state, *node)) continue;
    if (node->seat() != pb::SEAT_VOTES) {
      if (node->state() == pb::NODE_UP && contact(id) == Contact::kCaughtUp) wanted.insert(id);
    } else if (is_dynamic && node->state() == pb::NODE_DOWN) {
      down_voter = id;
    } else {
      wanted.insert(id);
    }
  }
  if (wanted.empty()) return voters_of(state);
  if (can_witness(state, contact)) {
    if (wanted.size() == 1 && down_voter != kNoNode) wanted.insert(down_voter);
    if (wanted.size() % 2 == 0) wanted.insert(state.cluster().witness());
  } else if (is_dynamic && wanted.size() % 2 == 0) {
    wanted.erase(loser_of_tie(state, wanted));
  }
  return wanted;
}

// Returns the wanted member that gets its vote next, or kNoNode. The way from one voter to three
// leads through two, which are both needed. A node that has just returned is the likeliest to fail
// again, so the node that has been Up longest comes first. The witness comes last.
NodeId next_to_vote(const ClusterState& state, const std::set<NodeId>& voters,
                    std::set<NodeId> wanted) {
  for (const NodeId voter : voters) wanted.erase(voter);
  if (wanted.empty()) return kNoNode;
  return std::ranges::min(wanted, {}, [&state](NodeId member) {
    return is_witness(member) ? kNever : state.node(member)->changed_ns();
  });
}

Why why_no_vote(const ClusterState& state, NodeId member, const ContactWith& contact) {
  if (is_witness(member)) {
    if (member != state.cluster().witness()) return why(Why::WITNESS_REPLACED);
    if (is_witness_stopped(state)) return in_words("its resource is not online");
    return contact(member) == Contact::kSilent ? in_words("it does not answer")
                                               : why(Why::ODD_VOTERS);
  }
  const pb::Node& node = *state.node(member);
  if (node.eviction() != 0) return why(Why::EVICTED);
  if (!may_vote(state, node)) return in_words("its NodeWeight is 0");
  return in_words(node.state() == pb::NODE_DOWN ? "it is Down"
                                                : "an even number of votes could tie");
}

// Those who come or go without a vote: no quorum changes by it.
std::optional<pb::Command::ChangeSeat> next_learner_change(const ClusterState& state) {
  for (const auto& [id, node] : state.nodes()) {
    const bool leaves = node->eviction() != 0 && !is_draining(*node);
    if (leaves && node->seat() != pb::SEAT_VOTES) return seat_change(id, pb::SEAT_NONE);
    if (node->seat() == pb::SEAT_NONE) return seat_change(id, pb::SEAT_LEARNS);
  }
  const pb::Cluster& cluster = state.cluster();
  if (cluster.seated_witness() == cluster.witness() || cluster.witness_votes()) return std::nullopt;
  return cluster.seated_witness() == kNoNode ? seat_change(cluster.witness(), pb::SEAT_LEARNS)
                                             : seat_change(cluster.seated_witness(), pb::SEAT_NONE);
}

}  // namespace

std::set<NodeId> voters_of(const ClusterState& state) {
  std::set<NodeId> voters;
  for (const auto& [id, node] : state.nodes()) {
    if (node->seat() == pb::SEAT_VOTES) voters.insert(voters.end(), id);
  }
  if (state.cluster().witness_votes()) voters.insert(state.cluster().seated_witness());
  return voters;
}

bool may_vote(const ClusterState& state, const pb::Node& node) {
  return node.eviction() == 0 &&
         state.property(ObjectKind::kNode, node.name(), "NodeWeight").number() != 0;
}

bool has_dynamic_quorum(const ClusterState& state) {
  return state.cluster_dword("DynamicQuorum") != 0;
}

bool gives_way_to(const ClusterState& state, NodeId one, NodeId other) {
  const NodeId lower = state.cluster_dword("LowerQuorumPriorityNodeId");
  const SiteId preferred = state.preferred_site();
  const auto rank = [&](NodeId id) {
    return std::tuple(state.node(id)->paused(), id == lower,
                      state.layout().site_of(id) != preferred, id);
  };
  return rank(one) > rank(other);
}

// First the silent lose their votes: who gets one next may have failed with them, unnoticed so far.
// Those who answer lose theirs last.
std::optional<pb::Command::ChangeSeat> next_seat_change(const ClusterState& state,
                                                        const ContactWith& contact) {
  if (auto change = next_learner_change(state)) return change;
  const std::set<NodeId> voters = voters_of(state);
  const std::set<NodeId> wanted = wanted_voters(state, contact);
  const auto answers = [&](NodeId member) {
    const bool is_down = !is_witness(member) && state.node(member)->state() == pb::NODE_DOWN;
    return !is_down && contact(member) >= Contact::kAnswers;
  };
  const auto loss = [&](bool of_those_who_answer) -> std::optional<pb::Command::ChangeSeat> {
    for (const NodeId member : voters) {
      if (wanted.contains(member) || answers(member) != of_those_who_answer) continue;
      std::set<NodeId> rest = voters;
      rest.erase(member);
      // A witness alone would be a quorum in which nobody can be elected to decide anything.
      if (std::all_of(rest.begin(), rest.end(), is_witness)) continue;
      if (!raft::is_quorum(rest, answers)) continue;
      return seat_change(member, pb::SEAT_LEARNS, why_no_vote(state, member, contact));
    }
    return std::nullopt;
  };
  if (auto change = loss(false)) return change;
  if (const NodeId member = next_to_vote(state, voters, wanted); member != kNoNode) {
    return seat_change(
        member, pb::SEAT_VOTES,
        is_witness(member) ? why(Why::EVEN_VOTERS) : in_words("it is Up and has caught up"));
  }
  return loss(true);
}

NodeId member_of(pb::Witness witness) {
  if (witness == pb::WITNESS_SHARE || witness == pb::WITNESS_CLOUD) return kShareWitness;
  return witness == pb::WITNESS_DISK ? kDiskWitness : kNoNode;
}

bool changes_votes(const ClusterState& state, const pb::Request& request) {
  const std::string resource = request.online_resource().resource() +
                               request.offline_resource().resource() +
                               request.fail_resource().resource();
  if (!resource.empty()) return stands_for_witness(state, resource_called(state, resource));
  const std::string& property = request.set_property().name();
  if (request.set_property().kind() == name(ObjectKind::kGroup)) return false;
  return property == "NodeWeight" || property == "DynamicQuorum" ||
         property == "LowerQuorumPriorityNodeId" || property == "PreferredSite";
}

bool votes_are_settled(const ClusterState& state) {
  return !next_seat_change(state, [&state](NodeId member) {
    const bool is_there = is_witness(member) || state.node(member)->state() == pb::NODE_UP;
    return is_there ? Contact::kCaughtUp : Contact::kSilent;
  });
}

}  // namespace failsim
