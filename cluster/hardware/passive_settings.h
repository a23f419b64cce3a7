// The Hyper-V settings that failsim stores for scripts, although they have no effect.
//
// Provisioning tools set dozens of tuning options and read them back. Each is one row here, and
// becomes a property of the object model. A VM, an adapter, a drive and a disk each store those of
// their settings that differ from the default, in one text such as "AllowTeaming=On|VmqWeight=0".
// Apply checks that text against this table, so a new row needs a new format.
// An adapter's ClusterMonitored is stored here too, although it acts (cluster/state/links.h).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "cluster/base/error.h"

namespace failsim::passive {

// The object that shows a setting. All parts up to kSecurity are stored with the VM. kContent is
// stored with the disk, but its settings are not properties of the disk.
enum class Part : std::uint8_t {
  kVm,
  kProcessor,
  kFirmware,
  kBios,
  kVideo,
  kPorts,
  kReplication,
  kSecurity,
  kAdapter,
  kDrive,
  kDisk,
  kContent
};

struct Choice {
  std::uint32_t number;
  std::string_view word;
};

// An enumeration of the Hyper-V module.
struct Choices {
  std::string_view name;
  std::span<const Choice> all;
};

struct Setting {
  enum class Form : std::uint8_t { kFlag, kNumber, kText, kChoice };

