// The virtual switches of the nodes.
#include "cluster/state/links.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

Value switch_name(const Object& one) {
  return one.key.substr(one.node->name().size() + 1);
}

constexpr std::string_view kSwitchTypeNames[] = {"Private", "Internal", "External"};
constexpr Enum kSwitchType{"VMSwitchType", Kind::kUint16, kRange<0, 2>,
                           word_from<0, kSwitchTypeNames>};
constexpr std::string_view kBandwidthModeNames[] = {"Default", "Weight", "Absolute", "None"};
constexpr Enum kBandwidthMode{"VMSwitchBandwidthMode", Kind::kUint16, kRange<0, 3>,
                              word_from<0, kBandwidthModeNames>};

// An external switch uses the adapter on the client network, unless others were chosen.
Value switch_adapters(const Object& one) {
  const std::vector<NetworkId> networks = networks_of_switch(one.state(), one.key);
  if (networks.empty()) return std::vector<std::string>();
  std::vector<std::string> chosen =
      one.state().property(ObjectKind::kSwitch, one.key, "NetAdapters").texts();
  for (std::string& entry : chosen) {
    if (const NetworkId id = network_of_uplink(one.state(), entry)) entry = adapter_description(id);
  }
  return chosen.empty() ? std::vector{adapter_description(networks.front())} : chosen;
}

constexpr Property kSwitchProperties[] = {
    {{.json = "name", .wmi = "ElementName"}, kText, "The name of the switch.", switch_name},
    {{.json = "node"}, reference_to(kNode), "The node that has the switch.", name_of_node},
    {{.json = "id", .wmi = "Name", .cmdlet = "Id"},
     kText,
     "A GUID that is derived from the names of the node and the switch.",
     derived_id},
    constant({.wmi = "CreationClassName"}, kText, "Msvm_VirtualEthernetSwitch"),
    stored({.json = "type", .cmdlet = "SwitchType"}, one_of(kSwitchType)),
    {{.json = "adapters", .cmdlet = "NetAdapterInterfaceDescriptions"},
     many(kText),
     "",
     switch_adapters,
     "NetAdapters"},
    {{.json = "adapter", .cmdlet = "NetAdapterInterfaceDescription"},
     or_null(kText),
     "The first of those adapters.",
     [](const Object& one) {
       return switch_adapters(one).items.empty() ? Value() : switch_adapters(one).items.front();
     }},
    stored({.json = "allow_management_os", .cmdlet = "AllowManagementOS"}, kFlag),
    stored({.json = "notes", .cmdlet = "Notes"}, kText),
    stored({.json = "bandwidth_mode", .cmdlet = "BandwidthReservationMode"},
           one_of(kBandwidthMode)),
    stored({.json = "default_bandwidth", .cmdlet = "DefaultFlowMinimumBandwidthAbsolute"}, kSint64),
    stored({.json = "default_weight", .cmdlet = "DefaultFlowMinimumBandwidthWeight"}, kSint64),
    stored({.json = "has_vmmq", .cmdlet = "DefaultQueueVmmqEnabledRequested"}, kFlag,
           "DefaultQueueVmmqEnabled"),
    stored({.json = "vmmq_pairs", .cmdlet = "DefaultQueueVmmqQueuePairsRequested"}, kUint32,
           "DefaultQueueVmmqQueuePairs"),
    stored({.json = "has_vrss", .cmdlet = "DefaultQueueVrssEnabledRequested"}, kFlag,
           "DefaultQueueVrssEnabled"),
    stored({.json = "has_teaming", .cmdlet = "EmbeddedTeamingEnabled"}, kFlag),
    stored({.json = "has_iov", .cmdlet = "IovEnabled"}, kFlag),
    constant({.json = "queues", .cmdlet = "AvailableVMQueues"}, kUint32, "0"),
    constant({.json = "used_queues", .cmdlet = "NumberVmqAllocated"}, kUint32, "0"),
    constant({.json = "virtual_functions", .cmdlet = "IovVirtualFunctionCount"}, kUint32, "0"),
    constant({.json = "used_virtual_functions", .cmdlet = "IovVirtualFunctionsInUse"}, kUint32,
             "0"),
    constant({.json = "has_software_rsc", .cmdlet = "SoftwareRscEnabled"}, kFlag, "true"),
    constant({.json = "supports_iov", .cmdlet = "IovSupport"}, kFlag, "false"),
    constant({.json = "iov_reasons", .cmdlet = "IovSupportReasons"}, many(kText),
             "SR-IOV is not simulated."),
    stored({.json = "has_packet_direct", .cmdlet = "PacketDirectEnabled"}, kFlag),
};
constexpr std::string_view kSwitchColumns[] = {"name", "node", "type"};

Objects list_switches(const Snapshot& snapshot) {
  Objects switches;
  for (const auto& [id, node] : snapshot.state.nodes()) {
    if (snapshot.computer != kNoNode && id != snapshot.computer) continue;
    const failsim::Value names =
        snapshot.state.property(ObjectKind::kNode, node->name(), "VirtualSwitches");
    for (const std::string& name : names.texts()) {
      switches.push_back({&kSwitch, &snapshot, node->name() + "/" + name, node.get()});
    }
  }
  return switches;
}

}  // namespace

const Class kSwitch = {
    .name = "switch",
    .schema = "Switch",
    .cmdlet = "VMSwitch",
    .help = "A virtual switch on one node. Its key is the node, a slash and the name.",
    .list = list_switches,
    .properties = kSwitchProperties,
    .columns = kSwitchColumns,
    .stored = ObjectKind::kSwitch,
    .wmi = {kVirtualization, "Msvm_VirtualEthernetSwitch", kSystemKeys},
    .comparison = {.term = "virtual switch",
                   .derived = "used_queues used_virtual_functions",
                   .owner = name_of_node,
                   .is_named_by_owner = true},
};

}  // namespace failsim::model
