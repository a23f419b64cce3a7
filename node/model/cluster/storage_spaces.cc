// The WMI classes of Storage Spaces Direct (cluster/state/storage_spaces.h). Each node has four
// disks in one pool, and each Cluster Shared Volume is a virtual disk.
#include "cluster/state/storage_spaces.h"

#include "cluster/base/units.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

constexpr int kPooledDisksPerNode = 4;
constexpr std::uint64_t kPooledDiskBytes = 8192 * kGibibyte;

struct StorageStatus {
  std::string_view operational = "OK";
  std::uint32_t health = kStorageHealthy;
};
constexpr StorageStatus kDegradedStorage = {"Degraded", kStorageWarning};

StorageStatus status_of_disks(const Object& disks) {
  const DiskService service = disk_service(disks.state(), *disks.node);
  if (service == DiskService::kInService) return {};
  return {service == DiskService::kLost ? "Lost Communication" : "In Maintenance Mode",
          kStorageWarning};
}

StorageStatus status_of_pool(const Object& pool) {
  if (!has_pool_quorum(pool.state())) return {"Read-only", kStorageUnknown};
  for (const auto& [id, node] : pool.state().nodes()) {
    if (disk_service(pool.state(), *node) >= DiskService::kMaintenance) return kDegradedStorage;
  }
  return {};
}

StorageStatus status_of_virtual_disk(const Object& disk) {
  constexpr StorageStatus kByHealth[] = {
      {}, {"InService", kStorageWarning}, kDegradedStorage, {"Detached", kStorageUnknown}};
  const SpaceHealth health = health_of(disk.state(), volume_named(disk.state(), disk.key));
  return kByHealth[static_cast<std::size_t>(health)];
}

StorageStatus status_of_subsystem(const Object& subsystem) {
  StorageStatus status;
  if (!subsystem.key.starts_with("Clustered")) return status;
  for (const Object& disk : kStorageVirtualDisk.list(*subsystem.snapshot)) {
    const pb::SharedVolume volume = volume_named(disk.state(), disk.key);
    if (volume.lacks_copies()) return {"Degraded", kStorageUnhealthy};
    if (!nodes_without_copy(disk.state(), volume).empty()) status = kDegradedStorage;
  }
  return status;
}

Value detached_reason(const Object& disk) {
  const pb::SharedVolume volume = volume_named(disk.state(), disk.key);
  if (volume.is_offline()) return "By Policy";
  if (!volume.lacks_copies()) return "None";
  return has_pool_quorum(disk.state()) ? "Incomplete" : "Majority Disks Unhealthy";
}

std::uint64_t data_copies(const Object& disk) {
  const Resiliency& resiliency = resiliency_of(disk.state(), disk.key);
  return resiliency.setting == "Parity" ? 1 : resiliency.minimum_nodes;
}

// Parity has the efficiency of its smallest layout, whatever the number of nodes is.
std::uint64_t pool_footprint(const Object& disk) {
  const Resiliency& resiliency = resiliency_of(disk.state(), disk.key);
  return capacity_of(disk.state(), disk.key) * resiliency.minimum_nodes /
         (resiliency.minimum_nodes - resiliency.tolerated_losses);
}

Objects list_virtual_disks(const Snapshot& snapshot) {
  if (!has_pool(snapshot.state)) return {};
  return objects_named(kStorageVirtualDisk, snapshot, volume_names(snapshot.state));
}

template <const Class& kType, int kPerNode>
Objects list_for_each_node(const Snapshot& snapshot) {
  Objects all;
  for (const Object& node : has_pool(snapshot.state) ? kNode.list(snapshot) : Objects()) {
    for (int slot = 0; slot < kPerNode; ++slot) {
      const std::string key =
          kPerNode == 1 ? node.key
                        : std::to_string((node.node->id() * 1000) + static_cast<NodeId>(slot));
      all.push_back({.type = &kType, .snapshot = &snapshot, .key = key, .node = node.node});
    }
  }
  return all;
}

std::string shown_cluster_name(const Snapshot& snapshot) {
  return read(kCluster, "name", kCluster.list(snapshot).front()).text;
}

