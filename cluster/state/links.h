// The links by which clients reach a group: the adapters of its VM, and its IP Address resources.
//
// An adapter needs its virtual switch. An external switch and an address need their node's
// interface on a cluster network (networks.h).
#pragma once

#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim {

// Windows checks a protected adapter once a minute, so it reacts after 30 s on average. Here,
// missed heartbeats reveal a failed interface after about 20 s, and this delay follows.
inline constexpr Duration kProtectionDelay = 10 * kSecond;

struct ClientLink {
  std::string name;                 // The name of the adapter or the resource.
  std::string virtual_switch;       // It is empty for an address.
  std::vector<NetworkId> networks;  // One working interface suffices. A private switch has none.
  bool is_protected = false;        // The VM moves if this adapter is disconnected.
  std::string problem = {};         // A clause that says why the link is down, or empty.
};

// Returns the first network that is open to clients, or else the first network.
NetworkId client_network(const ClusterState& state);
// Returns the name of a node's physical adapter on the network.
std::string adapter_description(NetworkId network);
// Returns the network that an entry of a switch's NetAdapters stands for, or 0. An entry is the
// description of an adapter or the name of a network.
NetworkId network_of_uplink(const ClusterState& state, const std::string& entry);
// Returns the networks of the switch "NODE/NAME". An external switch defaults to client_network().
std::vector<NetworkId> networks_of_switch(const ClusterState& state, const std::string& key);

// These return the links as they are, or would be, on `node`. An adapter that is connected to no
// switch is left out, and so is an address that was taken offline.
std::vector<ClientLink> adapter_links(const ClusterState& state, const pb::Vm& vm,
                                      const pb::Node& node);
std::vector<ClientLink> address_links(const ClusterState& state, const pb::Vm& group,
                                      const pb::Node& node);
// Returns why the resource cannot be online on `node`, or an empty string.
std::string address_problem(const ClusterState& state, const pb::Resource& resource,
                            const pb::Node& node);
// Returns why the adapter is disconnected on the VM's owner node, or an empty string.
std::string adapter_problem(const ClusterState& state, const pb::Vm& vm,
                            const pb::Adapter& adapter);

bool has_failed_interface(const ClusterState& state);

}  // namespace failsim
