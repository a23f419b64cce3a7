// The disks and volumes of a node, in the several WMI classes that Windows has for them.
//
// Disk 0 holds the drive C:. Next come the disks of the Cluster Shared Volumes, the Physical Disk
// resources and the available disks, each with at most one partition. Object::part is the number
// of the disk.
#include <algorithm>
#include <sstream>

#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/model/classes.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/configuration.h"

namespace failsim::model {
namespace {

constexpr std::string_view kStorageSpace = "root/microsoft/windows/storage";
constexpr std::uint64_t kSystemDriveBytes = 128 * kGibibyte;
constexpr std::uint64_t kSystemDriveFreeBytes = 96 * kGibibyte;

enum DiskUse : std::uint8_t { kSystemUse = 1, kSharedUse = 2, kResourceUse = 4, kNoUse = 8 };
constexpr int kClusterUses = kSharedUse | kResourceUse;
constexpr int kAllUses = kSystemUse | kClusterUses | kNoUse;

template <const Class& kType, int kUses>
Objects list_host_volumes(const Snapshot& snapshot) {
  Objects disks;
  int number = 0;
  const auto add = [&](DiskUse use, const std::string& key) {
    Object disk = {.type = &kType,
                   .snapshot = &snapshot,
                   .key = key,
                   .node = &host_of(snapshot),
                   .part = number++};
    if (use == kResourceUse) disk.resource = resource_named(snapshot.state, key);
    if ((use & kUses) != 0) disks.push_back(std::move(disk));
  };
  add(kSystemUse, "C:");
  for (const std::string& name : volume_names(snapshot.state)) add(kSharedUse, name);
  for (const auto& [name, resource] : snapshot.state.resources()) {
    if (resource->type() == kPhysicalDisk) add(kResourceUse, name);
  }
  for (const std::string& name : configuration_names(snapshot.state, ObjectKind::kAvailableDisk))
    add(kNoUse, name);
  return disks;
}

DiskUse use_of(const Object& disk) {
  if (disk.part == 0) return kSystemUse;
  if (!disk.resource.name.empty()) return kResourceUse;
  return disk.state().has(ObjectKind::kVolume, disk.key) ? kSharedUse : kNoUse;
}

bool is_shared(const Object& volume) {
  return use_of(volume) == kSharedUse;
}

// Returns an entry of the property DiskLayout.
std::string layout_of(const Object& disk, std::string_view name, std::string_view usual = "") {
  const DiskUse use = use_of(disk);
  if (use == kSystemUse) return std::string(usual);
  const ObjectKind unshared = use == kNoUse ? ObjectKind::kAvailableDisk : ObjectKind::kResource;
  return list_entry(disk.state(), {use == kSharedUse ? ObjectKind::kVolume : unshared, disk.key},
                    "DiskLayout", name, usual);
}

bool has_partition(const Object& disk) {
  return layout_of(disk, "PartitionStyle") != "RAW" && layout_of(disk, "Partitions") != "0";
}

Value partition_count(const Object& disk) {
  return has_partition(disk) ? 1U : 0U;
}

template <const Class& kType, int kUses>
Objects list_partitions(const Snapshot& snapshot) {
  Objects partitions = list_host_volumes<kType, kUses>(snapshot);
  std::erase_if(partitions, [](const Object& disk) { return !has_partition(disk); });
  return partitions;
}

Value is_disk_offline(const Object& disk) {
  return use_of(disk) == kNoUse && layout_of(disk, "IsOffline") == "True";
}

Value drive_letter(const Object& volume) {
  if (use_of(volume) == kSystemUse) return "C";
  const std::string letter = layout_of(volume, "DriveLetter");
  return is_shared(volume) || letter.empty() ? Value() : Value(letter);
}

Value allocation_unit(const Object& volume) {
  std::uint32_t bytes = 0;
  std::istringstream(layout_of(volume, "AllocationUnitSize", "4096")) >> bytes;
  return bytes;
}

std::uint64_t total_bytes(const Object& disk) {
  const ClusterState& state = disk.state();
  switch (use_of(disk)) {
    case kSystemUse:
      return kSystemDriveBytes;
    case kSharedUse:
      return capacity_of(state, disk.key);
    case kResourceUse:
      return state.property(ObjectKind::kResource, disk.key, "DiskSize").number() * kMebibyte;
    default:
      return state.property(ObjectKind::kAvailableDisk, disk.key, "Size").number() * kMebibyte;
  }
}

std::uint64_t free_bytes(const Object& volume) {
  if (use_of(volume) == kSystemUse) return kSystemDriveFreeBytes;
  return is_shared(volume) ? bytes_free(volume.state(), volume.key) : total_bytes(volume);
}

template <std::uint64_t (*kBytes)(const Object&), std::uint64_t kUnit = 1>
Value in_units(const Object& volume) {
  return kBytes(volume) / kUnit;
}

// A shared volume has the Id of its object in PowerShell.
std::string guid_of_volume(const Object& volume) {
  if (use_of(volume) == kSystemUse)
    return derived_guid(volume.state(), "SystemDrive", volume.node->name());
  return derived_guid(volume.state(), "ClusterSharedVolume", volume.key);
}

Value device_path(const Object& volume) {
  return R"(\\?\Volume{)" + guid_of_volume(volume) + R"(}\)";
}

std::string folder_of_volume(const Object& volume) {
  return is_shared(volume) ? std::string(kVolumesRoot) + "\\" + volume.key : "C:";
}

Value mount_point(const Object& volume) {
  return folder_of_volume(volume) + "\\";
}

Value name_as_resource(const Object& disk) {
  return volume_resource_name(disk.key);
}

Value volume_label(const Object& volume) {
  if (use_of(volume) == kSystemUse) return "System";
  return layout_of(volume, "Label", volume_resource_name(volume.key));
}

Value file_system(const Object& volume) {
  return is_shared(volume) ? "CSVFS" : layout_of(volume, "FileSystem", "NTFS");
}

Value is_system_drive(const Object& volume) {
  return use_of(volume) == kSystemUse;
}

Value disk_number(const Object& disk) {
  return static_cast<std::uint32_t>(disk.part);
}

Value name_of_host(const Object& volume) {
  return volume.node->name();
}

bool is_usable(const Object& volume) {
  return !is_shared(volume) || state_on(volume.state(), volume_named(volume.state(), volume.key),
                                        volume.node->id()) != pb::VOLUME_UNAVAILABLE;
}

constexpr Property kLogicalDiskProperties[] = {
    {{.wmi = "DeviceID"}, kText, "The drive letter.", key_of},
    {{.wmi = "Name"}, kText, "The drive letter.", key_of},
    {{.wmi = "Caption"}, kText, "The drive letter.", key_of},
    constant({.wmi = "Description"}, kText, "Local Fixed Disk"),
    constant({.wmi = "DriveType"}, kUint32, "3"),
    {{.wmi = "FileSystem"}, kText, "NTFS.", file_system},
    {{.wmi = "VolumeName"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_host},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "FreeSpace"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
};

constexpr Property kWin32VolumeProperties[] = {
    {{.wmi = "DeviceID"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "Name"}, kText, "The mount point.", mount_point},
    {{.wmi = "Caption"}, kText, "The mount point.", mount_point},
    {{.wmi = "DriveLetter"},
     or_null(kText),
     "The drive letter. A shared volume has none.",
     [](const Object& volume) { return is_shared(volume) ? Value() : Value(volume.key); }},
    {{.wmi = "Label"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS, ReFS or CSVFS.", file_system},
    {{.wmi = "Capacity"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "FreeSpace"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
    {{.wmi = "SystemVolume"}, kFlag, "True for the drive C:.", is_system_drive},
    {{.wmi = "BootVolume"}, kFlag, "True for the drive C:.", is_system_drive},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_host},
    constant({.wmi = "DriveType"}, kUint32, "3"),
    {{.wmi = "BlockSize"}, kUint64, "The allocation unit in bytes.", allocation_unit},
};

enum : std::uint16_t {
  kUnformatted = 0,
  kNtfs = 14,
  kRefs = 15,
  kCsvfsOnNtfs = 0x8000,
  kCsvfsOnRefs
};
constexpr std::uint32_t kFileSystems[] = {kUnformatted, kNtfs, kRefs, kCsvfsOnNtfs, kCsvfsOnRefs};
constexpr Enum kFileSystemType{
    "FileSystemType", Kind::kUint16, kFileSystems, [](std::uint32_t type) -> std::string {
      if (type == kUnformatted) return "Unknown";
      const std::string base = type == kNtfs || type == kCsvfsOnNtfs ? "NTFS" : "ReFS";
      return type >= kCsvfsOnNtfs ? "CSVFS_" + base : base;
    }};

Value file_system_type(const Object& volume) {
  const std::string name = layout_of(volume, "FileSystem", "NTFS");
  if (name.empty()) return kUnformatted;
  if (name == "ReFS") return is_shared(volume) ? kCsvfsOnRefs : kRefs;
  return is_shared(volume) ? kCsvfsOnNtfs : kNtfs;
}

constexpr std::uint32_t kStorageHealthy = 0;
constexpr std::uint32_t kStorageUnhealthy = 2;
constexpr std::uint32_t kStorageHealths[] = {kStorageHealthy, kStorageUnhealthy};
constexpr Enum kStorageHealth{
    "HealthStatus", Kind::kUint16, kStorageHealths, [](std::uint32_t health) {
      return std::string(health == kStorageHealthy ? "Healthy" : "Unhealthy");
    }};
constexpr Enum kDriveType{"DriveType", Kind::kUint32, kRange<3, 3>,
                          [](std::uint32_t) { return std::string("Fixed"); }};
constexpr std::string_view kPartitionStyles[] = {"RAW", "MBR", "GPT"};
constexpr Enum kPartitionStyle{"PartitionStyle", Kind::kUint16, kRange<0, 2>,
                               word_from<0, kPartitionStyles>};

Value partition_style(const Object& disk) {
  const std::string style = layout_of(disk, "PartitionStyle");
  if (style == "RAW") return 0U;
  return style == "MBR" ? 1U : 2U;
}

constexpr Enum kBusType{"BusType", Kind::kUint16, kRange<10, 10>,
                        [](std::uint32_t) { return std::string("SAS"); }};
constexpr Enum kMediaType{"MediaType", Kind::kUint16, kRange<0, 0>,
                          [](std::uint32_t) { return std::string("Unspecified"); }};
constexpr Enum kDiskUsage{"Usage", Kind::kUint16, kRange<1, 1>,
                          [](std::uint32_t) { return std::string("Auto-Select"); }};

constexpr Property kStorageHealthProperty = {
    {.wmi = "HealthStatus"},
    one_of(kStorageHealth),
    "Unhealthy if the shared volume is Unavailable on the node.",
    [](const Object& volume) -> Value {
      return is_usable(volume) ? kStorageHealthy : kStorageUnhealthy;
    }};

constexpr Property kStorageVolumeProperties[] = {
    {{.wmi = "UniqueId"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "Path"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "DriveLetter"},
     or_null(kText),
     "The drive letter. A shared volume has none.",
     drive_letter},
    {{.wmi = "FileSystemLabel"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS, ReFS or CSVFS.", file_system},
    {{.wmi = "FileSystemType"}, one_of(kFileSystemType), "The file system.", file_system_type},
    kStorageHealthProperty,
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "SizeRemaining"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
    constant({.wmi = "DriveType"}, one_of(kDriveType), "3"),
    {{.wmi = "AllocationUnitSize"}, kUint32, "The allocation unit in bytes.", allocation_unit},
    constant({.wmi = "OperationalStatus"}, kText, "OK"),
};

Value disk_path(const Object& disk) {
  return R"(\\?\Disk)" + guid_of_disk(disk).text;
}

Value access_paths(const Object& partition) {
  std::vector<Value> paths = {device_path(partition)};
  if ((use_of(partition) & (kSystemUse | kSharedUse)) != 0)
    paths.insert(paths.begin(), mount_point(partition));
  return paths;
}

constexpr Property kStoragePartitionProperties[] = {
    {{.wmi = "DiskNumber"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "DiskId"}, kText, "The path of the disk.", disk_path},
    {{.wmi = "Guid"},
     kText,
     "The GUID of the volume.",
     [](const Object& partition) -> Value { return "{" + guid_of_volume(partition) + "}"; }},
    {{.wmi = "DriveLetter"},
     or_null(kText),
     "The drive letter. A shared volume has none.",
     drive_letter},
    {{.wmi = "AccessPaths"},
     many(kText),
     "The mount point, and the path with the GUID of the volume.",
     access_paths},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "IsBoot"}, kFlag, "True for the drive C:.", is_system_drive},
    constant({.wmi = "PartitionNumber"}, kUint32, "1"),
    constant({.wmi = "Offset"}, kUint64, "1048576"),
    constant({.wmi = "Type"}, kText, "Basic"),
    {{.wmi = "IsOffline"}, kFlag, "True if the disk is offline.", is_disk_offline},
};

constexpr Property kDiskDriveProperties[] = {
    {{.wmi = "DeviceID"},
     kText,
     "The name of the device.",
     [](const Object& disk) -> Value {
       return R"(\\.\PHYSICALDRIVE)" + std::to_string(disk.part);
     }},
    {{.wmi = "Index"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    constant({.wmi = "Model"}, kText, "failsim disk"),
    constant({.wmi = "Caption"}, kText, "failsim disk"),
    constant({.wmi = "InterfaceType"}, kText, "SCSI"),
    {{.wmi = "Partitions"}, kUint32, "0 or 1.", partition_count},
    constant({.wmi = "Status"}, kText, "OK"),
};

constexpr Property kDiskPartitionProperties[] = {
    {{.wmi = "DeviceID"},
     kText,
     "The numbers of the disk and the partition.",
     [](const Object& partition) -> Value {
       return "Disk #" + std::to_string(partition.part) + ", Partition #0";
     }},
    {{.wmi = "DiskIndex"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    constant({.wmi = "Index"}, kUint32, "0"),
};
constexpr Association kDiskPartitionAssociations[] = {
    {"Win32_DiskDriveToDiskPartition", "Dependent", "Antecedent", &kDiskDrive, key_of},
    {"Win32_LogicalDiskToPartition", "Antecedent", "Dependent", &kLogicalDisk, key_of}};

constexpr Property kStorageDiskProperties[] = {
    {{.wmi = "Number"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Guid"}, kText, "A GUID that is derived from the name of the volume.", guid_of_disk},
    constant({.wmi = "FriendlyName"}, kText, "failsim disk"),
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "AllocatedSize"},
     kUint64,
     "The size of the partition in bytes.",
     [](const Object& disk) -> Value { return has_partition(disk) ? total_bytes(disk) : 0; }},
    kStorageHealthProperty,
    {{.wmi = "IsBoot"}, kFlag, "True for the disk of the drive C:.", is_system_drive},
    {{.wmi = "IsSystem"}, kFlag, "True for the disk of the drive C:.", is_system_drive},
    {{.wmi = "IsClustered"},
     kFlag,
     "True for a shared volume or a Physical Disk resource.",
     [](const Object& disk) -> Value { return (use_of(disk) & kClusterUses) != 0; }},
    {{.wmi = "PartitionStyle"},
     one_of(kPartitionStyle),
     "RAW until the disk is initialised.",
     partition_style},
    {{.wmi = "NumberOfPartitions"}, kUint32, "0 or 1.", partition_count},
    constant({.wmi = "LogicalSectorSize"}, kUint32, "512"),
    constant({.wmi = "PhysicalSectorSize"}, kUint32, "4096"),
    {{.wmi = "Path"}, kText, "The path of the disk.", disk_path},
    {{.wmi = "UniqueId"}, kText, "The GUID again.", guid_of_disk},
    {{.wmi = "SerialNumber"},
     kText,
     "The GUID of the volume.",
     [](const Object& disk) -> Value { return guid_of_volume(disk); }},
    {{.wmi = "OperationalStatus"},
     kText,
     "Online or Offline.",
     [](const Object& disk) -> Value {
       return is_disk_offline(disk).number != 0 ? "Offline" : "Online";
     }},
    {{.wmi = "IsOffline"},
     kFlag,
     "True for an available disk that a script has taken offline.",
     is_disk_offline},
    {{.wmi = "IsReadOnly"},
     kFlag,
     "True if a script has made the disk read-only.",
     [](const Object& disk) -> Value { return layout_of(disk, "IsReadOnly") == "True"; }},
    constant({.wmi = "BusType"}, one_of(kBusType), "10"),
};

constexpr Property kPhysicalDiskProperties[] = {
    {{.wmi = "UniqueId"}, kText, "The GUID of the disk.", guid_of_disk},
    {{.wmi = "DeviceId"},
     kText,
     "The number of the disk.",
     [](const Object& disk) -> Value { return std::to_string(disk.part); }},
    constant({.wmi = "FriendlyName"}, kText, "failsim disk"),
    {{.wmi = "SerialNumber"},
     kText,
     "The GUID of the volume.",
     [](const Object& disk) -> Value { return guid_of_volume(disk); }},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    kStorageHealthProperty,
    constant({.wmi = "OperationalStatus"}, kText, "OK"),
    constant({.wmi = "MediaType"}, one_of(kMediaType), "0"),
    constant({.wmi = "Usage"}, one_of(kDiskUsage), "1"),
    {{.wmi = "AllocatedSize"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    constant({.wmi = "BusType"}, one_of(kBusType), "10"),
    constant({.wmi = "CanPool"}, kFlag, "false"),
};

constexpr Property kClusterDiskProperties[] = {
    {{.wmi = "Id"}, kText, "A GUID that is derived from the name of the volume.", guid_of_disk},
    {{.wmi = "GptGuid"}, kText, "The same GUID.", guid_of_disk},
    {{.wmi = "Number"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Name"}, kText, "The name of the disk as a resource.", name_as_resource},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
};

constexpr Property kClusterPartitionProperties[] = {
    {{.wmi = "Path"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "VolumeGuid"},
     kText,
     "The GUID of the volume.",
     [](const Object& volume) -> Value { return guid_of_volume(volume); }},
    {{.wmi = "MountPoints"},
     many(kText),
     "The folder of a shared volume.",
     [](const Object& volume) -> Value {
       return is_shared(volume) ? std::vector{folder_of_volume(volume)}
                                : std::vector<std::string>();
     }},
    {{.wmi = "VolumeLabel"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS, ReFS or CSVFS.", file_system},
    {{.wmi = "TotalSize"}, kUint32, "The size in MiB.", in_units<total_bytes, kMebibyte>},
    {{.wmi = "FreeSpace"}, kUint32, "The free space in MiB.", in_units<free_bytes, kMebibyte>},
    constant({.wmi = "PartitionNumber"}, kUint32, "1"),
};

Value fault_state(const Object& volume) {
  switch (volume.state().property(ObjectKind::kVolume, volume.key, "State").number()) {
    case pb::VOLUME_UNAVAILABLE:
      return 2U;
    case pb::VOLUME_ACTIVE_VOLUME_REDIRECTED:
      return 1U;
    default:
      return 0U;
  }
}

constexpr Property kMountedVolumeProperties[] = {
    {{.wmi = "Name"},
     kText,
     "The mount point.",
     [](const Object& volume) -> Value { return folder_of_volume(volume); }},
    {{.wmi = "VolumeName"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "FaultState"},
     kUint32,
     "0 No Faults, 1 Redirected Access or 2 No Access.",
     fault_state},
    constant({.wmi = "BackupState"}, kUint32, "0"),
};

Value volume_resource_state(const Object& volume) {
  return volume.state().property(ObjectKind::kVolume, volume.key, "State").number() ==
                 pb::VOLUME_UNAVAILABLE
             ? pb::RESOURCE_OFFLINE
             : pb::RESOURCE_ONLINE;
}

Value volume_resource_owner(const Object& volume) {
  return volume.state().property(ObjectKind::kVolume, volume.key, "OwnerNode").text();
}

constexpr Property kVolumeResourceProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the volume as a resource.", name_as_resource},
    {{.wmi = "State"},
     kUint32,
     "3 Offline while the volume is Unavailable, and otherwise 2 Online.",
     volume_resource_state},
    {{.wmi = "OwnerNode"}, kText, "The coordinator node.", volume_resource_owner},
    {{.wmi = "OwnerGroup"},
     kText,
     "The GUID of the volume, as the name of its hidden group.",
     [](const Object& volume) -> Value { return guid_of_volume(volume); }},
    {{.wmi = "Id"},
     kText,
     "The GUID of the volume.",
     [](const Object& volume) -> Value { return guid_of_volume(volume); }},
    {{.wmi = "StatusInformation"},
     kUint64,
     "1 in maintenance mode, 2 with redirected access, and otherwise 0.",
     [](const Object& volume) -> Value {
       const auto setting = [&volume](std::string_view name) {
         return volume.state().property(ObjectKind::kVolume, volume.key, name).number();
       };
       return setting("MaintenanceMode") != 0 ? 1 : 2 * setting("RedirectedAccess");
     }},
    constant({.wmi = "Type"}, kText, kPhysicalDisk),
    constant({.wmi = "CoreResource"}, kFlag, "false"),
    constant({.wmi = "Description"}, kText, ""),
    constant({.wmi = "RestartAction"}, kUint32, "2"),
    constant({.wmi = "IsClusterSharedVolume"}, kFlag, "true"),
};
constexpr Association kVolumeResourceAssociations[] = {
    {"MSCluster_NodeToActiveResource", kPart, kWhole, &kNode, volume_resource_owner},
    {"MSCluster_ResourceToDisk", kWhole, kPart, &kClusterDisk, key_of}};

constexpr std::string_view kUniqueIdKey[] = {"UniqueId"};
constexpr std::string_view kNumberKey[] = {"Number"};
constexpr std::string_view kDiskNumberKey[] = {"DiskNumber"};
constexpr std::string_view kDiskIdKey[] = {"Id"};
constexpr std::string_view kPathKey[] = {"Path"};
constexpr Association kClusterDiskAssociations[] = {
    {"MSCluster_DiskToDiskPartition", kWhole, kPart, &kClusterPartition, key_of}};

}  // namespace

Value guid_of_disk(const Object& disk) {
  return "{" + derived_guid(disk.state(), "Disk", guid_of_volume(disk)) + "}";
}

const Class kLogicalDisk = {
    .help = "The system drive of the node. Its sizes are constant.",
    .list = list_host_volumes<kLogicalDisk, kSystemUse>,
    .properties = kLogicalDiskProperties,
    .wmi = {kCimv2, "Win32_LogicalDisk", kDeviceIdKey},
};

const Class kWin32Volume = {
    .help = "The system drive of the node, or a Cluster Shared Volume.",
    .list = list_host_volumes<kWin32Volume, kSystemUse | kSharedUse>,
    .properties = kWin32VolumeProperties,
    .wmi = {kCimv2, "Win32_Volume", kDeviceIdKey},
};

const Class kStorageVolume = {
    .help = "The volume on a partition, as `Get-Volume` shows it.",
    .list = list_partitions<kStorageVolume, kAllUses>,
    .properties = kStorageVolumeProperties,
    .wmi = {kStorageSpace, "MSFT_Volume", kUniqueIdKey},
};

const Class kStorageDisk = {
    .help = "A disk, as `Get-Disk` shows it.",
    .list = list_host_volumes<kStorageDisk, kAllUses>,
    .properties = kStorageDiskProperties,
    .wmi = {kStorageSpace, "MSFT_Disk", kNumberKey},
};

const Class kStoragePhysicalDisk = {
    .help = "A disk, as `Get-PhysicalDisk` shows it.",
    .list = list_host_volumes<kStoragePhysicalDisk, kAllUses>,
    .properties = kPhysicalDiskProperties,
    .wmi = {kStorageSpace, "MSFT_PhysicalDisk", kUniqueIdKey},
};

const Class kStorageVirtualDisk = {
    .help = "A virtual disk of Storage Spaces. There is none.",
    .list = [](const Snapshot&) { return Objects(); },
    .properties = kPhysicalDiskProperties,
    .wmi = {kStorageSpace, "MSFT_VirtualDisk", kUniqueIdKey},
};

const Class kStoragePool = {
    .help = "A pool of Storage Spaces. There is none.",
    .list = [](const Snapshot&) { return Objects(); },
    .properties = std::span(kPhysicalDiskProperties).first(1),
    .wmi = {kStorageSpace, "MSFT_StoragePool", kUniqueIdKey},
};

const Class kStoragePartition = {
    .help = "The partition of a disk, as `Get-Partition` shows it.",
    .list = list_partitions<kStoragePartition, kAllUses>,
    .properties = kStoragePartitionProperties,
    .wmi = {kStorageSpace, "MSFT_Partition", kDiskNumberKey},
};

const Class kDiskDrive = {
    .help = "A disk of the node.",
    .list = list_host_volumes<kDiskDrive, kAllUses>,
    .properties = kDiskDriveProperties,
    .wmi = {kCimv2, "Win32_DiskDrive", kDeviceIdKey},
};

const Class kDiskPartition = {
    .help = "The partition of a disk of the node.",
    .list = list_partitions<kDiskPartition, kAllUses>,
    .properties = kDiskPartitionProperties,
    .wmi = {kCimv2, "Win32_DiskPartition", kDeviceIdKey, {}, kDiskPartitionAssociations},
};

const Class kClusterDisk = {
    .help = "The disk of a Cluster Shared Volume or of a Physical Disk resource.",
    .list = list_host_volumes<kClusterDisk, kClusterUses>,
    .properties = kClusterDiskProperties,
    .wmi = {kMsCluster, "MSCluster_Disk", kDiskIdKey, {}, kClusterDiskAssociations},
};

const Class kVolumeResource = {
    .help = "A Cluster Shared Volume as a resource. Only WMI lists it with the other resources.",
    .list = list_host_volumes<kVolumeResource, kSharedUse>,
    .properties = kVolumeResourceProperties,
    .wmi = {kMsCluster, "MSCluster_Resource", kNameKey, {}, kVolumeResourceAssociations},
};

const Class kClusterPartition = {
    .help = "The partition of such a disk.",
    .list = list_partitions<kClusterPartition, kClusterUses>,
    .properties = kClusterPartitionProperties,
    .wmi = {kMsCluster, "MSCluster_DiskPartition", kPathKey},
};

const Class kMountedVolume = {
    .help = "A Cluster Shared Volume at its mount point.",
    .list = list_host_volumes<kMountedVolume, kSharedUse>,
    .properties = kMountedVolumeProperties,
    .wmi = {kMsCluster, "MSCluster_ClusterSharedVolume", kNameKey},
};

}  // namespace failsim::model
