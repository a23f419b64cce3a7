// The states of networks and of the nodes' interfaces on them, as Windows names them.
//
// They tell where a way is lacking although the nodes still hear each other. With one network there
// is no such thing: it is Up, and who is not heard on it is Down.
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/base/layout.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// CLUSTER_NETWORK_STATE and CLUSTER_NETINTERFACE_STATE (clusapi.h).
enum class NetworkState : std::uint32_t { kUnavailable, kDown, kPartitioned, kUp };
enum class InterfaceState : std::uint32_t { kUnavailable, kFailed, kUnreachable, kUp };

std::string_view name(NetworkState state);
std::string_view name(InterfaceState state);

NetworkState network_state(const ClusterState& state, NetworkId network);
InterfaceState interface_state(const ClusterState& state, NetworkId network, NodeId node);
const pb::Network& agreed_network(const ClusterState& state, NetworkId network);

// The same for a report about a network that the cluster has not applied yet.
InterfaceState state_on(const pb::Network& network, const pb::Node& node);
NetworkState state_of_all(const ClusterState& state, const pb::Network& network);

// The values of the property Role (CLUSTER_NETWORK_ROLE in clusapi.h).
inline constexpr std::uint32_t kRoleNone = 0;
inline constexpr std::uint32_t kRoleCluster = 1;
inline constexpr std::uint32_t kRoleClusterAndClient = 3;

// The cluster properties that list networks by name.
inline constexpr std::string_view kMigrationOrder = "MigrationNetworkOrder";
inline constexpr std::string_view kMigrationExcluded = "MigrationExcludeNetworks";

// Returns the ID of the network that has this own or default name, or 0.
NetworkId find_network(const ClusterState& state, std::string_view typed);
Error no_such_network(const std::string& name);
// Returns the metric that a network has while its AutoMetric is 1.
std::uint32_t automatic_metric(const ClusterState& state, const std::string& network);
// Fills in the networks that cluster traffic and live migration may use.
void order_networks(const ClusterState& state, Layout& layout);

}  // namespace failsim
