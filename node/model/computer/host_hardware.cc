// The hardware and the system settings that inventory scripts read from a node. These classes exist
// only in WMI, and most of their properties are constants.
#include "cluster/base/units.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr Property kHardwareMaker = constant({.wmi = "Manufacturer"}, kText, "failsim");
constexpr Property kHardwareSerial = {
    {.wmi = "SerialNumber"}, kText, "The `SerialNumber` of the node.", [](const Object& host) {
      return derived_id(node_object(*host.snapshot, *host.node));
    }};

constexpr Property kBiosProperties[] = {
    constant({.wmi = "Name"}, kText, "failsim firmware"),
    constant({.wmi = "Caption"}, kText, "failsim firmware"),
    constant({.wmi = "Version"}, kText, "1.0"),
    constant({.wmi = "SMBIOSBIOSVersion"}, kText, "1.0"),
    constant({.wmi = "Status"}, kText, "OK"),
    {{.wmi = "ReleaseDate"}, kTime, "The beginning of 2025.", manufacturing_time},
    kHardwareMaker,
    kHardwareSerial,
};

constexpr Property kBaseBoardProperties[] = {
    constant({.wmi = "Tag"}, kText, "Base Board"),
    constant({.wmi = "Product"}, kText, "failsim node"),
    kHardwareMaker,
    kHardwareSerial,
};

constexpr Property kEnclosureProperties[] = {
    constant({.wmi = "Tag"}, kText, "System Enclosure 0"),
    constant({.wmi = "ChassisTypes"}, many(kUint16), "23"),  // rack mount chassis
    constant({.wmi = "SMBIOSAssetTag"}, kText, "No Asset Tag"),
    kHardwareMaker,
    kHardwareSerial,
};

constexpr Property kMemoryModuleProperties[] = {
    constant({.wmi = "Tag"}, kText, "Physical Memory 0"),
    {{.wmi = "Capacity"}, kUint64, "The memory of the node, in bytes.", node_memory},
    constant({.wmi = "BankLabel"}, kText, "BANK 0"),
    constant({.wmi = "DeviceLocator"}, kText, "DIMM 0"),
    constant({.wmi = "Speed"}, kUint32, "3200"),
    kHardwareMaker,
};

constexpr Property kPageFileName = constant({.wmi = "Name"}, kText, "C:\\pagefile.sys");
constexpr Property kPageFileUsageProperties[] = {
    kPageFileName,
    constant({.wmi = "AllocatedBaseSize"}, kUint32, "4096"),
    constant({.wmi = "CurrentUsage"}, kUint32, "0"),
    constant({.wmi = "PeakUsage"}, kUint32, "0"),
};
constexpr Property kPageFileSettingProperties[] = {kPageFileName};

constexpr Property kTimeZoneProperties[] = {
    constant({.wmi = "StandardName"}, kText, "Coordinated Universal Time"),
    constant({.wmi = "Caption"}, kText, "(UTC) Coordinated Universal Time"),
    constant({.wmi = "Bias"}, kSint32, "0"),
};
constexpr std::string_view kTimeZoneKey[] = {"StandardName"};

// The names of the built-in groups, and the last numbers of their SIDs.
constexpr std::pair<std::string_view, int> kLocalGroups[] = {{"Administrators", 544},
                                                             {"Users", 545},
                                                             {"Remote Desktop Users", 555},
                                                             {"Hyper-V Administrators", 578},
                                                             {"Remote Management Users", 580}};

Objects list_local_groups(const Snapshot& snapshot) {
  Objects groups;
  for (const auto& [name, number] : kLocalGroups) {
    groups.push_back({.type = &kLocalGroup,
                      .snapshot = &snapshot,
                      .key = std::string(name),
                      .node = &host_of(snapshot),
                      .part = number});
  }
  return groups;
}

constexpr Property kLocalGroupProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the group.", key_of},
    {{.wmi = "Domain"}, kText, "The name of the node.", name_of_node},
    {{.wmi = "SID"},
     kText,
     "The well-known SID of the group.",
     [](const Object& group) -> Value { return "S-1-5-32-" + std::to_string(group.part); }},
    constant({.wmi = "LocalAccount"}, kFlag, "true"),
};

constexpr std::string_view kTagKey[] = {"Tag"};

}  // namespace

Value manufacturing_time(const Object&) {
  return 1'735'689'600 * kSecond;
}

const Class kBios = {
    .help = "The firmware of the node.",
    .list = host_objects<kBios>,
    .properties = kBiosProperties,
    .wmi = {kCimv2, "Win32_BIOS", kNameKey},
};

const Class kBaseBoard = {
    .help = "The main board of the node.",
    .list = host_objects<kBaseBoard>,
    .properties = kBaseBoardProperties,
    .wmi = {kCimv2, "Win32_BaseBoard", kTagKey},
};

const Class kEnclosure = {
    .help = "The chassis of the node.",
    .list = host_objects<kEnclosure>,
    .properties = kEnclosureProperties,
    .wmi = {kCimv2, "Win32_SystemEnclosure", kTagKey},
};

const Class kMemoryModule = {
    .help = "The only memory module of the node.",
    .list = host_objects<kMemoryModule>,
    .properties = kMemoryModuleProperties,
    .wmi = {kCimv2, "Win32_PhysicalMemory", kTagKey},
};

const Class kPageFileUsage = {
    .help = "The page file of the node, which is never used.",
    .list = host_objects<kPageFileUsage>,
    .properties = kPageFileUsageProperties,
    .wmi = {kCimv2, "Win32_PageFileUsage", kNameKey},
};

const Class kPageFileSetting = {
    .help = "A page file that was configured by hand. There is none.",
    .list = [](const Snapshot&) { return Objects(); },
    .properties = kPageFileSettingProperties,
    .wmi = {kCimv2, "Win32_PageFileSetting", kNameKey},
};

const Class kTimeZone = {
    .help = "The time zone of the node.",
    .list = host_objects<kTimeZone>,
    .properties = kTimeZoneProperties,
    .wmi = {kCimv2, "Win32_TimeZone", kTimeZoneKey},
};

const Class kLocalGroup = {
    .help = "A built-in local group. Its members are not simulated.",
    .list = list_local_groups,
    .properties = kLocalGroupProperties,
    .wmi = {kCimv2, "Win32_Group", kNameKey},
};

}  // namespace failsim::model
