// Storage Spaces Direct, as a view of the nodes and the Cluster Shared Volumes.
//
// While the cluster property S2DEnabled is 1, each node has four disks in one pool, and each volume
// is a mirrored virtual disk. A node that is Down or in storage maintenance degrades the pool. No
// data is stored, so nothing has to be repaired afterwards, and the volumes stay available.
#include <algorithm>

#include "cluster/base/units.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

constexpr int kPooledDisksPerNode = 4;
constexpr std::uint64_t kPooledDiskBytes = 8192 * kGibibyte;

bool has_pool(const ClusterState& state) {
  return state.cluster_dword("S2DEnabled") != 0;
}

std::string status_of_disks(const ClusterState& state, const pb::Node& node) {
  if (node.state() == pb::NODE_DOWN) return "Lost Communication";
  return state.property(ObjectKind::kNode, node.name(), "StorageMaintenanceMode").number() != 0
             ? "In Maintenance Mode"
             : "OK";
}

// The object belongs to one node if it has one, and otherwise to the whole pool.
Value spaces_status(const Object& object) {
  const ClusterState& state = object.state();
  if (object.node != nullptr) return status_of_disks(state, *object.node);
  for (const Object& unit : kScaleUnit.list(*object.snapshot)) {
    if (status_of_disks(state, *unit.node) != "OK") return "Degraded";
  }
  return "OK";
}

std::uint64_t data_copies(const Object& object) {
  return std::min<std::uint64_t>(3, kNode.list(*object.snapshot).size());
}

std::uint64_t pool_footprint(const Object& disk) {
  return capacity_of(disk.state(), disk.key) * data_copies(disk);
}

Objects list_virtual_disks(const Snapshot& snapshot) {
  Objects disks;
  if (!has_pool(snapshot.state)) return disks;
  for (const std::string& name : volume_names(snapshot.state))
    disks.push_back({&kStorageVirtualDisk, &snapshot, name});
  return disks;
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
  return read(*find_property(kCluster, "name"), kCluster.list(snapshot).front()).text;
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

Value spaces_id(const Object& object) {
  return derived_guid(object.state(), object.type->wmi.name, object.key);
}

constexpr Property kSpacesId = {
    {.wmi = "UniqueId"}, kText, "A GUID that is derived from the name.", spaces_id};
constexpr Property kSpacesName = {{.wmi = "FriendlyName"}, kText, "The name.", key_of};
constexpr Property kSpacesStatus = {{.wmi = "OperationalStatus"},
                                    kText,
                                    "OK unless a node is Down or in storage maintenance.",
                                    spaces_status};
constexpr Property kSpacesHealth = {{.wmi = "HealthStatus"},
                                    one_of(kStorageHealth),
                                    "Warning unless the OperationalStatus is OK.",
                                    [](const Object& object) -> Value {
                                      return spaces_status(object).text == "OK" ? kStorageHealthy
                                                                                : kStorageWarning;
                                    }};

constexpr Property kSpacesProperties[] = {kSpacesId, kSpacesName, kSpacesStatus, kSpacesHealth};

constexpr Property kSubsystemProperties[] = {
    kSpacesId,
    kSpacesName,
    kSpacesStatus,
    kSpacesHealth,
    {{.wmi = "Model"},
     kText,
     "Windows Storage, or Clustered Windows Storage.",
     [](const Object& one) -> Value { return one.key.substr(0, one.key.find(" on ")); }},
};

constexpr Property kPoolProperties[] = {
    kSpacesId,
    kSpacesName,
    kSpacesStatus,
    kSpacesHealth,
    {{.wmi = "Size"},
     kUint64,
     "The size of all pooled disks in bytes.",
     [](const Object& pool) -> Value {
       return kPooledDisk.list(*pool.snapshot).size() * kPooledDiskBytes;
     }},
    {{.wmi = "AllocatedSize"}, kUint64, "The footprint of all virtual disks.", pool_allocation},
    constant({.wmi = "IsPrimordial"}, kFlag, "false"),
    constant({.wmi = "IsReadOnly"}, kFlag, "false"),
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
    kSpacesStatus,
    kSpacesHealth,
    {{.wmi = "Size"}, kUint64, "The size of the disks in bytes.", primordial_bytes},
    constant({.wmi = "AllocatedSize"}, kUint64, "0"),
    constant({.wmi = "IsPrimordial"}, kFlag, "true"),
    constant({.wmi = "IsReadOnly"}, kFlag, "false"),
    constant({.wmi = "IsClustered"}, kFlag, "false"),
};

constexpr Property kVirtualDiskProperties[] = {
    kSpacesId,
    kSpacesName,
    kSpacesStatus,
    kSpacesHealth,
    {{.wmi = "Size"},
     kUint64,
     "The size of the volume in bytes.",
     [](const Object& disk) -> Value { return capacity_of(disk.state(), disk.key); }},
    {{.wmi = "FootprintOnPool"}, kUint64, "The size of all copies.", in_units<pool_footprint>},
    {{.wmi = "NumberOfDataCopies"},
     kUint16,
     "The number of nodes, but at most 3.",
     in_units<data_copies>},
    constant({.wmi = "ResiliencySettingName"}, kText, "Mirror"),
    constant({.wmi = "IsManualAttach"}, kFlag, "true"),
};

constexpr Property kPooledDiskProperties[] = {
    kSpacesId,
    kSpacesStatus,
    kSpacesHealth,
    {{.wmi = "DeviceId"}, kText, "The node's ID times 1000, plus the slot.", key_of},
    {{.wmi = "SerialNumber"}, kText, "The GUID again.", spaces_id},
    {{.wmi = "PhysicalLocation"},
     kText,
     "The name of the node.",
     [](const Object& disk) -> Value { return disk.node->name(); }},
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
