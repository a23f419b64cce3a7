// What WMI shows as allocated to a VM: the switch port and the VLAN of each adapter, and the memory
// of a running guest.
#include "cluster/base/units.h"
#include "cluster/model/classes/hardware.h"
#include "cluster/state/vm_row.h"

namespace failsim::model {
namespace {

Value of_adapter(const Object& port, std::string_view json_name) {
  return read(*find_property(kAdapter, json_name), port);
}

template <const Class& kType>
Objects list_switch_ports(const Snapshot& snapshot) {
  Objects ports = kAdapter.list(snapshot);
  for (Object& port : ports) port.type = &kType;
  return ports;
}

Objects list_port_vlans(const Snapshot& snapshot) {
  Objects ports = list_switch_ports<kPortVlan>(snapshot);
  std::erase_if(ports, [](const Object& port) { return of_adapter(port, "vlan").number == 0; });
  return ports;
}

Value switch_paths(const Object& port) {
  const std::string id = of_adapter(port, "switch_id").text;
  if (id.empty()) return std::vector<std::string>();
  return std::vector{R"(\\)" + group_owner(port).text +
                     R"(\root\virtualization\v2:Msvm_VirtualEthernetSwitch.)" +
                     R"(CreationClassName="Msvm_VirtualEthernetSwitch",Name=")" + id + '"'};
}

constexpr Property kSwitchPortProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "It begins with the InstanceID of the adapter.",
     [](const Object& port) -> Value { return of_adapter(port, "id").text + R"(\C)"; }},
    {{.wmi = "HostResource"},
     many(kText),
     "The path of the switch, if there is one.",
     switch_paths},
    {{.wmi = "LastKnownSwitchName"},
     kText,
     "The name of the switch.",
     [](const Object& port) { return of_adapter(port, "switch"); }},
    {{.wmi = "EnabledState"},
     kUint16,
     "2 if the adapter is connected, and otherwise 3.",
     [](const Object& port) -> Value { return of_adapter(port, "switch").text.empty() ? 3 : 2; }},
    constant({.wmi = "ResourceType"}, kUint16, "33"),
};

constexpr Property kPortVlanProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "It begins with the InstanceID of the switch port.",
     [](const Object& port) -> Value { return of_adapter(port, "id").text + R"(\C\VLAN)"; }},
    {{.wmi = "AccessVlanId"},
     kUint16,
     "The VLAN.",
     [](const Object& port) { return of_adapter(port, "vlan"); }},
    constant({.wmi = "OperationMode"}, kUint32, "1"),
};
constexpr Association kPortVlanAssociations[] = {
    {"Msvm_EthernetPortSettingDataComponent", kPart, kWhole, &kSwitchPort, key_of}};

Objects list_assigned_memory(const Snapshot& snapshot) {
  Objects all = list_per_vm<kAssignedMemory>(snapshot);
  std::erase_if(all, [](const Object& one) { return !holds_memory(*one.group); });
  return all;
}

constexpr Property kAssignedMemoryProperties[] = {
    {{.wmi = "SystemName"},
     kText,
     "The GUID of the VM.",
     [](const Object& memory) -> Value { return memory.group->vm_id(); }},
    {{.wmi = "NumberOfBlocks"},
     kUint64,
     "The assigned memory in MiB.",
     [](const Object& memory) -> Value { return assigned_memory(*memory.group) / kMebibyte; }},
    constant({.wmi = "BlockSize"}, kUint64, "1048576"),
};

}  // namespace

const Class kSwitchPort = {
    .help = "The connection of a VM's network adapter to a virtual switch.",
    .list = list_switch_ports<kSwitchPort>,
    .properties = kSwitchPortProperties,
    .wmi = {kVirtualization,
            "Msvm_EthernetPortAllocationSettingData",
            kInstanceIdKey,
            {},
            kPartOfSettings},
};

const Class kPortVlan = {
    .help = "The VLAN of a switch port in access mode.",
    .list = list_port_vlans,
    .properties = kPortVlanProperties,
    .wmi = {kVirtualization,
            "Msvm_EthernetSwitchPortVlanSettingData",
            kInstanceIdKey,
            {},
            kPortVlanAssociations},
};

const Class kAssignedMemory = {
    .help = "The memory of a VM that is running or paused.",
    .list = list_assigned_memory,
    .properties = kAssignedMemoryProperties,
    .wmi = {kVirtualization, "Msvm_Memory", kSystemNameKey, {}, kDeviceOfVm},
};

}  // namespace failsim::model
