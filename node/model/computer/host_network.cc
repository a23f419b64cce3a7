// The network adapters of a node. It has one for each cluster network, and a virtual one for each
// switch that it shares. All of these have its address. Scripts can add NIC teams, further
// virtual adapters and addresses, which carry no traffic.
//
// The key of an adapter is `OWNER#NUMBER`. OWNER is the node whose records have its settings, or
// the switch whose property Adapters has them. The key of an address or a binding is
// `ITEM@OWNER#NUMBER`.
#include <algorithm>
#include <sstream>

#include "cluster/state/links.h"
#include "cluster/state/networks.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"
#include "node/model/records/field_value.h"

namespace failsim::model {
namespace {

constexpr std::string_view kStandardCimv2 = "root/standardcimv2";

constexpr std::string_view kAdapterSettings = "Adapters";
constexpr std::string_view kAdapterRecords = "NetAdapterSetting";

std::string item_of(const Object& object) {
  return object.key.substr(0, object.key.find('@'));
}

std::string adapter_key(const Object& object) {
  const bool is_item = object.type == &kHostAddress || object.type == &kAdapterBinding;
  return is_item ? object.key.substr(object.key.find('@') + 1) : object.key;
}

ObjectName owner_of_adapter(const Object& adapter) {
  const std::string key = adapter_key(adapter);
  return parse_object(key.substr(0, key.rfind('#'))).value_or(ObjectName{});
}

std::string adapter_setting(const Object& adapter, const std::string& name,
                            std::string_view usual = "") {
  const std::string number = adapter.key.substr(adapter.key.rfind('#') + 1);
  const ObjectName owner = owner_of_adapter(adapter);
  if (owner.kind == ObjectKind::kSwitch)
    return list_entry(adapter.state(), owner, kAdapterSettings, number + "/" + name, usual);
  const records::RecordSet all = records_of(*adapter.snapshot, *adapter.node);
  const records::Record* settings = all.stored(kAdapterRecords, number);
  if (settings == nullptr || !settings->fields.contains(name)) return std::string(usual);
  return records::plain_text(settings->fields.at(name));
}

std::vector<std::string> adapter_items(const Object& adapter, const std::string& name) {
  std::vector<std::string> items;
  std::istringstream words(adapter_setting(adapter, name));
  for (std::string word; words >> word;) items.push_back(word);
  return items;
}

enum : std::uint8_t { kInternalSwitch = 1, kExternalSwitch };

std::vector<std::string> team_numbers(const Snapshot& snapshot, const pb::Node& node) {
  std::vector<std::string> numbers;
  for (const records::Record& adapter : records_of(snapshot, node).list(kAdapterRecords, "")) {
    const bool is_number = adapter.key.find_first_not_of("0123456789") == std::string::npos;
    if (is_number && !adapter.fields.at("Name").is_null()) numbers.push_back(adapter.key);
  }
  return numbers;
}

// Returns the numbers of the adapters that scripts have added to a switch. Each has a name.
std::vector<std::string> added_adapters(const ClusterState& state, const std::string& key) {
  std::vector<std::string> numbers;
  const auto settings = state.property(ObjectKind::kSwitch, key, kAdapterSettings);
  for (const std::string& entry : settings.texts()) {
    const std::string number = entry.substr(0, entry.find_first_not_of("0123456789"));
    if (number != "0" && entry.starts_with(number + "/Name=")) numbers.push_back(number);
  }
  return numbers;
}

// Returns the numbers of the node's adapters on this switch.
std::vector<std::string> management_adapters(const ClusterState& state, const std::string& key) {
  const auto setting = [&](std::string_view name) {
    return state.property(ObjectKind::kSwitch, key, name).number();
  };
  const std::uint64_t type = setting("SwitchType");
  std::vector<std::string> numbers = added_adapters(state, key);
  if (type == kInternalSwitch || (type == kExternalSwitch && setting("AllowManagementOS") != 0))
    numbers.insert(numbers.begin(), "0");
  return numbers;
}

template <const Class& kType>
Objects list_host_adapters(const Snapshot& snapshot) {
  const pb::Node& node = host_of(snapshot);
  Objects adapters;
  for (NetworkId network = 1; network <= snapshot.state.layout().networks; ++network) {
    adapters.push_back({.type = &kType,
                        .snapshot = &snapshot,
                        .key = "node/" + node.name() + "#" + std::to_string(network),
                        .node = &node,
                        .network = network});
  }
  int count = 0;
  const auto add_virtual = [&](const std::string& owner, const std::vector<std::string>& numbers) {
    for (const std::string& number : numbers) {
      Object& adapter = adapters.emplace_back(Object(adapters.front()));
      adapter.key = owner + number;
      adapter.part = ++count;
    }
  };
  add_virtual("node/" + node.name() + "#", team_numbers(snapshot, node));
  const Snapshot of_host = {snapshot.state, nullptr, {}, node.id()};
  for (const Object& one : kSwitch.list(of_host))
    add_virtual("switch/" + one.key + "#", management_adapters(snapshot.state, one.key));
  return adapters;
}

// Class::list for a class that has an object for each of an adapter's `kItems`.
template <const Class& kType, std::vector<std::string> (*kItems)(const Object&)>
Objects list_adapter_items(const Snapshot& snapshot) {
  Objects objects;
  for (const Object& adapter : list_host_adapters<kHostAdapter>(snapshot)) {
    for (const std::string& item : kItems(adapter)) {
      if (item.find('@') != item.npos) continue;
      Object& object = objects.emplace_back(adapter);
      object.type = &kType;
      object.key = item + "@" + adapter.key;
    }
  }
  return objects;
}

Value adapter_alias(const Object& adapter) {
  if (adapter.part == 0) return adapter_setting(adapter, "Alias", adapter_name(adapter.network));
  const std::string owner = owner_of_adapter(adapter).name;
  const std::string name = adapter_setting(adapter, "Name", owner.substr(owner.find('/') + 1));
  return adapter_setting(adapter, "Alias", "vEthernet (" + name + ")");
}

// Returns each as ADDRESS/PREFIX. An internal switch has no uplink whose address it could take
// over.
std::vector<std::string> adapter_addresses(const Object& adapter) {
  std::vector<std::string> addresses = adapter_items(adapter, "Addresses");
  const bool is_internal =
      owner_of_adapter(adapter).kind == ObjectKind::kSwitch &&
      adapter.state()
              .property(ObjectKind::kSwitch, owner_of_adapter(adapter).name, "SwitchType")
              .number() == kInternalSwitch;
  if (adapter.part == 0 || (adapter.key.ends_with("#0") && !is_internal)) {
    addresses.insert(addresses.begin(), interface_address(adapter).text + "/24");
  }
  return addresses;
}

std::string without_prefix(const std::string& address) {
  return address.substr(0, address.find('/'));
}

std::uint32_t prefix_length(const std::string& address) {
  std::uint32_t length = 0;
  std::istringstream(address.substr(address.find('/') + 1)) >> length;
  return std::min(length, 32U);
}

std::string subnet_mask(const std::string& address) {
  const std::uint64_t mask = ~std::uint64_t{0} << (32 - prefix_length(address));
  std::string text = std::to_string((mask >> 24) & 0xFF);
  for (const int shift : {16, 8, 0}) text += "." + std::to_string((mask >> shift) & 0xFF);
  return text;
}

template <std::string (*kShow)(const std::string&)>
Value each_address(const Object& adapter) {
  std::vector<std::string> shown = adapter_addresses(adapter);
  std::ranges::transform(shown, shown.begin(), kShow);
  return shown;
}

// The `part` of a virtual adapter is its number, and that of a physical adapter is 0.
Value adapter_index(const Object& adapter) {
  return adapter.part == 0 ? adapter.network : 100 + static_cast<std::uint32_t>(adapter.part);
}

Value device_of_adapter(const Object& adapter) {
  if (adapter.part == 0) return adapter_description(adapter.network);
  if (owner_of_adapter(adapter).kind == ObjectKind::kNode) {
    return "Microsoft Network Adapter Multiplexor Driver #" +
           adapter.key.substr(adapter.key.rfind('#') + 1);
  }
  return "Hyper-V Virtual Ethernet Adapter #" + std::to_string(adapter.part);
}

// A locally administered address that ends with the numbers of the node and the network.
template <char... kSeparator>
Value host_mac_address(const Object& adapter) {
  constexpr std::string_view kHex = "0123456789ABCDEF";
  std::string text;
  for (const std::uint32_t byte : {2U, 0U, 0U, static_cast<std::uint8_t>(adapter.part) + 0U,
                                   adapter.node->id(), adapter.network}) {
    if (!text.empty()) text += std::string{kSeparator...};
    text += {kHex[byte >> 4], kHex[byte & 0xF]};
  }
  return text;
}

Value is_physical_adapter(const Object& adapter) {
  return adapter.part == 0;
}

bool is_disabled(const Object& adapter) {
  return !adapter_setting(adapter, "DisabledBy").empty();
}

bool has_link(const Object& adapter) {
  return !is_disabled(adapter) && interface_state(adapter.state(), adapter.network,
                                                  adapter.node->id()) != InterfaceState::kFailed;
}

constexpr Enum kAdapterStatus{
    "InterfaceOperationalStatus", Kind::kUint32, kRange<1, 2>,
    [](std::uint32_t status) { return std::string(status == 1 ? "Up" : "Down"); }};
constexpr Enum kAddressFamily{"AddressFamily", Kind::kUint16, kRange<2, 2>,
                              [](std::uint32_t) { return std::string("IPv4"); }};

constexpr Enum kAddressState{"AddressState", Kind::kUint16, kRange<4, 4>,
                             [](std::uint32_t) { return std::string("Preferred"); }};
constexpr Enum kPrefixOrigin{"PrefixOrigin", Kind::kUint16, kRange<1, 1>,
                             [](std::uint32_t) { return std::string("Manual"); }};

constexpr std::string_view kLinkSpeed = "10000000000";
constexpr std::string_view kDriverVersion = "1.0.0.0";
constexpr Property kAdapterSpeed = constant({.wmi = "Speed"}, kUint64, kLinkSpeed);

constexpr Property kInterfaceIndex = {
    {.wmi = "InterfaceIndex"},
    kUint32,
    "The number of the network, or above 100 for a virtual adapter.",
    adapter_index};

constexpr Property kHostAdapterProperties[] = {
    {{.wmi = "DeviceID"},
     kText,
     "The node or switch that holds the settings, `#` and a number.",
     key_of},
    {{.wmi = "Name"}, kText, "The name of the adapter.", adapter_alias},
    {{.wmi = "InterfaceDescription"}, kText, "The name of the device.", device_of_adapter},
    kInterfaceIndex,
    {{.wmi = "InterfaceOperationalStatus"},
     one_of(kAdapterStatus),
     "Down if the node's interface on the network has failed.",
     [](const Object& adapter) -> Value { return has_link(adapter) ? 1U : 2U; }},
    {{.wmi = "InterfaceAdminStatus"},
     one_of(kAdapterStatus),
     "Down if a script has disabled the adapter.",
     [](const Object& adapter) -> Value { return is_disabled(adapter) ? 2U : 1U; }},
    {{.wmi = "PermanentAddress"}, kText, "The MAC address.", host_mac_address<>},
    kAdapterSpeed,
    constant({.wmi = "FullDuplex"}, kFlag, "true"),
    constant({.wmi = "MtuSize"}, kUint32, "1500"),
    constant({.wmi = "ReceiveLinkSpeed"}, kUint64, kLinkSpeed),
    constant({.wmi = "TransmitLinkSpeed"}, kUint64, kLinkSpeed),
    constant({.wmi = "DriverVersionString"}, kText, kDriverVersion),
    constant({.wmi = "DriverDate"}, kText, "2025-01-01"),
    constant({.wmi = "DriverProvider"}, kText, "failsim"),
    constant({.wmi = "DriverName"}, kText, R"(\SystemRoot\System32\drivers\failsim.sys)"),
    {{.wmi = "DriverDescription"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "InterfaceGuid"},
     kText,
     "A GUID in braces, which is derived from the DeviceID.",
     [](const Object& adapter) -> Value { return "{" + derived_id(adapter).text + "}"; }},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_node},
    {{.wmi = "HardwareInterface"}, kFlag, "True for a physical adapter.", is_physical_adapter},
    {{.wmi = "ConnectorPresent"}, kFlag, "True for a physical adapter.", is_physical_adapter},
    {{.wmi = "Virtual"},
     kFlag,
     "True for a team, and for the adapter of a virtual switch.",
     [](const Object& adapter) -> Value { return adapter.part != 0; }},
};

constexpr Property kHostAddressProperties[] = {
    {{.wmi = "IPAddress"},
     kText,
     "The address of the node, or one that a script has added.",
     [](const Object& address) -> Value { return without_prefix(item_of(address)); }},
    {{.wmi = "InterfaceAlias"}, kText, "The name of the adapter.", adapter_alias},
    kInterfaceIndex,
    constant({.wmi = "AddressFamily"}, one_of(kAddressFamily), "2"),
    {{.wmi = "PrefixLength"},
     kUint16,
     "The length of the subnet's prefix.",
     [](const Object& address) -> Value { return prefix_length(item_of(address)); }},
    constant({.wmi = "AddressState"}, one_of(kAddressState), "4"),
    constant({.wmi = "PrefixOrigin"}, one_of(kPrefixOrigin), "1"),
    constant({.wmi = "SkipAsSource"}, kFlag, "false"),
};

constexpr std::pair<std::string_view, std::string_view> kBindings[] = {
    {"ms_msclient", "Client for Microsoft Networks"},
    {"ms_server", "File and Printer Sharing for Microsoft Networks"},
    {"ms_pacer", "QoS Packet Scheduler"},
    {"ms_tcpip", "Internet Protocol Version 4 (TCP/IPv4)"},
    {"ms_tcpip6", "Internet Protocol Version 6 (TCP/IPv6)"},
    {"ms_lldp", "Microsoft LLDP Protocol Driver"},
    {"ms_lltdio", "Link-Layer Topology Discovery Mapper I/O Driver"},
    {"ms_rspndr", "Link-Layer Topology Discovery Responder"},
    {"ms_implat", "Microsoft Network Adapter Multiplexor Protocol"},
    {"vms_pp", "Hyper-V Extensible Virtual Switch"}};

bool is_uplink(const Object& adapter) {
  const Snapshot of_host = {adapter.state(), nullptr, {}, adapter.node->id()};
  return std::ranges::any_of(kSwitch.list(of_host), [&](const Object& one) {
    const Value uplinks = read(kSwitch, "adapters", one);
    return std::ranges::count(uplinks.items, device_of_adapter(adapter).text, &Value::text) != 0;
  });
}

Value is_binding_enabled(const Object& binding) {
  const std::string component = item_of(binding);
  if (std::ranges::count(adapter_items(binding, "DisabledBindings"), component) != 0) return false;
  if (component == "ms_implat") return !adapter_setting(binding, "Team").empty();
  return component != "vms_pp" || is_uplink(binding);
}

std::vector<std::string> adapter_bindings(const Object& /*adapter*/) {
  std::vector<std::string> components;
  for (const auto& binding : kBindings) components.emplace_back(binding.first);
  return components;
}

constexpr Property kBindingProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the adapter.", adapter_alias},
    {{.wmi = "InterfaceDescription"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "ComponentID"},
     kText,
     "The protocol, client or service.",
     [](const Object& binding) -> Value { return item_of(binding); }},
    {{.wmi = "DisplayName"},
     kText,
     "The name of the component that is shown to people.",
     [](const Object& binding) -> Value {
       const auto is_it = [&](const auto& one) { return one.first == item_of(binding); };
       return std::ranges::find_if(kBindings, is_it)->second;
     }},
    {{.wmi = "Enabled"},
     kFlag,
     "False if a script has disabled it. `ms_implat` also needs a team, and `vms_pp` a switch.",
     is_binding_enabled},
};

