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

}  // namespace failsim