  Part part;
  Form form;
  std::string_view name;  // as the Hyper-V module spells the property
  std::string_view initial;
  std::uint64_t most = 0;
  const Choices* choices = nullptr;
};

inline constexpr Choice kOnOffWords[] = {{0, "On"}, {1, "Off"}};
inline constexpr Choice kErrorActionWords[] = {{0, "None"}, {1, "Pause"}};
inline constexpr Choice kConsoleWords[] = {{0, "Default"}, {1, "COM1"}, {2, "COM2"}, {3, "None"}};
inline constexpr Choice kProtocolWords[] = {{0, "IPv4"}, {1, "IPv6"}};
inline constexpr Choice kMirroringWords[] = {{0, "None"}, {1, "Destination"}, {2, "Source"}};
inline constexpr Choice kModerationWords[] = {{0, "Default"}, {1, "Adaptive"}, {2, "Off"},
                                              {100, "Low"},   {200, "Medium"}, {300, "High"}};
inline constexpr Choice kCacheWords[] = {{0, "Default"},
                                         {1, "WriteCacheEnabled"},
                                         {2, "WriteCacheAndFUAEnabled"},
                                         {3, "WriteCacheDisabled"}};
inline constexpr Choice kTransportWords[] = {{0, "VMBus"}, {1, "HvSocket"}};
inline constexpr Choice kResolutionWords[] = {{2, "Maximum"}, {3, "Single"}, {4, "Default"}};
inline constexpr Choice kReplicationStateWords[] = {{0, "Disabled"},
                                                    {1, "ReadyForInitialReplication"},
                                                    {2, "InitialReplicationInProgress"},
                                                    {4, "Replicating"},
                                                    {8, "Suspended"},
                                                    {9, "Error"},
                                                    {10, "WaitingForStartResynchronize"},
                                                    {11, "Resynchronizing"}};
inline constexpr Choice kReplicationLoginWords[] = {{1, "Kerberos"}, {2, "Certificate"}};

inline constexpr Choices kOnOff = {"OnOffState", kOnOffWords};
inline constexpr Choices kErrorAction = {"CriticalErrorAction", kErrorActionWords};
inline constexpr Choices kConsole = {"ConsoleModeType", kConsoleWords};
inline constexpr Choices kProtocol = {"IPProtocolPreference", kProtocolWords};
inline constexpr Choices kMirroring = {"VMNetworkAdapterPortMirroringMode", kMirroringWords};
inline constexpr Choices kModeration = {"IovInterruptModerationValue", kModerationWords};
inline constexpr Choices kCache = {"CacheAttributes", kCacheWords};
inline constexpr Choices kTransport = {"EnhancedSessionTransportType", kTransportWords};
inline constexpr Choices kResolution = {"ResolutionType", kResolutionWords};
inline constexpr Choices kReplicationState = {"VMReplicationState", kReplicationStateWords};
inline constexpr Choices kReplicationLogin = {"ReplicationAuthenticationType",
                                              kReplicationLoginWords};

inline constexpr std::uint64_t kAny32 = 0xFFFFFFFF;
inline constexpr std::uint64_t kAny64 = std::uint64_t{1} << 50;

constexpr Setting flag(Part part, std::string_view name, bool initial = false) {
  return {.part = part,
          .form = Setting::Form::kFlag,
          .name = name,
          .initial = initial ? "True" : "False"};
}
constexpr Setting number(Part part, std::string_view name, std::uint64_t most,
                         std::string_view initial = "0") {
  return {
      .part = part, .form = Setting::Form::kNumber, .name = name, .initial = initial, .most = most};
}
constexpr Setting text(Part part, std::string_view name, std::string_view initial = "") {
  return {.part = part, .form = Setting::Form::kText, .name = name, .initial = initial};
}
constexpr Setting choice(Part part, std::string_view name, const Choices& choices,
                         std::string_view initial) {
  return {.part = part,
          .form = Setting::Form::kChoice,
          .name = name,
          .initial = initial,
          .choices = &choices};
}

inline constexpr Setting kSettings[] = {
    choice(Part::kVm, "AutomaticCriticalErrorAction", kErrorAction, "Pause"),
    flag(Part::kVm, "GuestControlledCacheTypes"),
    number(Part::kVm, "HighMemoryMappedIoSpace", kAny64, "536870912"),
    choice(Part::kVm, "LockOnDisconnect", kOnOff, "Off"),
    number(Part::kVm, "LowMemoryMappedIoSpace", kAny32, "134217728"),
    text(Part::kVm, "SmartPagingFilePath"),
    text(Part::kVm, "SnapshotFileLocation"),
    flag(Part::kVm, "BatteryPassthroughEnabled", true),
    choice(Part::kVm, "EnhancedSessionTransportType", kTransport, "VMBus"),
    choice(Part::kVm, "ReplicationState", kReplicationState, "Disabled"),
    // The Unix time at which resource metering began, or 0 while it is disabled.
    number(Part::kVm, "MeteredSince", kAny64),

    flag(Part::kProcessor, "CompatibilityForOlderOperatingSystemsEnabled"),
    flag(Part::kProcessor, "EnableHostResourceProtection"),
    number(Part::kProcessor, "HwThreadCountPerCore", 64),
    number(Part::kProcessor, "MaximumCountPerNumaNode", 2048, "16"),
    number(Part::kProcessor, "MaximumCountPerNumaSocket", 64, "1"),

    // The devices that come first in the boot order, as the ends of their keys with commas between.
    text(Part::kFirmware, "BootDevices"),
    choice(Part::kFirmware, "ConsoleMode", kConsole, "Default"),
    choice(Part::kFirmware, "PauseAfterBootFailure", kOnOff, "Off"),
    choice(Part::kFirmware, "PreferredNetworkBootProtocol", kProtocol, "IPv4"),

    flag(Part::kBios, "NumLockEnabled"),
    text(Part::kBios, "StartupOrder", "CD,IDE,LegacyNetworkAdapter,Floppy"),

    choice(Part::kVideo, "ResolutionType", kResolution, "Default"),
    number(Part::kVideo, "HorizontalResolution", 0xFFFF, "1920"),
    number(Part::kVideo, "VerticalResolution", 0xFFFF, "1200"),

    text(Part::kPorts, "ComPath1"),
    text(Part::kPorts, "ComPath2"),
    choice(Part::kPorts, "ComDebuggerMode1", kOnOff, "On"),
    choice(Part::kPorts, "ComDebuggerMode2", kOnOff, "On"),
    number(Part::kPorts, "ScsiControllers", 4, "1"),

    text(Part::kReplication, "ReplicaServerName"),
    number(Part::kReplication, "ReplicaServerPort", 0xFFFF, "80"),
    choice(Part::kReplication, "AuthenticationType", kReplicationLogin, "Kerberos"),
    text(Part::kReplication, "CertificateThumbprint"),
    flag(Part::kReplication, "CompressionEnabled", true),
    flag(Part::kReplication, "AutoResynchronizeEnabled", true),
    number(Part::kReplication, "RecoveryHistory", 24),
    number(Part::kReplication, "ReplicationFrequencySec", 900, "300"),
    // The Unix time at which a cmdlet last changed the ReplicationState.
    number(Part::kReplication, "StateSince", kAny64),

    flag(Part::kSecurity, "EncryptStateAndVmMigrationTraffic"),
    flag(Part::kSecurity, "HasKeyProtector"),
    flag(Part::kSecurity, "TpmEnabled"),
    flag(Part::kSecurity, "VirtualizationBasedSecurityOptOut"),

    choice(Part::kAdapter, "AllowTeaming", kOnOff, "Off"),
    text(Part::kAdapter, "AllowedVlanIdList"),
    flag(Part::kAdapter, "ClusterMonitored", true),
    choice(Part::kAdapter, "DeviceNaming", kOnOff, "Off"),
    number(Part::kAdapter, "DynamicIPAddressLimit", kAny32),
    choice(Part::kAdapter, "FixSpeed10G", kOnOff, "Off"),
    choice(Part::kAdapter, "IeeePriorityTag", kOnOff, "Off"),
    choice(Part::kAdapter, "IovInterruptModeration", kModeration, "Default"),
    number(Part::kAdapter, "IovQueuePairsRequested", kAny32, "1"),
    number(Part::kAdapter, "IovWeight", 100),
    number(Part::kAdapter, "IPsecOffloadMaxSA", 4096, "512"),
    flag(Part::kAdapter, "IsLegacy"),
    number(Part::kAdapter, "MaximumBandwidth", kAny64),
    number(Part::kAdapter, "MinimumBandwidthAbsolute", kAny64),
    number(Part::kAdapter, "MinimumBandwidthWeight", 100),
    number(Part::kAdapter, "NativeVlanId", 4094),
    number(Part::kAdapter, "PacketDirectModerationCount", kAny32),
    number(Part::kAdapter, "PacketDirectModerationInterval", kAny32),
    number(Part::kAdapter, "PacketDirectNumProcs", kAny32),
    choice(Part::kAdapter, "PortMirroringMode", kMirroring, "None"),
    number(Part::kAdapter, "StormLimit", kAny32),
    text(Part::kAdapter, "TestReplicaPoolName"),
    text(Part::kAdapter, "TestReplicaSwitchName"),
    number(Part::kAdapter, "VirtualSubnetId", 16'777'215),
    flag(Part::kAdapter, "VmmqEnabledRequested", true),
    number(Part::kAdapter, "VmmqQueuePairsRequested", kAny32, "16"),
    number(Part::kAdapter, "VmqWeight", 100, "100"),
    flag(Part::kAdapter, "VrssEnabledRequested", true),

    number(Part::kDrive, "MaximumIOPS", kAny64),
    number(Part::kDrive, "MinimumIOPS", kAny64),
    text(Part::kDrive, "QosPolicyID", "00000000-0000-0000-0000-000000000000"),
    flag(Part::kDrive, "SupportPersistentReservations"),
    choice(Part::kDrive, "WriteHardeningMethod", kCache, "Default"),

    number(Part::kDisk, "BlockSize", 268'435'456, "33554432"),
    number(Part::kDisk, "LogicalSectorSize", 4096, "512"),
    number(Part::kDisk, "PhysicalSectorSize", 4096, "4096"),

    // The data that the own disk of a VM held when it became a created disk.
    number(Part::kContent, "WrittenBytes", kAny64),
    // The node that has mounted the disk, and the entries of the property DiskLayout.
    text(Part::kContent, "MountedOn"),
    text(Part::kContent, "PartitionStyle", "RAW"),
    text(Part::kContent, "Partitions"),
    text(Part::kContent, "FileSystem"),
    text(Part::kContent, "Label"),
    text(Part::kContent, "DriveLetter"),
    text(Part::kContent, "AllocationUnitSize"),
    text(Part::kContent, "IsOffline"),
    text(Part::kContent, "IsReadOnly"),
};

// Returns the text to store for `holder`, which is kVm, kAdapter, kDrive or kDisk. `changes` has
// the same form, but its names and words may be in any case.
Result<std::string> merged(Part holder, std::string_view stored, std::string_view changes);
// Returns kRevisionMismatch unless `stored` has the values that `expected` assigns.
std::optional<Error> check_expected(Part holder, std::string_view stored,
                                    std::string_view expected);
// Returns the value in a text that merged() has made.
std::string_view value_in(std::string_view stored, const Setting& setting);
// `name` must be that of a setting.
std::string_view value_in(std::string_view stored, std::string_view name);

}  // namespace failsim::passive
