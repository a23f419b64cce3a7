// A node as a Windows computer. These classes exist only in WMI.
#include <algorithm>

#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

Value host_memory_in_kib(const Object& host) {
  return host.node->memory_bytes() >> 10;
}

Value free_memory_in_kib(const Object& host) {
  return free_host_memory(host) >> 10;
}

constexpr Property kHypervHostProperties[] = {
    {{.wmi = "ElementName"}, kText, "The name of the node.", key_of},
    {{.wmi = "Name"}, kText, "The name of the node.", key_of},
    constant({.wmi = "EnabledState"}, kUint16, "2"),
    constant({.wmi = "CreationClassName"}, kText, "Msvm_ComputerSystem"),
    constant({.wmi = "Caption"}, kText, "Hosting Computer System"),
    constant({.wmi = "Description"}, kText, "Microsoft Hosting Computer System"),
    constant({.wmi = "HealthState"}, kUint16, "5"),
};

constexpr Property kComputerSystemProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the node.", key_of},
    {{.wmi = "DNSHostName"}, kText, "The name of the node.", key_of},
    constant({.wmi = "Domain"}, kText, kDomain),
    constant({.wmi = "PartOfDomain"}, kFlag, "true"),
    {{.wmi = "TotalPhysicalMemory"}, kUint64, "The memory of the node, in bytes.", node_memory},
    constant({.wmi = "NumberOfProcessors"}, kUint32, "1"),
    constant({.wmi = "NumberOfLogicalProcessors"}, kUint32, kLogicalProcessors),
    constant({.wmi = "BootupState"}, kText, "Normal boot"),
    constant({.wmi = "HypervisorPresent"}, kFlag, "true"),
    {{.wmi = "Caption"}, kText, "The name of the node.", key_of},
    constant({.wmi = "Manufacturer"}, kText, "failsim"),
    constant({.wmi = "Model"}, kText, "failsim node"),
    constant({.wmi = "SystemType"}, kText, "x64-based PC"),
    constant({.wmi = "DomainRole"}, kUint16, "3"),  // member server
    constant({.wmi = "AutomaticManagedPagefile"}, kFlag, "true"),
    constant({.wmi = "CurrentTimeZone"}, kSint32, "0"),
    constant({.wmi = "PCSystemType"}, kUint16, "4"),  // enterprise server
    constant({.wmi = "UserName"}, or_null(kText), ""),
    constant({.wmi = "Workgroup"}, or_null(kText), ""),
    constant({.wmi = "Description"}, kText, "AT/AT COMPATIBLE"),
    constant({.wmi = "PrimaryOwnerName"}, kText, "Windows User"),
    constant({.wmi = "SystemFamily"}, kText, "failsim"),
    constant({.wmi = "SystemSKUNumber"}, kText, "failsim node"),
    constant({.wmi = "PrimaryOwnerContact"}, or_null(kText), ""),
    constant({.wmi = "DaylightInEffect"}, or_null(kFlag), ""),
    constant({.wmi = "Status"}, kText, "OK"),
};

constexpr Property kProductProperties[] = {
    constant({.wmi = "Name"}, kText, "failsim node"),
    {{.wmi = "UUID"}, kText, "A GUID that is derived from the name of the node.", derived_id},
};

Value system_caption(const Object& host) {
  return "Microsoft Windows Server " + std::string(windows_release(host.state()).name) +
         " Datacenter";
}

