// The network adapters of a node. It has one for each cluster network, and all have its address.
#include "cluster/model/classes.h"
#include "cluster/state/networks.h"

namespace failsim::model {
namespace {

constexpr std::string_view kStandardCimv2 = "root/standardcimv2";

template <const Class& kType>
Objects list_host_adapters(const Snapshot& snapshot) {
  Objects adapters;
  for (NetworkId network = 1; network <= snapshot.state.layout().networks; ++network) {
    adapters.push_back({.type = &kType,
                        .snapshot = &snapshot,
                        .key = adapter_name(network),
                        .node = &host_of(snapshot),
                        .network = network});
  }
  return adapters;
}

Value adapter_index(const Object& adapter) {
  return adapter.network;
}

Value adapter_description(const Object& adapter) {
  return "failsim Ethernet Adapter #" + std::to_string(adapter.network);
}

// A locally administered address that ends with the numbers of the node and the network.
template <char... kSeparator>
Value host_mac_address(const Object& adapter) {
  constexpr std::string_view kHex = "0123456789ABCDEF";
  std::string text;
  for (const std::uint32_t byte : {2U, 0U, 0U, 0U, adapter.node->id(), adapter.network}) {
    if (!text.empty()) text += std::string{kSeparator...};
    text += {kHex[byte >> 4], kHex[byte & 0xF]};
  }
  return text;
}

constexpr Enum kAdapterStatus{
    "InterfaceOperationalStatus", Kind::kUint32, kRange<1, 2>,
    [](std::uint32_t status) { return std::string(status == 1 ? "Up" : "Down"); }};
constexpr Enum kAddressFamily{"AddressFamily", Kind::kUint16, kRange<2, 2>,
                              [](std::uint32_t) { return std::string("IPv4"); }};

constexpr Property kHostAdapterProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the adapter.", key_of},
    {{.wmi = "InterfaceDescription"}, kText, "The name of the device.", adapter_description},
    {{.wmi = "InterfaceIndex"}, kUint32, "The number of the network.", adapter_index},
    {{.wmi = "InterfaceOperationalStatus"},
     one_of(kAdapterStatus),
     "Down if the node's interface on the network has failed.",
     [](const Object& adapter) -> Value {
       const InterfaceState state =
           interface_state(adapter.state(), adapter.network, adapter.node->id());
       return state == InterfaceState::kFailed ? 2U : 1U;
     }},
    {{.wmi = "PermanentAddress"}, kText, "The MAC address.", host_mac_address<>},
    constant({.wmi = "Speed"}, kUint64, "10000000000"),
    constant({.wmi = "FullDuplex"}, kFlag, "true"),
    constant({.wmi = "MtuSize"}, kUint32, "1500"),
    constant({.wmi = "Virtual"}, kFlag, "false"),
};

constexpr Property kHostAddressProperties[] = {
    {{.wmi = "IPAddress"}, kText, "The address of the node.", node_address},
    {{.wmi = "InterfaceAlias"}, kText, "The name of the adapter.", key_of},
    {{.wmi = "InterfaceIndex"}, kUint32, "The number of the network.", adapter_index},
    constant({.wmi = "AddressFamily"}, one_of(kAddressFamily), "2"),
    constant({.wmi = "PrefixLength"}, kUint16, "24"),
};

constexpr Property kHostAdapterConfigurationProperties[] = {
    {{.wmi = "Index"}, kUint32, "The number of the network.", adapter_index},
    {{.wmi = "InterfaceIndex"}, kUint32, "The number of the network.", adapter_index},
    {{.wmi = "Description"}, kText, "The name of the device.", adapter_description},
    {{.wmi = "MACAddress"}, kText, "The MAC address.", host_mac_address<':'>},
    {{.wmi = "IPAddress"},
     many(kText),
     "The address of the node.",
     [](const Object& adapter) -> Value { return std::vector{node_address(adapter)}; }},
    constant({.wmi = "IPSubnet"}, many(kText), "255.255.255.0"),
    constant({.wmi = "IPEnabled"}, kFlag, "true"),
    constant({.wmi = "DHCPEnabled"}, kFlag, "false"),
    {{.wmi = "DNSHostName"},
     kText,
     "The name of the node.",
     [](const Object& adapter) -> Value { return adapter.node->name(); }},
    constant({.wmi = "DNSDomain"}, kText, kDomain),
};

constexpr std::string_view kInterfaceIndexKey[] = {"InterfaceIndex"};
constexpr std::string_view kIndexKey[] = {"Index"};

}  // namespace

std::string adapter_name(NetworkId network) {
  return "Ethernet " + std::to_string(network);
}

const Class kHostAdapter = {
    .help = "A network adapter of the node, as `Get-NetAdapter` shows it.",
    .list = list_host_adapters<kHostAdapter>,
    .properties = kHostAdapterProperties,
    .wmi = {kStandardCimv2, "MSFT_NetAdapter", kNameKey},
};

const Class kHostAddress = {
    .help = "The IP address of a network adapter of the node.",
    .list = list_host_adapters<kHostAddress>,
    .properties = kHostAddressProperties,
    .wmi = {kStandardCimv2, "MSFT_NetIPAddress", kInterfaceIndexKey},
};

const Class kHostAdapterConfiguration = {
    .help = "The IP settings of a network adapter of the node.",
    .list = list_host_adapters<kHostAdapterConfiguration>,
    .properties = kHostAdapterConfigurationProperties,
    .wmi = {kCimv2, "Win32_NetworkAdapterConfiguration", kIndexKey},
};

}  // namespace failsim::model