constexpr Property kHostAdapterConfigurationProperties[] = {
    {{.wmi = "Index"},
     kUint32,
     "The number of the network, or above 100 for a virtual adapter.",
     adapter_index},
    kInterfaceIndex,
    {{.wmi = "Description"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "MACAddress"}, kText, "The MAC address.", host_mac_address<':'>},
    {{.wmi = "IPAddress"}, many(kText), "The addresses.", each_address<without_prefix>},
    {{.wmi = "IPSubnet"},
     many(kText),
     "The subnet mask of each address.",
     each_address<subnet_mask>},
    constant({.wmi = "IPEnabled"}, kFlag, "true"),
    constant({.wmi = "DHCPEnabled"}, kFlag, "false"),
    {{.wmi = "DNSHostName"}, kText, "The name of the node.", name_of_node},
    constant({.wmi = "DNSDomain"}, kText, kDomain),
    {{.wmi = "DefaultIPGateway"},
     many(kText),
     "The gateway that a script has set.",
     [](const Object& adapter) -> Value { return adapter_items(adapter, "Gateway"); }},
    {{.wmi = "DNSServerSearchOrder"},
     many(kText),
     "The DNS servers that a script has set.",
     [](const Object& adapter) -> Value { return adapter_items(adapter, "DnsServers"); }},
    {{.wmi = "FullDNSRegistrationEnabled"},
     kFlag,
     "False if a script has turned the registration off.",
     [](const Object& adapter) -> Value {
       return adapter_setting(adapter, "RegistersAddress") != "False";
     }},
};

