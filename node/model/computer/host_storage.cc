// The disks and volumes of a node, in the several WMI classes that Windows has for them.
#include <sstream>

#include "cluster/state/storage_spaces.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

Value partition_count(const Object& disk) {
  return has_partition(disk) ? 1U : 0U;
}

Value is_disk_offline(const Object& disk) {
  return (use_of(disk) & kClusterUses) == 0 && layout_of(disk, "IsOffline") == "True";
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

Value letter_with_colon(const Object& volume) {
  return folder_of_volume(volume);
}

template <const Class& kType, int kUses>
Objects list_mount_points(const Snapshot& snapshot) {
  Objects volumes = list_partitions<kType, kUses>(snapshot);
  std::erase_if(volumes, [](const Object& volume) { return folder_of_volume(volume).empty(); });
  return volumes;
}

Value mount_point(const Object& volume) {
  return folder_of_volume(volume) + "\\";
}

Value is_system_drive(const Object& volume) {
  return use_of(volume) == kSystemUse;
}

bool is_usable(const Object& volume) {
  return !is_shared(volume) || state_on(volume.state(), volume_named(volume.state(), volume.key),
                                        volume.node->id()) != pb::VOLUME_UNAVAILABLE;
}

constexpr Property kLogicalDiskProperties[] = {
    {{.wmi = "DeviceID"}, kText, "The drive letter.", letter_with_colon},
    {{.wmi = "Name"}, kText, "The drive letter.", letter_with_colon},
    {{.wmi = "Caption"}, kText, "The drive letter.", letter_with_colon},
    constant({.wmi = "Description"}, kText, "Local Fixed Disk"),
    constant({.wmi = "DriveType"}, kUint32, "3"),
    {{.wmi = "FileSystem"}, kText, "NTFS or ReFS.", file_system},
    {{.wmi = "VolumeName"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_node},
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
     [](const Object& volume) { return is_shared(volume) ? Value() : letter_with_colon(volume); }},
    {{.wmi = "Label"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS, ReFS or CSVFS.", file_system},
    {{.wmi = "Capacity"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "FreeSpace"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
    {{.wmi = "SystemVolume"}, kFlag, "True for the drive C:.", is_system_drive},
    {{.wmi = "BootVolume"}, kFlag, "True for the drive C:.", is_system_drive},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_node},
    constant({.wmi = "DriveType"}, kUint32, "3"),
    {{.wmi = "BlockSize"}, kUint64, "The allocation unit in bytes.", allocation_unit},
};

enum : std::uint16_t {
  kUnformatted = 0,
  kFat = 4,
  kFat32 = 6,
  kNtfs = 14,
  kRefs = 15,
  kCsvfsOnNtfs = 0x8000,
  kCsvfsOnRefs
};
constexpr std::uint32_t kFileSystems[] = {kUnformatted, kFat,         kFat32,      kNtfs,
                                          kRefs,        kCsvfsOnNtfs, kCsvfsOnRefs};
constexpr Enum kFileSystemType{
    "FileSystemType", Kind::kUint16, kFileSystems, [](std::uint32_t type) -> std::string {
      if (type == kUnformatted) return "Unknown";
      if (type < kNtfs) return type == kFat ? "FAT" : "FAT32";
      const std::string base = type == kNtfs || type == kCsvfsOnNtfs ? "NTFS" : "ReFS";
      return type >= kCsvfsOnNtfs ? "CSVFS_" + base : base;
    }};

Value file_system_type(const Object& volume) {
  const std::string name = layout_of(volume, "FileSystem", "NTFS");
  if (name.empty()) return kUnformatted;
  if (name.starts_with("FAT")) return name == "FAT" ? kFat : kFat32;
  if (name == "ReFS") return is_shared(volume) ? kCsvfsOnRefs : kRefs;
  return is_shared(volume) ? kCsvfsOnNtfs : kNtfs;
}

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

constexpr Property kDriveLetter = {{.wmi = "DriveLetter"},
                                   or_null(kText),
                                   "The drive letter. A shared volume has none.",
                                   drive_letter};

constexpr Property kStorageHealthProperty = {
    {.wmi = "HealthStatus"},
    one_of(kStorageHealth),
    "Unhealthy if the shared volume is Unavailable on the node.",
    [](const Object& volume) -> Value {
      return is_usable(volume) ? kStorageHealthy : kStorageUnhealthy;
    }};

Value health_of_volume(const Object& volume) {
  if (!is_usable(volume)) return kStorageUnhealthy;
  const ClusterState& state = volume.state();
  const bool is_degraded = is_shared(volume) && health_of(state, volume_named(state, volume.key)) !=
                                                    SpaceHealth::kHealthy;
  return is_degraded ? kStorageWarning : kStorageHealthy;
}

constexpr Property kStorageVolumeProperties[] = {
    {{.wmi = "UniqueId"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "Path"}, kText, "The path that contains the GUID of the volume.", device_path},
    kDriveLetter,
    {{.wmi = "FileSystemLabel"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS, ReFS or CSVFS.", file_system},
    {{.wmi = "FileSystemType"}, one_of(kFileSystemType), "The file system.", file_system_type},
    {{.wmi = "HealthStatus"},
     one_of(kStorageHealth),
     "Unhealthy if the shared volume is Unavailable on the node, and Warning if it lacks copies.",
     health_of_volume},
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
  if (!folder_of_volume(partition).empty()) paths.insert(paths.begin(), mount_point(partition));
  return paths;
}

constexpr Property kStoragePartitionProperties[] = {
    {{.wmi = "DiskNumber"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "DiskId"}, kText, "The path of the disk.", disk_path},
    {{.wmi = "Guid"},
     kText,
     "The GUID of the volume.",
     [](const Object& partition) -> Value { return "{" + guid_of_volume(partition) + "}"; }},
    kDriveLetter,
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
    {{.wmi = "Location"},
     kText,
     "The path of a mounted virtual hard disk, or Integrated.",
     [](const Object& disk) -> Value {
       return use_of(disk) == kMountedUse ? disk.key : "Integrated";
     }},
    {{.wmi = "UniqueId"}, kText, "The GUID again.", guid_of_disk},
    {{.wmi = "SerialNumber"}, kText, "The GUID of the volume.", volume_guid},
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
    {{.wmi = "SerialNumber"}, kText, "The GUID of the volume.", volume_guid},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    kStorageHealthProperty,
    constant({.wmi = "OperationalStatus"}, kText, "OK"),
    constant({.wmi = "MediaType"}, one_of(kMediaType), "0"),
    constant({.wmi = "Usage"}, one_of(kDiskUsage), "1"),
    {{.wmi = "AllocatedSize"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    constant({.wmi = "BusType"}, one_of(kBusType), "10"),
    constant({.wmi = "CanPool"}, kFlag, "false"),
};

constexpr std::string_view kNumberKey[] = {"Number"};
constexpr std::string_view kDiskNumberKey[] = {"DiskNumber"};

}  // namespace

const Class kLogicalDisk = {
    .help = "A volume that has a drive letter. Files do not reduce its free space.",
    .list = list_mount_points<kLogicalDisk, kAllUses & ~kSharedUse>,
    .properties = kLogicalDiskProperties,
    .wmi = {kCimv2, "Win32_LogicalDisk", kDeviceIdKey},
};

const Class kWin32Volume = {
    .help = "A volume that has a drive letter, or a Cluster Shared Volume.",
    .list = list_mount_points<kWin32Volume, kAllUses>,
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

}  // namespace failsim::model
