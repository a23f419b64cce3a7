// The cluster itself.
#include "cluster/property/resource_types.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/votes.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

// As on Windows, renaming the core network name renames the cluster. Its directory, its certificate
// and its IDs keep the name that it was created with.
std::string cluster_name(const ClusterState& state) {
  const std::string resource(kClusterName);
  if (state.is_set(ObjectKind::kResource, resource, "NetBiosName")) {
    std::string name = state.property(ObjectKind::kResource, resource, "NetBiosName").text();
    if (!name.empty()) return name;
  }
  return state.cluster().name();
}

std::uint32_t quorum_type(const Object& cluster) {
  const NodeId witness = cluster.state().cluster().witness();
  if (witness == kNoNode) return 1;
  return witness == kShareWitness ? 2 : 3;
}

Value quorum_path(const Object& cluster) {
  for (const Object& resource : kResource.list(*cluster.snapshot)) {
    if (resource.resource.type != kFileShareWitness) continue;
    return cluster.state().property(ObjectKind::kResource, resource.key, "SharePath").text();
  }
  return "";
}

constexpr Property kClusterProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the cluster.", key_of},
    {{.json = "id", .cmdlet = "Id"}, kText, "A GUID that is derived from the name.", derived_id},
    stored({.json = "is_formed"}, kFlag, "Formed"),
    constant({.json = "domain", .cmdlet = "Domain"}, kText, kDomain),
    {{.json = "fqdn", .wmi = "Fqdn"},
     kText,
     "The name of the cluster with its domain.",
     [](const Object& cluster) -> Value { return cluster.key + "." + std::string(kDomain); }},
    {{.json = "quorum_type", .wmi = "QuorumType"},
     kText,
     "The quorum model.",
     [](const Object& cluster) -> Value {
       constexpr const char* kModels[] = {"Node Majority", "Node and File Share Majority",
                                          "Node and Disk Majority"};
       return kModels[quorum_type(cluster) - 1];
     }},
    {{.wmi = "QuorumTypeValue"},
     kUint32,
     "1 without a witness, 2 with a file share, 3 with a disk.",
     [](const Object& cluster) -> Value { return quorum_type(cluster); }},
    {{.wmi = "DynamicQuorumEnabled"},
     kUint32,
     "1 if nodes that are Down lose their votes.",
     [](const Object& cluster) -> Value { return has_dynamic_quorum(cluster.state()); },
     "DynamicQuorum"},
    {{.wmi = "MaxNumberOfNodes"},
     kUint32,
     "How many nodes a cluster can have.",
     [](const Object&) -> Value { return kLastNode; }},
    constant(
        {.json = "shared_volumes_root", .wmi = "SharedVolumesRoot", .cmdlet = "SharedVolumesRoot"},
        kText, "C:\\ClusterStorage"),
    stored({.json = "s2d_enabled", .wmi = "S2DEnabled", .cmdlet = "S2DEnabled"}, kUint32),
    constant(
        {.json = "backup_in_progress", .wmi = "BackupInProgress", .cmdlet = "BackupInProgress"},
        kUint32, "0"),
    {{.json = "windows_functional_level",
      .wmi = "ClusterFunctionalLevel",
      .cmdlet = "ClusterFunctionalLevel"},
     kUint32,
     "The functional level of the Windows release.",
     [](const Object& cluster) -> Value {
       return windows_release(cluster.state()).functional_level;
     },
     "ClusterFunctionalLevel"},
    {{.json = "upgrade_version", .wmi = "ClusterUpgradeVersion", .cmdlet = "ClusterUpgradeVersion"},
     kUint32,
     "The upgrade version of the Windows release.",
     [](const Object& cluster) -> Value {
       return windows_release(cluster.state()).upgrade_version;
     }},
    {{.wmi = "QuorumPath"}, kText, "The `SharePath` of a file share witness.", quorum_path},
    constant({.json = "access_point", .cmdlet = "AdministrativeAccessPoint"}, kText,
             "ActiveDirectoryAndDns"),
    constant({.json = "has_shared_volumes", .cmdlet = "EnableSharedVolumes"}, kText, "Enabled"),
    constant({.wmi = "EnableSharedVolumes"}, kUint32, "1"),
    constant({.json = "s2d_bus_types", .cmdlet = "S2DBusTypes"}, kUint32, "0"),
    constant({.json = "s2d_cache", .cmdlet = "S2DCacheDesiredState"}, kText, "Enabled"),
    constant({.json = "compatible_filters", .cmdlet = "SharedVolumeCompatibleFilters"}, many(kText),
             ""),
    constant({.json = "incompatible_filters", .cmdlet = "SharedVolumeIncompatibleFilters"},
             many(kText), ""),
    constant({.json = "vss_writer_timeout", .cmdlet = "SharedVolumeVssWriterOperationTimeout"},
             kUint32, "1800"),
    stored({.json = "csv_client_networks", .cmdlet = "UseClientAccessNetworksForSharedVolumes"},
           kUint32),
    stored({.json = "assigns_sites", .cmdlet = "AutoAssignNodeSite"}, kUint32),
    stored({.json = "hang_timeout", .cmdlet = "ClusSvcHangTimeout"}, kUint32),
    stored({.json = "csv_balancer", .cmdlet = "CsvBalancer"}, kUint32),
    stored({.json = "placement_options", .cmdlet = "PlacementOptions"}, kUint32),
    stored({.json = "plumbs_all_routes", .cmdlet = "PlumbAllCrossSubnetRoutes"}, kUint32),
    {{.json = "events_reset", .cmdlet = "RecentEventsResetTime"},
     kTime,
     "The beginning of 2025.",
     manufacturing_time},
    constant({.json = "prevents_quorum", .cmdlet = "PreventQuorum"}, kUint32, "0"),
    stored({.json = "security_level", .cmdlet = "SecurityLevel"}, kUint32),
    stored({.json = "storage_security_level", .cmdlet = "SecurityLevelForStorage"}, kUint32),
};

