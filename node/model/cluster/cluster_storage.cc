// The disks, partitions and Cluster Shared Volumes in the WMI namespace of the cluster.
#include <array>
#include <utility>

#include "cluster/base/joined.h"
#include "cluster/base/units.h"
#include "cluster/property/property_table.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/resource_defaults.h"
#include "cluster/state/volumes.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

Value name_as_resource(const Object& disk) {
  return resource_name_of_volume(disk.state(), disk.key);
}

constexpr Property kClusterDiskProperties[] = {
    {{.wmi = "Id"}, kText, "A GUID that is derived from the name of the volume.", guid_of_disk},
    {{.wmi = "GptGuid"}, kText, "The same GUID.", guid_of_disk},
    {{.wmi = "Number"}, kUint32, "The number of the disk.", disk_number},
    {{.wmi = "Name"}, kText, "The name of the disk as a resource.", name_as_resource},
    {{.wmi = "Size"}, kUint64, "The size in bytes.", in_units<total_bytes>},
};

constexpr Property kClusterPartitionProperties[] = {
    {{.wmi = "Path"}, kText, "The path that contains the GUID of the volume.", device_path},
    {{.wmi = "VolumeGuid"}, kText, "The GUID of the volume.", volume_guid},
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

// A volume does not store these common properties of resources, so it shows their defaults.
constexpr std::string_view kResourcePolicies[] = {
    "DeadlockTimeout", "IsAlivePollInterval", "LooksAlivePollInterval",
    "PendingTimeout",  "RestartAction",       "RestartDelay",
    "RestartPeriod",   "RestartThreshold",    "RetryPeriodOnFailure"};

template <std::size_t kRow>
Value default_policy(const Object& volume) {
  return default_in_release(volume.state(), *find(ObjectKind::kResource, kResourcePolicies[kRow]),
                            kPhysicalDisk)
      .number();
}

constexpr auto kDefaultPolicies = []<std::size_t... kRows>(std::index_sequence<kRows...>) {
  return std::array{Property{{.wmi = kResourcePolicies[kRows]},
                             kUint32,
                             "The default of a resource. It has no effect on the volume.",
                             default_policy<kRows>}...};
}
(std::make_index_sequence<std::size(kResourcePolicies)>());

constexpr Property kOwnVolumeProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the volume as a resource.", name_as_resource},
    {{.wmi = "State"},
     kUint32,
     "3 Offline while the volume is Unavailable, and otherwise 2 Online.",
     volume_resource_state},
    {{.wmi = "OwnerNode"}, kText, "The coordinator node.", volume_resource_owner},
    {{.wmi = "OwnerGroup"},
     kText,
     "The GUID of the volume, as the name of its hidden group.",
     volume_guid},
    {{.wmi = "Id"}, kText, "The GUID of the volume.", volume_guid},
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
    constant({.wmi = "ResourceType"}, kText, kPhysicalDisk),
    constant({.wmi = "CoreResource"}, kFlag, "false"),
    constant({.wmi = "Description"}, kText, ""),
    constant({.wmi = "IsClusterSharedVolume"}, kFlag, "true"),
};
constexpr auto kVolumeResourceProperties = joined(kOwnVolumeProperties, kDefaultPolicies);
constexpr Association kVolumeResourceAssociations[] = {
    {"MSCluster_NodeToActiveResource", kPart, kWhole, &kNode, volume_resource_owner},
    {"MSCluster_ResourceToDisk", kWhole, kPart, &kClusterDisk, key_of}};

constexpr std::string_view kDiskIdKey[] = {"Id"};
constexpr std::string_view kPathKey[] = {"Path"};
constexpr Association kClusterDiskAssociations[] = {
    {"MSCluster_DiskToDiskPartition", kWhole, kPart, &kClusterPartition, key_of}};

}  // namespace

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