Value device_id_of_adapter(const Object& adapter) {
  return R"(ROOT\NET\)" + std::to_string(adapter_index(adapter).number);
}

constexpr Property kDriverProperties[] = {
    {{.wmi = "DeviceID"}, kText, "Identifies the device.", device_id_of_adapter},
    {{.wmi = "DeviceName"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "DriverDate"}, kTime, "The beginning of 2025.", manufacturing_time},
    constant({.wmi = "DriverVersion"}, kText, kDriverVersion),
    constant({.wmi = "DeviceClass"}, kText, "NET"),
    constant({.wmi = "Manufacturer"}, kText, "failsim"),
};

constexpr Property kWin32AdapterProperties[] = {
    {{.wmi = "Index"}, kUint32, "The index of the adapter's configuration.", adapter_index},
    {{.wmi = "InterfaceIndex"}, kUint32, "The same index.", adapter_index},
    {{.wmi = "Name"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "Description"}, kText, "The name of the device.", device_of_adapter},
    {{.wmi = "NetConnectionID"}, kText, "The name of the adapter.", adapter_alias},
    {{.wmi = "NetConnectionStatus"},
     kUint16,
     "2 Connected, or 7 Media Disconnected if the node's interface has failed.",
     [](const Object& adapter) -> Value { return has_link(adapter) ? 2U : 7U; }},
    {{.wmi = "NetEnabled"},
     kFlag,
     "False if the node's interface has failed.",
     [](const Object& adapter) -> Value { return has_link(adapter); }},
    {{.wmi = "MACAddress"}, kText, "The MAC address.", host_mac_address<':'>},
    {{.wmi = "PhysicalAdapter"}, kFlag, "True for a physical adapter.", is_physical_adapter},
    kAdapterSpeed,
    {{.wmi = "PNPDeviceID"}, kText, "Identifies the device.", device_id_of_adapter},
};
constexpr Association kWin32AdapterAssociations[] = {
    {"Win32_NetworkAdapterSetting", "Element", "Setting", &kHostAdapterConfiguration, key_of}};