constexpr Property kOperatingSystemProperties[] = {
    {{.wmi = "CSName"}, kText, "The name of the node.", key_of},
    {{.wmi = "Caption"},
     kText,
     "The Windows Server release of the cluster's profile.",
     system_caption},
    {{.wmi = "Name"},
     kText,
     "The caption, the folder and the device of the system.",
     [](const Object& host) -> Value {
       return system_caption(host).text + R"(|C:\Windows|\Device\Harddisk0\Partition1)";
     }},
    {{.wmi = "Version"},
     kText,
     "The version of that release.",
     [](const Object& host) -> Value {
       const WindowsRelease& release = windows_release(host.state());
       return std::to_string(release.major) + "." + std::to_string(release.minor) + "." +
              std::to_string(release.build);
     }},
    {{.wmi = "BuildNumber"},
     kText,
     "The build of that release.",
     [](const Object& host) -> Value {
       return std::to_string(windows_release(host.state()).build);
     }},
    {{.wmi = "LastBootUpTime"},
     or_null(kTime),
     "When the computer last booted or, if that is unknown, when the node last joined the cluster.",
     boot_time},
    {{.wmi = "TotalVisibleMemorySize"},
     kUint64,
     "The memory of the node, in KiB.",
     host_memory_in_kib},
    {{.wmi = "FreePhysicalMemory"},
     kUint64,
     "The memory that no VM uses, in KiB.",
     free_memory_in_kib},
    {{.wmi = "TotalVirtualMemorySize"},
     kUint64,
     "The memory of the node, in KiB.",
     host_memory_in_kib},
    {{.wmi = "FreeVirtualMemory"},
     kUint64,
     "The memory that no VM uses, in KiB.",
     free_memory_in_kib},
    {{.wmi = "InstallDate"}, kTime, "The beginning of 2025.", manufacturing_time},
    constant({.wmi = "SerialNumber"}, kText, "00000-00000-00000-00000"),
    constant({.wmi = "CurrentTimeZone"}, kSint32, "0"),
    constant({.wmi = "Locale"}, kText, "0409"),
    constant({.wmi = "MUILanguages"}, many(kText), "en-US"),
    constant({.wmi = "OSType"}, kUint16, "18"),  // Windows NT
    constant({.wmi = "CSDVersion"}, or_null(kText), ""),
    constant({.wmi = "Description"}, kText, ""),
    constant({.wmi = "Manufacturer"}, kText, "Microsoft Corporation"),
    constant({.wmi = "OSArchitecture"}, kText, "64-bit"),
    constant({.wmi = "OperatingSystemSKU"}, kUint32, "8"),  // Datacenter
    constant({.wmi = "ProductType"}, kUint32, "3"),         // server
    constant({.wmi = "OSLanguage"}, kUint32, "1033"),
    constant({.wmi = "ServicePackMajorVersion"}, kUint16, "0"),
    constant({.wmi = "ServicePackMinorVersion"}, kUint16, "0"),
    constant({.wmi = "SystemDrive"}, kText, "C:"),
    constant({.wmi = "BootDevice"}, kText, R"(\Device\HarddiskVolume1)"),
    constant({.wmi = "SystemDevice"}, kText, R"(\Device\HarddiskVolume1)"),
    constant({.wmi = "BuildType"}, kText, "Multiprocessor Free"),
    constant({.wmi = "CodeSet"}, kText, "1252"),
    constant({.wmi = "CountryCode"}, kText, "1"),
    constant({.wmi = "Organization"}, kText, ""),
    constant({.wmi = "RegisteredUser"}, kText, "Windows User"),
    constant({.wmi = "SizeStoredInPagingFiles"}, kUint64, "4194304"),
    constant({.wmi = "FreeSpaceInPagingFiles"}, kUint64, "4194304"),
    constant({.wmi = "SystemDirectory"}, kText, "C:\\Windows\\system32"),
    constant({.wmi = "WindowsDirectory"}, kText, "C:\\Windows"),
    constant({.wmi = "Status"}, kText, "OK"),
};

constexpr Property kProcessorProperties[] = {
    constant({.wmi = "DeviceID"}, kText, "CPU0"),
    {{.wmi = "Name"},
     kText,
     "The processor, by the node property `ProcessorProfile`.",
     [](const Object& host) -> Value {
       return "Simulated x86-64-v" +
              to_text(host.state().property(ObjectKind::kNode, host.key, "ProcessorProfile"));
     }},
    {{.wmi = "SystemName"}, kText, "The name of the node.", key_of},
    constant({.wmi = "NumberOfCores"}, kUint32, kLogicalProcessors),
    constant({.wmi = "NumberOfLogicalProcessors"}, kUint32, kLogicalProcessors),
    constant({.wmi = "LoadPercentage"}, kUint16, "0"),
    constant({.wmi = "MaxClockSpeed"}, kUint32, "2400"),
    constant({.wmi = "Manufacturer"}, kText, "failsim"),
    constant({.wmi = "SocketDesignation"}, kText, "CPU 0"),
    constant({.wmi = "Caption"}, kText, "Simulated x86-64"),
    constant({.wmi = "Description"}, kText, "Simulated x86-64"),
    constant({.wmi = "Architecture"}, kUint16, "9"),  // x64
    constant({.wmi = "AddressWidth"}, kUint16, "64"),
    constant({.wmi = "DataWidth"}, kUint16, "64"),
    constant({.wmi = "L2CacheSize"}, kUint32, "16384"),
    constant({.wmi = "L3CacheSize"}, kUint32, "32768"),
    // A running hypervisor hides these two extensions from its host.
    constant({.wmi = "SecondLevelAddressTranslationExtensions"}, kFlag, "false"),
    constant({.wmi = "VMMonitorModeExtensions"}, kFlag, "false"),
    constant({.wmi = "VirtualizationFirmwareEnabled"}, kFlag, "true"),
    constant({.wmi = "CurrentClockSpeed"}, kUint32, "2400"),
    constant({.wmi = "NumberOfEnabledCore"}, kUint32, kLogicalProcessors),
    constant({.wmi = "ThreadCount"}, kUint32, kLogicalProcessors),
    constant({.wmi = "Status"}, kText, "OK"),
};

