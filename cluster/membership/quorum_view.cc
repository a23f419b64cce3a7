#include "cluster/membership/quorum_view.h"

namespace failsim {

QuorumView quorum_view(const ClusterState& state, const std::function<bool(NodeId)>& hears) {
  QuorumView view;
  for (const auto& [id, node] : state.nodes()) view.nodes.push_back({id, hears(id), false});
  view.votes = view.nodes.size();
  view.needed = view.votes / 2 + 1;
  for (const QuorumView::Node& node : view.nodes) view.present += node.is_present ? 1 : 0;
  for (QuorumView::Node& node : view.nodes) {
    node.is_needed = node.is_present && view.present == view.needed;
  }
  return view;
}

}  // namespace failsim