Objects list_pools(const Snapshot& snapshot) {
  if (!has_pool(snapshot.state)) return {};
  return {{&kStoragePool, &snapshot, "S2D on " + shown_cluster_name(snapshot)}};
}

Objects list_subsystems(const Snapshot& snapshot) {
  Objects all = {{&kStorageSubsystem, &snapshot, "Windows Storage on " + host_of(snapshot).name()}};
  if (is_formed(snapshot.state))
    all.push_back({&kStorageSubsystem, &snapshot,
                   "Clustered Windows Storage on " + shown_cluster_name(snapshot)});
  return all;
}

Value pool_allocation(const Object& pool) {
  std::uint64_t bytes = 0;
  for (const Object& disk : list_virtual_disks(*pool.snapshot)) bytes += pool_footprint(disk);
  return bytes;
}

constexpr Property kSpacesName = {{.wmi = "FriendlyName"}, kText, "The name.", key_of};

template <StorageStatus (*kStatus)(const Object&)>
constexpr Property operational_status(std::string_view help) {
  return {{.wmi = "OperationalStatus"}, kText, help, [](const Object& object) -> Value {
            return std::string(kStatus(object).operational);
          }};
}

template <StorageStatus (*kStatus)(const Object&)>
constexpr Property kSpacesHealth = {
    {.wmi = "HealthStatus"},
    one_of(kStorageHealth),
    "Healthy if the OperationalStatus is OK.",
    [](const Object& object) -> Value { return kStatus(object).health; }};

constexpr Property kDiskStatus = operational_status<status_of_disks>(
    "OK, Lost Communication if the node is Down, or In Maintenance Mode, also after a drain.");

constexpr Property kSpacesProperties[] = {kSpacesId, kSpacesName, kDiskStatus,
                                          kSpacesHealth<status_of_disks>};

constexpr Property kSubsystemProperties[] = {
    kSpacesId,
    kSpacesName,
    operational_status<status_of_subsystem>(
        "OK, or Degraded while a virtual disk of the subsystem lacks copies."),
    kSpacesHealth<status_of_subsystem>,
    {{.wmi = "Model"},
     kText,
     "Windows Storage, or Clustered Windows Storage.",
     [](const Object& one) -> Value { return one.key.substr(0, one.key.find(" on ")); }},
};

constexpr Property kPoolProperties[] = {
    kSpacesId,
    kSpacesName,
    operational_status<status_of_pool>("OK, Degraded while a node is Down or in storage "
                                       "maintenance, or Read-only without quorum."),
    kSpacesHealth<status_of_pool>,
    {{.wmi = "Size"},
     kUint64,
     "The size of all pooled disks in bytes.",
     [](const Object& pool) -> Value {
       return kPooledDisk.list(*pool.snapshot).size() * kPooledDiskBytes;
     }},
    {{.wmi = "AllocatedSize"}, kUint64, "The footprint of all virtual disks.", pool_allocation},
    constant({.wmi = "IsPrimordial"}, kFlag, "false"),
    {{.wmi = "IsReadOnly"},
     kFlag,
     "True while the pool has no quorum.",
     [](const Object& pool) -> Value { return !has_pool_quorum(pool.state()); }},
    constant({.wmi = "IsClustered"}, kFlag, "true"),
};

Value primordial_bytes(const Object& pool) {
  std::uint64_t bytes = 0;
  for (const Object& disk : kStoragePhysicalDisk.list(*pool.snapshot)) bytes += total_bytes(disk);
  return bytes;
}

constexpr Property kPrimordialPoolProperties[] = {
    kSpacesId,
    constant({.wmi = "FriendlyName"}, kText, "Primordial"),
    constant({.wmi = "OperationalStatus"}, kText, "OK"),
    constant({.wmi = "HealthStatus"}, one_of(kStorageHealth), "0"),
    {{.wmi = "Size"}, kUint64, "The size of the disks in bytes.", primordial_bytes},
    constant({.wmi = "AllocatedSize"}, kUint64, "0"),
    constant({.wmi = "IsPrimordial"}, kFlag, "true"),
    constant({.wmi = "IsReadOnly"}, kFlag, "false"),
    constant({.wmi = "IsClustered"}, kFlag, "false"),
};

