#include "cluster/state/networks.h"

#include <set>

namespace failsim {

InterfaceState state_on(const pb::Network& network, const pb::Node& node) {
  if (node.state() != pb::NODE_UP) return InterfaceState::kUnavailable;
  if (node.id() > kLastNode) return InterfaceState::kUp;  // a ring has one network
  if ((network.failed() & bit_of(node.id())) != 0) return InterfaceState::kFailed;
  const bool reaches_all = (network.unreachable() & bit_of(node.id())) == 0;
  return reaches_all ? InterfaceState::kUp : InterfaceState::kUnreachable;
}

NetworkState state_of_all(const ClusterState& state, const pb::Network& network) {
  std::set<InterfaceState> found;
  for (const auto& [id, node] : state.nodes()) found.insert(state_on(network, *node));
  if (found.contains(InterfaceState::kUnreachable)) return NetworkState::kPartitioned;
  if (found.contains(InterfaceState::kUp)) return NetworkState::kUp;
  return found.contains(InterfaceState::kFailed) ? NetworkState::kDown : NetworkState::kUnavailable;
}

std::string_view name(NetworkState state) {
  constexpr std::string_view kWords[] = {"Unavailable", "Down", "Partitioned", "Up"};
  return kWords[static_cast<std::size_t>(state)];
}

std::string_view name(InterfaceState state) {
  constexpr std::string_view kWords[] = {"Unavailable", "Failed", "Unreachable", "Up"};
  return kWords[static_cast<std::size_t>(state)];
}

const pb::Network& agreed_network(const ClusterState& state, NetworkId network) {
  const auto& all = state.cluster().networks();
  return all.empty() ? pb::Network::default_instance() : all[static_cast<int>(network) - 1];
}

NetworkState network_state(const ClusterState& state, NetworkId network) {
  return state_of_all(state, agreed_network(state, network));
}

InterfaceState interface_state(const ClusterState& state, NetworkId network, NodeId node) {
  return state_on(agreed_network(state, network), *state.node(node));
}

}  // namespace failsim