constexpr std::string_view kClusterColumns[] = {"name", "domain", "quorum_type"};

constexpr std::string_view kClusterExported[] = {"AddEvictDelay",
                                                 "AutoBalancerLevel",
                                                 "AutoBalancerMode",
                                                 "BackupInProgress",
                                                 "BlockCacheSize",
                                                 "ClusSvcRegroupPruningTimeout",
                                                 "ClusterEnforcedAntiAffinity",
                                                 "ClusterFunctionalLevel",
                                                 "ClusterGroupWaitDelay",
                                                 "ClusterLogLevel",
                                                 "ClusterLogSize",
                                                 "CrossSiteDelay",
                                                 "CrossSiteThreshold",
                                                 "CrossSubnetDelay",
                                                 "CrossSubnetThreshold",
                                                 "DatabaseReadWriteMode",
                                                 "DisableGroupPreferredOwnerRandomization",
                                                 "DrainOnShutdown",
                                                 "FixQuorum",
                                                 "GroupDependencyTimeout",
                                                 "HangRecoveryAction",
                                                 "IgnorePersistentStateOnStartup",
                                                 "LowerQuorumPriorityNodeId",
                                                 "MinimumNeverPreemptPriority",
                                                 "MinimumPreemptorPriority",
                                                 "QuarantineDuration",
                                                 "QuarantineThreshold",
                                                 "QuorumArbitrationTimeMax",
                                                 "QuorumArbitrationTimeMin",
                                                 "RequestReplyTimeout",
                                                 "ResiliencyDefaultPeriod",
                                                 "ResiliencyLevel",
                                                 "RootMemoryReserved",
                                                 "RouteHistoryLength",
                                                 "SameSubnetDelay",
                                                 "SameSubnetThreshold",
                                                 "ShutdownTimeoutInMinutes",
                                                 "WitnessDatabaseWriteTimeout",
                                                 "WitnessDynamicWeight",
                                                 "WitnessRestartInterval",
                                                 "DynamicQuorumEnabled",
                                                 "MaxNumberOfNodes",
                                                 "QuorumTypeValue"};

}  // namespace

Value cluster_key(const Object& object) {
  return cluster_name(object.state());
}

bool is_formed(const ClusterState& state) {
  return state.property(ObjectKind::kCluster, "", "Formed").number() != 0;
}

const Class kCluster = {
    .name = "cluster",
    .schema = "Cluster",
    .cmdlet = "Cluster",
    .help = "The failover cluster.",
    .list =
        [](const Snapshot& snapshot) {
          return Objects{{&kCluster, &snapshot, cluster_name(snapshot.state)}};
        },
    .properties = kClusterProperties,
    .columns = kClusterColumns,
    .stored = ObjectKind::kCluster,
    .wmi = {kMsCluster, "MSCluster_Cluster", kNameKey},
    .exporter = {"windows_mscluster_cluster", kNameLabel, nullptr, kClusterExported},
    .comparison = {.derived = "backup_in_progress prevents_quorum"},
};

}  // namespace failsim::model