constexpr std::string_view kAddressKey[] = {"InterfaceIndex", "IPAddress"};
constexpr std::string_view kBindingKey[] = {"Name", "ComponentID"};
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

const Class kWin32Adapter = {
    .help = "A network adapter of the node.",
    .list = list_host_adapters<kWin32Adapter>,
    .properties = kWin32AdapterProperties,
    .wmi = {kCimv2, "Win32_NetworkAdapter", kIndexKey, {}, kWin32AdapterAssociations},
};

const Class kAdapterDriver = {
    .help = "The driver of a network adapter of the node.",
    .list = list_host_adapters<kAdapterDriver>,
    .properties = kDriverProperties,
    .wmi = {kCimv2, "Win32_PnPSignedDriver", kDeviceIdKey},
};

const Class kAdapterBinding = {
    .help = "A protocol, client or service on a network adapter of the node.",
    .list = list_adapter_items<kAdapterBinding, adapter_bindings>,
    .properties = kBindingProperties,
    .wmi = {kStandardCimv2, "MSFT_NetAdapterBindingSettingData", kBindingKey},
};

const Class kHostAddress = {
    .help = "An IP address of a network adapter of the node.",
    .list = list_adapter_items<kHostAddress, adapter_addresses>,
    .properties = kHostAddressProperties,
    .wmi = {kStandardCimv2, "MSFT_NetIPAddress", kAddressKey},
};

const Class kHostAdapterConfiguration = {
    .help = "The IP settings of a network adapter of the node.",
    .list = list_host_adapters<kHostAdapterConfiguration>,
    .properties = kHostAdapterConfigurationProperties,
    .wmi = {kCimv2, "Win32_NetworkAdapterConfiguration", kIndexKey},
};

}  // namespace failsim::model
