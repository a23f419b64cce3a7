#include "cluster/membership/quorum_view.h"

#include <algorithm>

#include "cluster/state/votes.h"

namespace failsim {
namespace {

QuorumView counted_votes(const std::set<NodeId>& voters, const std::function<bool(NodeId)>& hears) {
  QuorumView view;
  view.votes = voters.size();
  view.needed = view.votes / 2 + 1;
  view.present = static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), hears));
  return view;
}

}  // namespace

bool hears_majority(const ClusterState& state, const std::function<bool(NodeId)>& hears) {
  return counted_votes(voters_of(state), hears).has_votes();
}

QuorumView quorum_view(const ClusterState& state, const std::function<bool(NodeId)>& hears) {
  using Seat = QuorumView::Seat;
  const std::set<NodeId> voters = voters_of(state);
  QuorumView view = counted_votes(voters, hears);
  for (const auto& [id, node] : state.nodes()) {
    view.seats.push_back({id, may_vote(state, *node), voters.contains(id), hears(id)});
  }
  const NodeId witness = state.cluster().seated_witness();
  if (witness != kNoNode) {
    view.seats.push_back({witness, true, voters.contains(witness), hears(witness)});
  }
  const bool counts_share = voters.contains(kShareWitness) && hears(kShareWitness);
  view.copies = std::min(view.needed, view.present - (counts_share ? 1 : 0));
  view.is_dynamic = has_dynamic_quorum(state);
  view.is_settled = !next_seat_change(state, [&hears](NodeId member) {
    return hears(member) ? raft::Contact::kCaughtUp : raft::Contact::kSilent;
  });
  // A node is paused before it is stopped, and a paused node is the first to lose a tie.
  const bool has_heir = view.is_dynamic && state.cluster_dword("DrainOnShutdown") != 0 &&
                        std::any_of(view.seats.begin(), view.seats.end(), [&](const Seat& seat) {
                          const pb::Node* node = state.node(seat.id);
                          return node != nullptr && node->state() == pb::NODE_UP &&
                                 !node->paused() && seat.may_vote && !seat.votes && seat.is_present;
                        });
  for (Seat& seat : view.seats) {
    seat.is_needed = seat.votes && seat.is_present && view.present == view.needed;
    seat.may_stop = !seat.is_needed || (has_heir && !is_witness(seat.id));
  }
  return view;
}

}  // namespace failsim
