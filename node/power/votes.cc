#include "node/power/votes.h"

#include "cluster/membership/quorum_view.h"

namespace failsim::node {
namespace {

static_assert(kLastNode <= 64);

std::uint64_t bit_of_node(NodeId node) {
  return std::uint64_t{1} << (node - 1);
}

}  // namespace

bool Votes::has_majority(const std::function<bool(NodeId)>& counts) const {
  std::uint32_t present = witness != kNoNode && counts(witness) ? 1 : 0;
  for (NodeId node = 1; node <= kLastNode; ++node) {
    if ((nodes & bit_of_node(node)) != 0 && counts(node)) ++present;
  }
  return present >= needed;
}

Votes votes_in(const ClusterState& state) {
  const QuorumView view = quorum_view(state, [&state](NodeId member) {
    const pb::Node* const row = state.node(member);
    return row == nullptr ? is_witness(member) : row->state() != pb::NODE_DOWN;
  });
  Votes votes{.needed = static_cast<std::uint32_t>(view.needed)};
  for (const QuorumView::Seat& seat : view.seats) {
    if (!seat.votes || !seat.is_present) continue;
    if (is_witness(seat.id)) {
      votes.witness = seat.id;
    } else {
      votes.nodes |= bit_of_node(seat.id);
    }
    votes.has_heir = votes.has_heir || (seat.is_needed && seat.may_stop);
  }
  return votes;
}

}  // namespace failsim::node
