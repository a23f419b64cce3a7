// The disks and volumes of a node, in the several WMI classes that Windows has for them.
//
// Disk 0 holds the drive C:, and each further disk holds one Cluster Shared Volume. Object::part is
// the number of the disk.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/model/classes.h"

namespace failsim::model {
namespace {

constexpr std::string_view kStorageSpace = "root/microsoft/windows/storage";
constexpr std::uint64_t kSystemDriveBytes = 128 * kGibibyte;
constexpr std::uint64_t kSystemDriveFreeBytes = 96 * kGibibyte;

template <const Class& kType, bool kWithSystemDrive, bool kWithSharedVolumes>
Objects list_host_volumes(const Snapshot& snapshot) {
  Object volume = {.type = &kType, .snapshot = &snapshot, .key = "C:", .node = &host_of(snapshot)};
  Objects volumes;
  if (kWithSystemDrive) volumes.push_back(volume);
  if (!kWithSharedVolumes) return volumes;
  for (std::string& name : volume_names(snapshot.state)) {
    volume.key = std::move(name);
    ++volume.part;
    volumes.push_back(volume);
  }
  return volumes;
}

bool is_shared(const Object& volume) {
  return volume.part != 0;
}

std::uint64_t total_bytes(const Object& volume) {
  return is_shared(volume) ? capacity_of(volume.state(), volume.key) : kSystemDriveBytes;
}

std::uint64_t free_bytes(const Object& volume) {
  if (!is_shared(volume)) return kSystemDriveFreeBytes;
  return total_bytes(volume) -
         std::min(total_bytes(volume), bytes_used(volume.state(), volume.key));
}

template <std::uint64_t (*kBytes)(const Object&), std::uint64_t kUnit = 1>
Value in_units(const Object& volume) {
  return kBytes(volume) / kUnit;
}

// A shared volume has the Id of its object in PowerShell.
std::string guid_of_volume(const Object& volume) {
  return is_shared(volume) ? derived_guid(volume.state(), "ClusterSharedVolume", volume.key)
                           : derived_guid(volume.state(), "SystemDrive", volume.node->name());
}

Value guid_of_disk(const Object& disk) {
  return "{" + derived_guid(disk.state(), "Disk", guid_of_volume(disk)) + "}";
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

Value volume_label(const Object& volume) {
  return is_shared(volume) ? volume.key : "System";
}

Value file_system(const Object& volume) {
  return is_shared(volume) ? "CSVFS" : "NTFS";
}

Value is_system_drive(const Object& volume) {
  return !is_shared(volume);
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
    {{.wmi = "FileSystem"}, kText, "NTFS or CSVFS.", file_system},
    {{.wmi = "Capacity"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "FreeSpace"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
    {{.wmi = "BootVolume"}, kFlag, "True for the drive C:.", is_system_drive},
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_host},
    constant({.wmi = "DriveType"}, kUint32, "3"),
    constant({.wmi = "BlockSize"}, kUint64, "4096"),
};

constexpr std::uint32_t kNtfs = 14;
constexpr std::uint32_t kCsvfsOnNtfs = 0x8000;
constexpr std::uint32_t kFileSystems[] = {kNtfs, kCsvfsOnNtfs};
constexpr Enum kFileSystemType{
    "FileSystemType", Kind::kUint16, kFileSystems,
    [](std::uint32_t type) { return std::string(type == kNtfs ? "NTFS" : "CSVFS_NTFS"); }};
constexpr std::uint32_t kStorageHealthy = 0;
constexpr std::uint32_t kStorageUnhealthy = 2;
constexpr std::uint32_t kStorageHealths[] = {kStorageHealthy, kStorageUnhealthy};
constexpr Enum kStorageHealth{
    "HealthStatus", Kind::kUint16, kStorageHealths, [](std::uint32_t health) {
      return std::string(health == kStorageHealthy ? "Healthy" : "Unhealthy");
    }};
constexpr Enum kDriveType{"DriveType", Kind::kUint32, kRange<3, 3>,
                          [](std::uint32_t) { return std::string("Fixed"); }};
constexpr Enum kPartitionStyle{"PartitionStyle", Kind::kUint16, kRange<2, 2>,
                               [](std::uint32_t) { return std::string("GPT"); }};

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
     [](const Object& volume) { return is_shared(volume) ? Value() : Value("C"); }},
    {{.wmi = "FileSystemLabel"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "NTFS or CSVFS.", file_system},
    {{.wmi = "FileSystemType"},
     one_of(kFileSystemType),
     "The file system.",
     [](const Object& volume) -> Value { return is_shared(volume) ? kCsvfsOnNtfs : kNtfs; }},
    kStorageHealthProperty,
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "SizeRemaining"}, kUint64, "The free space in bytes.", in_units<free_bytes>},
    constant({.wmi = "DriveType"}, one_of(kDriveType), "3"),
    constant({.wmi = "AllocationUnitSize"}, kUint32, "4096"),
};

constexpr Property kStorageDiskProperties[] = {
    {{.wmi = "Number"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Guid"}, kText, "A GUID that is derived from the name of the volume.", guid_of_disk},
    constant({.wmi = "FriendlyName"}, kText, "failsim disk"),
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    {{.wmi = "AllocatedSize"}, kUint64, "The size in bytes.", in_units<total_bytes>},
    kStorageHealthProperty,
    {{.wmi = "IsBoot"}, kFlag, "True for the disk of the drive C:.", is_system_drive},
    {{.wmi = "IsSystem"}, kFlag, "True for the disk of the drive C:.", is_system_drive},
    {{.wmi = "IsClustered"},
     kFlag,
     "True for the disk of a shared volume.",
     [](const Object& disk) -> Value { return is_shared(disk); }},
    constant({.wmi = "PartitionStyle"}, one_of(kPartitionStyle), "2"),
    constant({.wmi = "NumberOfPartitions"}, kUint32, "1"),
    constant({.wmi = "LogicalSectorSize"}, kUint32, "512"),
    constant({.wmi = "PhysicalSectorSize"}, kUint32, "4096"),
};

constexpr Property kClusterDiskProperties[] = {
    {{.wmi = "Id"}, kText, "A GUID that is derived from the name of the volume.", guid_of_disk},
    {{.wmi = "GptGuid"}, kText, "The same GUID.", guid_of_disk},
    {{.wmi = "Number"}, kUint32, "The number of the disk.", disk_number},
};

constexpr Property kClusterPartitionProperties[] = {
    {{.wmi = "Path"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "VolumeGuid"},
     kText,
     "The GUID of the volume.",
     [](const Object& volume) -> Value { return guid_of_volume(volume); }},
    {{.wmi = "VolumeLabel"}, kText, "The label of the volume.", volume_label},
    {{.wmi = "FileSystem"}, kText, "CSVFS.", file_system},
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

constexpr std::string_view kUniqueIdKey[] = {"UniqueId"};
constexpr std::string_view kNumberKey[] = {"Number"};
constexpr std::string_view kDiskIdKey[] = {"Id"};
constexpr std::string_view kPathKey[] = {"Path"};
constexpr Association kClusterDiskAssociations[] = {
    {"MSCluster_DiskToDiskPartition", kWhole, kPart, &kClusterPartition, key_of}};

}  // namespace

const Class kLogicalDisk = {
    .help = "The system drive of the node. Its sizes are constant.",
    .list = list_host_volumes<kLogicalDisk, true, false>,
    .properties = kLogicalDiskProperties,
    .wmi = {kCimv2, "Win32_LogicalDisk", kDeviceIdKey},
};

const Class kWin32Volume = {
    .help = "The system drive of the node, or a Cluster Shared Volume.",
    .list = list_host_volumes<kWin32Volume, true, true>,
    .properties = kWin32VolumeProperties,
    .wmi = {kCimv2, "Win32_Volume", kDeviceIdKey},
};

const Class kStorageVolume = {
    .help = "The system drive of the node, or a Cluster Shared Volume, as `Get-Volume` shows it.",
    .list = list_host_volumes<kStorageVolume, true, true>,
    .properties = kStorageVolumeProperties,
    .wmi = {kStorageSpace, "MSFT_Volume", kUniqueIdKey},
};

const Class kStorageDisk = {
    .help = "The disk of one volume, as `Get-Disk` shows it.",
    .list = list_host_volumes<kStorageDisk, true, true>,
    .properties = kStorageDiskProperties,
    .wmi = {kStorageSpace, "MSFT_Disk", kNumberKey},
};

const Class kClusterDisk = {
    .help = "The disk of a Cluster Shared Volume.",
    .list = list_host_volumes<kClusterDisk, false, true>,
    .properties = kClusterDiskProperties,
    .wmi = {kMsCluster, "MSCluster_Disk", kDiskIdKey, {}, kClusterDiskAssociations},
};

const Class kClusterPartition = {
    .help = "The partition of a Cluster Shared Volume.",
    .list = list_host_volumes<kClusterPartition, false, true>,
    .properties = kClusterPartitionProperties,
    .wmi = {kMsCluster, "MSCluster_DiskPartition", kPathKey},
};

const Class kMountedVolume = {
    .help = "A Cluster Shared Volume at its mount point.",
    .list = list_host_volumes<kMountedVolume, false, true>,
    .properties = kMountedVolumeProperties,
    .wmi = {kMsCluster, "MSCluster_ClusterSharedVolume", kNameKey},
};

}  // namespace failsim::model
