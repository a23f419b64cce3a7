// Cluster networks, and the interface of each node on them.
#include "cluster/base/subnet.h"
#include "cluster/state/links.h"
#include "cluster/state/networks.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr Enum kNetworkState{"ClusterNetworkState", Kind::kUint32, kRange<0, 3>,
                             word_of<NetworkState>};
constexpr Enum kInterfaceState{"ClusterNetworkInterfaceState", Kind::kUint32, kRange<0, 3>,
                               word_of<InterfaceState>};
constexpr std::uint32_t kNetworkRoles[] = {kRoleNone, kRoleCluster, kRoleClusterAndClient};
constexpr Enum kNetworkRole{"ClusterNetworkRole", Kind::kUint32, kNetworkRoles,
                            [](std::uint32_t role) {
                              return std::string(role == kRoleNone      ? "None"
                                                 : role == kRoleCluster ? "Cluster"
                                                                        : "ClusterAndClient");
                            }};

Objects interfaces_on(const Object& network) {
  Objects interfaces;
  for (const auto& [id, node] : network.state().nodes()) {
    interfaces.push_back({.type = &kInterface,
                          .snapshot = network.snapshot,
                          .key = node->name() + " - " + network.key,
                          .node = &*node,
                          .network = network.network});
  }
  return interfaces;
}

Value network_address(const Object& network) {
  Object interface = network;
  interface.node = &*network.state().nodes().begin()->second;
  const std::string first = interface_address(interface).text;
  return first.substr(0, first.rfind('.') + 1) + "0";
}

constexpr Property kNetworkProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the network.", key_of},
    {{.json = "state", .wmi = "State", .cmdlet = "State", .scenario = "state"},
     one_of(kNetworkState),
     "The state of the network.",
     [](const Object& network) -> Value {
       return network_state(network.state(), network.network);
     }},
    {{.json = "interfaces"},
     many(embedded(kInterface)),
     "The interface of each node.",
     [](const Object& network) { return embed_all(interfaces_on(network)); }},
    kDerivedId,
    stored({.json = "role", .wmi = "Role", .cmdlet = "Role"}, one_of(kNetworkRole)),
    {{.json = "address", .wmi = "Address", .cmdlet = "Address"},
     kText,
     "The address of the subnet.",
     network_address},
    constant({.json = "address_mask", .wmi = "AddressMask", .cmdlet = "AddressMask"}, kText,
             "255.255.255.0"),
    stored({.json = "metric", .wmi = "Metric", .cmdlet = "Metric"}, kUint32),
    stored({.json = "auto_metric", .wmi = "AutoMetric", .cmdlet = "AutoMetric"}, kFlag),
    kClusterOfObject,
    {{.json = "ipv4_addresses", .wmi = "IPv4Addresses", .cmdlet = "Ipv4Addresses"},
     many(kText),
     "The address of the subnet.",
     [](const Object& network) -> Value { return std::vector{network_address(network)}; }},
    constant(
        {.json = "ipv4_prefix_lengths", .wmi = "IPv4PrefixLengths", .cmdlet = "Ipv4PrefixLengths"},
        many(kText), "24"),
    constant({.json = "ipv6_addresses", .wmi = "IPv6Addresses", .cmdlet = "Ipv6Addresses"},
             many(kText), ""),
    constant(
        {.json = "ipv6_prefix_lengths", .wmi = "IPv6PrefixLengths", .cmdlet = "Ipv6PrefixLengths"},
        many(kText), ""),
};

Result<pb::Request> rename_network(const Call& call) {
  pb::Request request;
  request.mutable_rename_network()->set_network(call.object.key);
  request.mutable_rename_network()->set_to(call.input.text("NewName"));
  return request;
}

constexpr Method kNetworkMethods[] = {
    {"Rename", kNewNameParameter, "renameNetwork", rename_network, when_accepted}};
constexpr std::string_view kNetworkColumns[] = {"name", "state", "role", "metric", "address"};
constexpr std::string_view kNetworkExported[] = {"State", "Metric", "Role"};
constexpr Association kNetworkAssociations[] = {
    {"MSCluster_ClusterToNetwork", kPart, kWhole, &kCluster, cluster_key}};

Object network_object(const Snapshot& snapshot, NetworkId id) {
  return {.type = &kNetwork,
          .snapshot = &snapshot,
          .key = snapshot.state.names().network(id),
          .network = id};
}

