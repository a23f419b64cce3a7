// The classes of the object model, and what their declarations in classes/ share.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/base/subnet.h"
#include "cluster/state/node_state.h"
#include "cluster/state/volumes.h"
#include "node/model/method.h"
#include "node/model/model.h"

namespace failsim::model {

extern const Class kCluster, kNode, kGroup, kResource, kResourceType, kNetwork, kInterface, kVolume;
extern const Class kFaultDomain, kAffinityRule, kGroupSet, kAvailableDisk;
extern const Class kVmSecurity, kVmBios, kVmVideo, kVmPorts, kGuestExchange, kGuestAdapter;
extern const Class kVmReplication, kSwitchPort, kPortVlan, kAssignedMemory, kAssignedProcessor,
    kProcessPerformance;
extern const Class kVmHost, kVolumeResource, kGuestShutdown, kShare, kHotFix, kStoragePartition,
    kDiskDrive, kDiskPartition;
extern const Class kVm, kMigration, kJob, kOutage, kProblem, kDependencies, kTask, kTaskError;
extern const Class kHardware, kVmProcessor, kVmMemory, kFirmware, kDrive, kAdapter, kCheckpoint,
    kIntegrationService, kGuestData, kDisk, kSwitch;
extern const Class kHypervHost, kMigrationService, kMigrationServiceSettings, kMigrationSettings;
extern const Class kComputerSystem, kComputerSystemProduct, kOperatingSystem, kProcessor, kService,
    kFeature, kInstalledFeature;
extern const Class kLogicalDisk, kWin32Volume, kStorageVolume, kStorageDisk, kClusterDisk,
    kClusterPartition, kMountedVolume;
extern const Class kHostAdapter, kAdapterBinding, kHostAddress, kHostAdapterConfiguration,
    kWin32Adapter, kAdapterDriver;
extern const Class kBios, kBaseBoard, kEnclosure, kMemoryModule, kPageFileUsage, kPageFileSetting,
    kTimeZone, kLocalGroup;
extern const Class kProcessorPerformance, kMemoryPerformance, kDiskPerformance, kVolumePerformance,
    kSystemPerformance;
extern const Class kRootNamespace, kVirtualizationNamespace, kPrimordialPool;
extern const Class kManagementService, kManagementSettings, kSummary, kGuestHeartbeat,
    kStoragePhysicalDisk, kStorageVirtualDisk, kStoragePool, kStorageSubsystem, kScaleUnit,
    kPooledDisk, kStorageJob;

extern const Enum kGroupStatus, kMigrationState, kJobState, kTaskResult;

inline constexpr std::string_view kMsCluster = "root/mscluster";
inline constexpr std::string_view kVirtualization = "root/virtualization/v2";
inline constexpr std::string_view kCimv2 = "root/cimv2";
inline constexpr std::string_view kLogicalProcessors = "16";
inline constexpr std::string_view kStorageSpace = "root/microsoft/windows/storage";

inline constexpr std::string_view kNameKey[] = {"Name"};
inline constexpr std::string_view kDeviceIdKey[] = {"DeviceID"};
inline constexpr std::string_view kInstanceIdKey[] = {"InstanceID"};
inline constexpr std::string_view kSystemKeys[] = {"CreationClassName", "Name"};
inline constexpr Metrics::Label kNameLabel[] = {{"name", "name"}};
inline constexpr Parameter kTimeOutParameter[] = {{"TimeOut", kUint32}};
inline constexpr Parameter kNewNameParameter[] = {{"NewName", kText, true}};
inline constexpr std::uint32_t kLiveMigrationType = 32768;

// The roles in an association that derives from CIM_Component.
inline constexpr std::string_view kWhole = "GroupComponent";
inline constexpr std::string_view kPart = "PartComponent";

// These make the object of a row.
Object node_object(const Snapshot& snapshot, const pb::Node& node);
Object vm_object(const Snapshot& snapshot, const pb::Vm& vm);
Object task_object(const Class& type, const Snapshot& snapshot, const pb::Task& task);
Object problem_object(diagnosis::Problem problem);

// Returns true if no node keeps the group online, whatever its rows say. It is shown as Offline.
bool is_orphaned(const Snapshot& snapshot, const pb::Vm& group);
// Like resources_in(), but a disk that was chosen as the witness replaces the built-in resource.
std::vector<ResourceView> shown_resources(const ClusterState& state, const pb::Vm& group);

// These return null for a value that stands for "none".
Value null_if_empty(std::string_view text);
template <std::integral Number>
Value null_if_zero(Number number) {
  return number == 0 ? Value() : Value(number);
}

// Getters that several classes use.
Value key_of(const Object& object);
Value cluster_key(const Object& object);
Value group_owner(const Object& object);
// Hyper-V lets VMs share a name, but their groups cannot. Import-VM therefore appends the beginning
// of the VM's GUID to a name that is in use, and this returns the name without it.
Value vm_label(const Object& vm);
Value guid_of_vm(const Object& object);
Value name_of_node(const Object& object);
Value node_memory(const Object& object);
Value node_site(const Object& object);
Value node_address(const Object& object);
// The first network has the real addresses. The others only show addresses, from a range that is
// never routed (RFC 2544).
Value interface_address(const Object& interface);
Value boot_time(const Object& object);
Value manufacturing_time(const Object& object);
Value task_id(const Object& object);
Value task_is_complete(const Object& object);
Value task_result(const Object& object);
Value task_error(const Object& object);
Value migrated_vm(const Object& object);
Value migration_target(const Object& object);
// Returns a GUID that depends only on the names of the cluster, the class and the object.
Value derived_id(const Object& object);
std::string derived_guid(const ClusterState& state, std::string_view kind, const std::string& key);

inline constexpr Property kDerivedId = {{.json = "id", .wmi = "Id", .cmdlet = "Id"},
                                        kText,
                                        "A GUID that is derived from the name.",
                                        derived_id};

// The property that leads from an object to its cluster.
inline constexpr Property kClusterOfObject = {{.json = "cluster", .cmdlet = "Cluster"},
                                              reference_to(kCluster),
                                              "The cluster that the object belongs to.",
                                              cluster_key};

// The property by which clients tell configuration objects from sites, built-in types and the like.
template <ObjectKind kKind>
inline constexpr Property kIsCreated = {
    {.json = "is_created"},
    kFlag,
    "True if `failsim object create` has made the object.",
    [](const Object& object) -> Value { return object.state().has(kKind, object.key); }};

// For a list property whose entries are NAME=VALUE. Returns `usual` if there is no such entry.
std::string list_entry(const ClusterState& state, const ObjectName& object,
                       std::string_view property, std::string_view name,
                       std::string_view usual = "");

// Returns the name of the adapter that every node has on this network.
std::string adapter_name(NetworkId network);

// Returns null for kNoNode.
Value node_key(const ClusterState& state, NodeId node);
// Returns the name that the node had when the task was created.
Value node_key(const Object& task, NodeId node);
// Returns null if `key` is not the number of a task.
const pb::Task* task_numbered(const ClusterState& state, const std::string& key);
// Returns the objects of `type` for all migration tasks.
Objects migration_objects(const Class& type, const Snapshot& snapshot);
// Returns the properties of an embedded object that reads the same rows as `object`.
Value embed(const Class& type, Object object);

// Returns the objects as a list of embedded objects.
Value embed_all(const Objects& objects);
// Returns how long the migration or job has run, without its time in the queue.
Duration migration_elapsed(const Object& migration);
// These return a percentage: for a migration or job, and for the latest migration of a VM.
std::uint32_t migration_progress(const Object& migration);
std::uint32_t migration_progress(const Snapshot& snapshot, const std::string& vm);

// The Windows Server release that the nodes report.
struct WindowsRelease {
  std::string_view profile;
  std::string_view name;
  std::uint32_t major;
  std::uint32_t minor;
  std::uint32_t build;
  std::uint32_t vm_version;  // its highest configuration version
  // These are the cluster's version numbers in the Windows SDK's clusapi.h.
  std::uint32_t functional_level;
  std::uint32_t upgrade_version;
  std::uint32_t year;
};
const WindowsRelease& windows_release(const ClusterState& state);

// Returns false between Remove-Cluster and New-Cluster.
bool is_formed(const ClusterState& state);

// Returns the node that Snapshot::computer selects.
const pb::Node& host_of(const Snapshot& snapshot);

// Returns the bytes of the node's memory that no VM uses.
std::uint64_t free_host_memory(const Object& host);
// Class::list for a class that has one object on each node.
template <const Class& kType>
Objects host_objects(const Snapshot& snapshot) {
  const pb::Node& node = host_of(snapshot);
  return {{.type = &kType, .snapshot = &snapshot, .key = node.name(), .node = &node}};
}

// Class::list for a class that shows the objects of `kSource` with other properties.
template <const Class& kType, const Class& kSource>
Objects list_as(const Snapshot& snapshot) {
  Objects objects = kSource.list(snapshot);
  for (Object& object : objects) object.type = &kType;
  return objects;
}

// Returns objects that have only a key.
Objects objects_named(const Class& type, const Snapshot& snapshot, std::vector<std::string> keys);

// The values kFirst to kLast, for an Enum.
template <std::uint32_t kFirst, std::uint32_t kLast>
inline constexpr auto kRange = [] {
  std::array<std::uint32_t, kLast - kFirst + 1> values{};
  for (std::uint32_t i = 0; i < values.size(); ++i) values[i] = kFirst + i;
  return values;
}();

// Enum::word for an enumeration whose values are always valid.
template <typename Enumeration>
std::string word_of(std::uint32_t value) {
  return std::string(name(static_cast<Enumeration>(value)));
}

// Enum::word for consecutive values. The enumerations of Hyper-V usually begin with 2.
template <std::uint32_t kFirst, const auto& kNames>
std::string word_from(std::uint32_t value) {
  return std::string(value - kFirst < std::size(kNames) ? kNames[value - kFirst] : "Unknown");
}

// Enum::word for a number that `kDecode` may reject.
template <auto kDecode>
std::string checked_word(std::uint32_t value) {
  const auto known = kDecode(value);
  return known ? std::string(name(*known)) : "Unknown";
}

// Returns the site, the rack, the chassis and the node itself, each as "TYPE:NAME".
Value fault_domains_of(const Object& node);
// `disk` is an object of kStorageDisk, or of another class that lists the disks of a node.
Value guid_of_disk(const Object& disk);

}  // namespace failsim::model