constexpr Property kVirtualDiskProperties[] = {
    kSpacesId,
    kSpacesName,
    operational_status<status_of_virtual_disk>(
        "OK, Degraded, InService during a repair, or Detached."),
    kSpacesHealth<status_of_virtual_disk>,
    {{.wmi = "Size"},
     kUint64,
     "The size of the volume in bytes.",
     [](const Object& disk) -> Value { return capacity_of(disk.state(), disk.key); }},
    {{.wmi = "FootprintOnPool"}, kUint64, "The size of all copies.", in_units<pool_footprint>},
    {{.wmi = "NumberOfDataCopies"},
     kUint16,
     "The number of copies of a mirror, and otherwise 1.",
     in_units<data_copies>},
    {{.wmi = "ResiliencySettingName"},
     kText,
     "Simple, Mirror or Parity.",
     [](const Object& disk) -> Value {
       return std::string(resiliency_of(disk.state(), disk.key).setting);
     }},
    {{.wmi = "PhysicalDiskRedundancy"},
     kUint16,
     "The number of nodes whose loss the virtual disk tolerates.",
     [](const Object& disk) -> Value {
       return resiliency_of(disk.state(), disk.key).tolerated_losses;
     }},
    {{.wmi = "DetachedReason"},
     kText,
     "None, By Policy, Incomplete, or Majority Disks Unhealthy.",
     detached_reason},
    constant({.wmi = "IsManualAttach"}, kFlag, "true"),
};

constexpr Property kPooledDiskProperties[] = {
    kSpacesId,
    kDiskStatus,
    kSpacesHealth<status_of_disks>,
    {{.wmi = "DeviceId"}, kText, "The node's ID times 1000, plus the slot.", key_of},
    {{.wmi = "SerialNumber"}, kText, "The GUID again.", kSpacesId.get},
    {{.wmi = "PhysicalLocation"}, kText, "The name of the node.", name_of_node},
    {{.wmi = "Size"}, kUint64, "8 TiB.", [](const Object&) -> Value { return kPooledDiskBytes; }},
    constant({.wmi = "FriendlyName"}, kText, "failsim pooled disk"),
    constant({.wmi = "MediaType"}, one_of(kMediaType), "0"),
    constant({.wmi = "Usage"}, one_of(kDiskUsage), "1"),
    constant({.wmi = "BusType"}, one_of(kBusType), "10"),
    constant({.wmi = "CanPool"}, kFlag, "false"),
};

}  // namespace

const Class kStorageSubsystem = {
    .help = "The storage subsystem of the node, or that of the cluster.",
    .list = list_subsystems,
    .properties = kSubsystemProperties,
    .wmi = {kStorageSpace, "MSFT_StorageSubSystem", kUniqueIdKey},
};

const Class kStoragePool = {
    .help = "The pool of Storage Spaces Direct, while `S2DEnabled` is 1.",
    .list = list_pools,
    .properties = kPoolProperties,
    .wmi = {kStorageSpace, "MSFT_StoragePool", kUniqueIdKey},
};

const Class kPrimordialPool = {
    .help = "The pool of the node's disks that are in no other pool.",
    .list = host_objects<kPrimordialPool>,
    .properties = kPrimordialPoolProperties,
    .wmi = {kStorageSpace, "MSFT_StoragePool", kUniqueIdKey},
};

const Class kStorageVirtualDisk = {
    .help = "A Cluster Shared Volume as a virtual disk of Storage Spaces Direct.",
    .list = list_virtual_disks,
    .properties = kVirtualDiskProperties,
    .wmi = {kStorageSpace, "MSFT_VirtualDisk", kUniqueIdKey},
};

const Class kScaleUnit = {
    .help = "A node as a fault domain of Storage Spaces Direct.",
    .list = list_for_each_node<kScaleUnit, 1>,
    .properties = kSpacesProperties,
    .wmi = {kStorageSpace, "MSFT_StorageScaleUnit", kUniqueIdKey},
};

const Class kPooledDisk = {
    .help = "A disk in the pool of Storage Spaces Direct.",
    .list = list_for_each_node<kPooledDisk, kPooledDisksPerNode>,
    .properties = kPooledDiskProperties,
    .wmi = {kStorageSpace, "MSFT_PhysicalDisk", kUniqueIdKey},
};

}  // namespace failsim::model