Objects list_networks(const Snapshot& snapshot) {
  Objects networks;
  for (NetworkId id = 1; id <= snapshot.state.layout().networks; ++id) {
    networks.push_back(network_object(snapshot, id));
  }
  return networks;
}

Result<Object> find_network(const Snapshot& snapshot, const std::string& name) {
  const NetworkId id = failsim::find_network(snapshot.state, name);
  if (id == 0) return no_such_network(name);
  return network_object(snapshot, id);
}

Value interface_network(const Object& interface) {
  return interface.state().names().network(interface.network);
}

constexpr Property kInterfaceProperties[] = {
    {{.json = "node", .wmi = "Node", .cmdlet = "Node"},
     reference_to(kNode),
     "The node that has the interface.",
     name_of_node},
    {{.json = "site"}, kText, "The site of the node.", node_site},
    {{.json = "state", .wmi = "State", .cmdlet = "State"},
     one_of(kInterfaceState),
     "The state of the interface.",
     [](const Object& interface) -> Value {
       return interface_state(interface.state(), interface.network, interface.node->id());
     }},
    {{.json = "name", .wmi = "Name"}, kText, "The names of the node and the network.", key_of},
    {{.json = "network", .wmi = "Network", .cmdlet = "Network"},
     reference_to(kNetwork),
     "The network that the interface is connected to.",
     interface_network},
    kDerivedId,
    {{.json = "address", .wmi = "Address", .cmdlet = "Address"},
     kText,
     "The IP address of the node on this network.",
     interface_address},
    {{.json = "adapter", .wmi = "Adapter", .cmdlet = "Adapter"},
     kText,
     "The description of the network adapter.",
     [](const Object& interface) -> Value { return adapter_description(interface.network); }},
    kClusterOfObject,
    {{.json = "ipv4_addresses", .cmdlet = "Ipv4Addresses"},
     many(kText),
     "The IP address of the node on this network.",
     [](const Object& interface) -> Value { return std::vector{interface_address(interface)}; }},
    constant({.json = "ipv6_addresses", .cmdlet = "Ipv6Addresses"}, many(kText), ""),
    constant({.json = "uses_dhcp", .cmdlet = "DhcpEnabled"}, kUint32, "0"),
    constant({.json = "description", .cmdlet = "Description"}, kText, ""),
};
constexpr std::string_view kInterfaceColumns[] = {"name", "node", "network", "state"};
constexpr Association kInterfaceAssociations[] = {
    {"MSCluster_ClusterToNetworkInterface", kPart, kWhole, &kCluster, cluster_key},
    {"MSCluster_NodeToNetworkInterface", kPart, kWhole, &kNode, name_of_node},
    {"MSCluster_NetworkToNetworkInterface", kPart, kWhole, &kNetwork, interface_network}};

Objects list_interfaces(const Snapshot& snapshot) {
  Objects interfaces;
  for (const Object& network : list_networks(snapshot)) {
    for (Object& one : interfaces_on(network)) interfaces.push_back(std::move(one));
  }
  return interfaces;
}

}  // namespace

Value interface_address(const Object& interface) {
  const std::string own = node_address(interface).text;
  if (interface.network == 1 || own.find('.') == std::string::npos) return own;
  return address_in(subnet_of_network(interface.network), own);
}

const Class kNetwork = {
    .name = "network",
    .schema = "Network",
    .path = "/v1/networks",
    .cmdlet = "ClusterNetwork",
    .help = "A network that connects all nodes.",
    .list = list_networks,
    .find = find_network,
    .properties = kNetworkProperties,
    .columns = kNetworkColumns,
    .stored = ObjectKind::kNetwork,
    .wmi = {kMsCluster, "MSCluster_Network", kNameKey, kNetworkMethods, kNetworkAssociations},
    .exporter = {"windows_mscluster_network", kNameLabel, nullptr, kNetworkExported},
    .comparison = {.derived = "state interfaces"},
};

const Class kInterface = {
    .name = "interface",
    .schema = "Interface",
    .cmdlet = "ClusterNetworkInterface",
    .help = "The interface of one node on one network.",
    .list = list_interfaces,
    .properties = kInterfaceProperties,
    .columns = kInterfaceColumns,
    .wmi = {kMsCluster, "MSCluster_NetworkInterface", kNameKey, {}, kInterfaceAssociations},
    .comparison = kNotCompared,
};

}  // namespace failsim::model
