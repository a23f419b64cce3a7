// What WMI shows as allocated to a VM: the switch port and the VLAN of each adapter, and the memory
// and the processors of a running guest.
#include <utility>

#include "cluster/base/units.h"
#include "cluster/state/vm_row.h"
#include "node/model/hyperv/hardware.h"

namespace failsim::model {
namespace {

Objects list_port_vlans(const Snapshot& snapshot) {
  Objects ports = list_as<kPortVlan, kAdapter>(snapshot);
  std::erase_if(ports, [](const Object& port) { return read(kAdapter, "vlan", port).number == 0; });
  return ports;
}

Value switch_paths(const Object& port) {
  const std::string id = read(kAdapter, "switch_id", port).text;
  if (id.empty()) return std::vector<std::string>();
  return std::vector{R"(\\)" + group_owner(port).text +
                     R"(\root\virtualization\v2:Msvm_VirtualEthernetSwitch.)" +
                     R"(CreationClassName="Msvm_VirtualEthernetSwitch",Name=")" + id + '"'};
}

constexpr Property kSwitchPortProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "It begins with the InstanceID of the adapter.",
     [](const Object& port) -> Value { return read(kAdapter, "id", port).text + R"(\C)"; }},
    {{.wmi = "HostResource"},
     many(kText),
     "The path of the switch, if there is one.",
     switch_paths},
    {{.wmi = "LastKnownSwitchName"},
     kText,
     "The name of the switch.",
     [](const Object& port) { return read(kAdapter, "switch", port); }},
    {{.wmi = "EnabledState"},
     kUint16,
     "2 if the adapter is connected, and otherwise 3.",
     [](const Object& port) -> Value {
       return read(kAdapter, "switch", port).text.empty() ? 3 : 2;
     }},
    constant({.wmi = "ResourceType"}, kUint16, "33"),
};

constexpr Property kPortVlanProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "It begins with the InstanceID of the switch port.",
     [](const Object& port) -> Value { return read(kAdapter, "id", port).text + R"(\C\VLAN)"; }},
    {{.wmi = "AccessVlanId"},
     kUint16,
     "The VLAN.",
     [](const Object& port) { return read(kAdapter, "vlan", port); }},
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
    {{.wmi = "SystemName"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "NumberOfBlocks"},
     kUint64,
     "The assigned memory in MiB.",
     [](const Object& memory) -> Value { return assigned_memory(*memory.group) / kMebibyte; }},
    constant({.wmi = "BlockSize"}, kUint64, "1048576"),
};

// The logical processors of the node come first, and have no `group`.
Objects list_assigned_processors(const Snapshot& snapshot) {
  Objects all;
  const auto add = [&all](Object owner, std::uint64_t count) {
    owner.type = &kAssignedProcessor;
    const std::string name = owner.key;
    for (owner.part = 0; std::cmp_less(owner.part, count); ++owner.part) {
      owner.key = name + "/" + std::to_string(owner.part);
      all.push_back(owner);
    }
  };
  add({.type = nullptr, .snapshot = &snapshot, .key = ""},
      parse_count(kLogicalProcessors, 1, 0xFFFF).value());
  for (const Object& vm : list_assigned_memory(snapshot))
    add(vm, read(kVmProcessor, "count", vm).number);
  return all;
}

Value processor_owner(const Object& one) {
  return one.group == nullptr ? host_of(*one.snapshot).name() : one.group->vm_id();
}

constexpr Property kAssignedProcessorProperties[] = {
    {{.wmi = "DeviceID"},
     kText,
     "Identifies the processor.",
     [](const Object& one) -> Value {
       return "Microsoft:" + processor_owner(one).text + "\\" + std::to_string(one.part);
     }},
    {{.wmi = "SystemName"}, kText, "The GUID of the VM, or the name of the node.", processor_owner},
    {{.wmi = "ElementName"},
     kText,
     "Processor for a VM, and Logical Processor with its number for the node.",
     [](const Object& one) -> Value {
       return one.group == nullptr ? "Logical Processor " + std::to_string(one.part) : "Processor";
     }},
    constant({.wmi = "LoadPercentage"}, kUint16, "0"),
};
constexpr std::string_view kAssignedProcessorKey[] = {"DeviceID"};

}  // namespace

const Class kAssignedProcessor = {
    .help =
        "A logical processor of the node, or a virtual processor of a VM that is running or "
        "paused.",
    .list = list_assigned_processors,
    .properties = kAssignedProcessorProperties,
    .wmi = {kVirtualization, "Msvm_Processor", kAssignedProcessorKey},
};

const Class kSwitchPort = {
    .help = "The connection of a VM's network adapter to a virtual switch.",
    .list = list_as<kSwitchPort, kAdapter>,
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