Objects list_shares(const Snapshot& snapshot) {
  return record_objects(kShare, snapshot, host_of(snapshot), "SmbShare");
}

constexpr Property kShareProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the share.", key_of},
    {{.wmi = "Path"},
     kText,
     "The folder that is shared. Nothing serves it.",
     [](const Object& share) -> Value { return share.record->text("Path"); }},
    {{.wmi = "Type"},
     kUint32,
     "0 for a folder, or 2147483648 for an administrative share.",
     [](const Object& share) -> Value {
       return share.record->flag("Special") ? 0x8000'0000U : 0U;
     }},
};

Objects list_hot_fixes(const Snapshot& snapshot) {
  return record_objects(kHotFix, snapshot, host_of(snapshot), "HotFix");
}

constexpr Property kHotFixProperties[] = {
    {{.wmi = "HotFixID"}, kText, "The ID of the update.", key_of},
    {{.wmi = "InstalledOn"},
     kText,
     "The date of the installation.",
     [](const Object& fix) -> Value { return fix.record->text("InstalledOn"); }},
    {{.wmi = "CSName"}, kText, "The name of the node.", name_of_node},
    constant({.wmi = "Description"}, kText, "Security Update"),
    constant({.wmi = "InstalledBy"}, kText, "NT AUTHORITY\\SYSTEM"),
};
constexpr std::string_view kHotFixKey[] = {"HotFixID"};

}  // namespace

const WindowsRelease& windows_release(const ClusterState& state) {
  // Before 2016, the build stood in the place of the upgrade version.
  static constexpr WindowsRelease kReleases[] = {
      {"2012R2", "2012 R2", 6, 3, 9600, 5, 8, 9600, 2012},
      {"2016", "2016", 10, 0, 14393, 8, 9, 8, 2016},
      {"2019", "2019", 10, 0, 17763, 9, 10, 3, 2019},
      {"2022", "2022", 10, 0, 20348, 10, 11, 4, 2022},
      {"2025", "2025", 10, 0, 26100, 12, 12, 6, 2025}};
  return *std::ranges::find(kReleases, state.profile().year, &WindowsRelease::year);
}

std::uint64_t free_host_memory(const Object& host) {
  const std::uint64_t total = host.node->memory_bytes();
  return total - std::min(total, host.state().memory_in_use(host.node->id()));
}

const pb::Node& host_of(const Snapshot& snapshot) {
  if (snapshot.computer != kNoNode) return *snapshot.state.node(snapshot.computer);
  for (const auto& [id, node] : snapshot.state.nodes()) {
    if (node->state() == pb::NODE_UP) return *node;
  }
  return *snapshot.state.nodes().begin()->second;
}

const Class kHypervHost = {
    .help = "The node, as the computer system that hosts the VMs.",
    .list = host_objects<kHypervHost>,
    .properties = kHypervHostProperties,
    .wmi = {kVirtualization, "Msvm_ComputerSystem", kSystemKeys},
};

const Class kComputerSystem = {
    .help = "The node as a computer.",
    .list = host_objects<kComputerSystem>,
    .properties = kComputerSystemProperties,
    .wmi = {kCimv2, "Win32_ComputerSystem", kNameKey},
};

const Class kComputerSystemProduct = {
    .help = "The hardware of the node.",
    .list = host_objects<kComputerSystemProduct>,
    .properties = kProductProperties,
    .wmi = {kCimv2, "Win32_ComputerSystemProduct", kNameKey},
};

const Class kOperatingSystem = {
    .help = "The operating system of the node.",
    .list = host_objects<kOperatingSystem>,
    .properties = kOperatingSystemProperties,
    .wmi = {kCimv2, "Win32_OperatingSystem"},
};

const Class kProcessor = {
    .help = "The processor of the node.",
    .list = host_objects<kProcessor>,
    .properties = kProcessorProperties,
    .wmi = {kCimv2, "Win32_Processor", kDeviceIdKey},
};

const Class kShare = {
    .help = "A file share of the node, from its records of the class `SmbShare`.",
    .list = list_shares,
    .properties = kShareProperties,
    .wmi = {kCimv2, "Win32_Share", kNameKey},
};

const Class kHotFix = {
    .help = "An installed update, from the records of the class `HotFix`.",
    .list = list_hot_fixes,
    .properties = kHotFixProperties,
    .wmi = {kCimv2, "Win32_QuickFixEngineering", kHotFixKey},
};

}  // namespace failsim::model
