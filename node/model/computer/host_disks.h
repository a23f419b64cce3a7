// The disks that a node sees, for the classes that describe its storage.
//
// Disk 0 holds the drive C:. Next come the disks of the Cluster Shared Volumes, the Physical Disk
// resources, the available disks and the mounted virtual hard disks, each with at most one
// partition. One object stands for a disk, its partition and its volume. Object::part is the number
// of the disk.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/model/classes.h"

namespace failsim::model {

enum DiskUse : std::uint8_t {
  kSystemUse = 1,
  kSharedUse = 2,
  kResourceUse = 4,
  kNoUse = 8,
  kMountedUse = 16
};
inline constexpr int kClusterUses = kSharedUse | kResourceUse;
inline constexpr int kAllUses = kSystemUse | kClusterUses | kNoUse | kMountedUse;

inline constexpr std::string_view kUniqueIdKey[] = {"UniqueId"};

inline constexpr std::uint32_t kStorageHealthy = 0, kStorageWarning = 1, kStorageUnhealthy = 2,
                               kStorageUnknown = 5;
inline constexpr std::uint32_t kStorageHealths[] = {kStorageHealthy, kStorageWarning,
                                                    kStorageUnhealthy, kStorageUnknown};
inline constexpr std::string_view kStorageHealthNames[] = {"Healthy", "Warning", "Unhealthy",
                                                           "",        "",        "Unknown"};
inline constexpr Enum kStorageHealth{"HealthStatus", Kind::kUint16, kStorageHealths,
                                     word_from<0, kStorageHealthNames>};
inline constexpr Enum kBusType{"BusType", Kind::kUint16, kRange<10, 10>,
                               [](std::uint32_t) { return std::string("SAS"); }};
inline constexpr Enum kMediaType{"MediaType", Kind::kUint16, kRange<0, 0>,
                                 [](std::uint32_t) { return std::string("Unspecified"); }};
inline constexpr Enum kDiskUsage{"Usage", Kind::kUint16, kRange<1, 1>,
                                 [](std::uint32_t) { return std::string("Auto-Select"); }};

// The key of the objects of Storage Spaces Direct.
inline constexpr Property kSpacesId = {{.wmi = "UniqueId"},
                                       kText,
                                       "A GUID that is derived from the name.",
                                       [](const Object& object) -> Value {
                                         return derived_guid(object.state(), object.type->wmi.name,
                                                             object.key);
                                       }};

// `uses` is a set of DiskUse bits.
Objects host_disks(const Class& type, const Snapshot& snapshot, int uses);

DiskUse use_of(const Object& disk);
bool is_shared(const Object& volume);
// Returns an entry of the property DiskLayout.
std::string layout_of(const Object& disk, std::string_view name, std::string_view usual = "");
bool has_partition(const Object& disk);
std::uint64_t total_bytes(const Object& disk);
std::uint64_t free_bytes(const Object& volume);
// A shared volume has the Id of its object in PowerShell.
std::string guid_of_volume(const Object& volume);
// Returns the folder of a shared volume, a drive such as "C:", or an empty string.
std::string folder_of_volume(const Object& volume);
Value volume_guid(const Object& volume);
Value device_path(const Object& volume);
Value volume_label(const Object& volume);
Value file_system(const Object& volume);
Value disk_number(const Object& disk);

template <const Class& kType, int kUses>
Objects list_host_volumes(const Snapshot& snapshot) {
  return host_disks(kType, snapshot, kUses);
}

template <const Class& kType, int kUses>
Objects list_partitions(const Snapshot& snapshot) {
  Objects partitions = list_host_volumes<kType, kUses>(snapshot);
  std::erase_if(partitions, [](const Object& disk) { return !has_partition(disk); });
  return partitions;
}

template <std::uint64_t (*kBytes)(const Object&), std::uint64_t kUnit = 1>
Value in_units(const Object& volume) {
  return kBytes(volume) / kUnit;
}

// Returns the name of a volume as a cluster resource. With Storage Spaces Direct, that is the name
// of its virtual disk.
std::string resource_name_of_volume(const ClusterState& state, const std::string& volume);

}  // namespace failsim::model
