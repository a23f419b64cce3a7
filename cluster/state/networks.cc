#include "cluster/state/networks.h"

#include <algorithm>
#include <set>
#include <vector>

#include "cluster/base/units.h"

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

NetworkId find_network(const ClusterState& state, std::string_view typed) {
  const NetworkId id = state.names().find_network(typed);
  return id <= state.layout().networks ? id : 0;
}

Error no_such_network(const std::string& name) {
  return {Code::kNotFound, "There is no network '" + shortened(name) + "'.",
          "See 'failsim network list'."};
}

// The three ranges are those in which Windows Server assigns metrics.
std::uint32_t automatic_metric(const ClusterState& state, const std::string& network) {
  const std::uint64_t role = state.property(ObjectKind::kNetwork, network, "Role").number();
  const std::uint32_t base = role == kRoleCluster ? 30'383 : role == kRoleNone ? 80'383 : 70'383;
  return base + state.names().find_network(network);
}

void order_networks(const ClusterState& state, Layout& layout) {
  const ClusterNames& names = state.names();
  const auto setting = [&](NetworkId id, std::string_view property) {
    return state.property(ObjectKind::kNetwork, names.network(id), property).number();
  };
  std::vector<NetworkId> usable;
  for (NetworkId id = 1; id <= layout.networks; ++id) {
    if (setting(id, "Role") != kRoleNone) usable.push_back(id);
  }
  std::ranges::sort(usable, {}, [&](NetworkId id) { return std::pair(setting(id, "Metric"), id); });
  layout.cluster_networks = {};
  std::ranges::copy(usable, layout.cluster_networks.begin());

  // The settings of a new cluster may have any spelling of a name.
  const auto listed = [&](std::string_view property) {
    std::vector<NetworkId> ids;
    const Value list = state.property(ObjectKind::kCluster, "", property);
    for (const std::string& name : list.texts()) ids.push_back(names.find_network(name));
    return ids;
  };
  const std::vector<NetworkId> preferred = listed(kMigrationOrder);
  const std::vector<NetworkId> excluded = listed(kMigrationExcluded);
  std::erase_if(usable, [&](NetworkId id) { return std::ranges::count(excluded, id) != 0; });
  std::ranges::stable_sort(usable, {}, [&](NetworkId id) {
    return std::ranges::find(preferred, id) - preferred.begin();
  });
  layout.migration_networks = {};
  std::ranges::copy(usable, layout.migration_networks.begin());
}

}  // namespace failsim
