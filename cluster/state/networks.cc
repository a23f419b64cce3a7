#include "cluster/state/networks.h"

#include <set>
#include <utility>

#include "cluster/state/change.h"

namespace failsim {
namespace {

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

EventKindName event_of(InterfaceState state) {
  if (state == InterfaceState::kUp) return "interface-up";
  if (state == InterfaceState::kFailed) return "interface-failed";
  return "interface-unreachable";
}

EventKindName event_of(NetworkState state) {
  if (state == NetworkState::kUp) return "network-up";
  if (state == NetworkState::kPartitioned) return "network-partitioned";
  return "network-down";
}

void tell_changes(Change& change, NetworkId id, const pb::Network& seen) {
  const ClusterState& state = change.state();
  for (const auto& [number, node] : state.nodes()) {
    const InterfaceState now = state_on(seen, *node);
    if (now == interface_state(state, id, number)) continue;
    change.event(event_of(now), "node/" + node->name(), number).text("network", network_name(id));
  }
  const NetworkState now = state_of_all(state, seen);
  if (now == network_state(state, id)) return;
  change.event(event_of(now), "cluster").text("network", network_name(id));
}

}  // namespace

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

void apply_networks_seen(Change& change, const pb::Command::NetworksSeen& command) {
  NetworkId id = 0;
  for (const pb::Network& seen : command.networks()) tell_changes(change, ++id, seen);
  pb::Cluster cluster = change.state().cluster();
  *cluster.mutable_networks() = command.networks();
  change.state().put(std::move(cluster));
}

}  // namespace failsim
