// The properties of the cluster, sorted by name.
#pragma once

#include "cluster/base/layout.h"
#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr std::string_view kMigrationNetworksPage =
    "Get-ClusterResourceType \"Virtual Machine\" (FailoverClusters). On Windows, the property "
    "belongs to the resource type Virtual Machine and lists the IDs of networks.";

// These settings tune parts of the Windows Cluster service that failsim does not have.
constexpr PropertySpec service_tuning(std::string_view name, std::int64_t minimum,
                                      std::int64_t maximum, std::int64_t default_number,
                                      std::string_view unit, std::string_view description) {
  return number(kCluster, name, kRW, minimum, maximum, default_number, unit, description,
                "Get-Cluster (FailoverClusters)");
}

constexpr PropertySpec kClusterRows[] = {
    script_list(kCluster, "AccessList",
                "The rights of further accounts, each as the account, `=` and `Full`, `Read` or "
                "`Deny`. Only the accounts of the gateway can log in.",
                "Grant-ClusterAccess (FailoverClusters)"),
    number(kCluster, "AddEvictDelay", kRW, 0, 600, 60, "s",
           "How long a node must wait to join after another node was evicted.", kClusterPage),
    script_switch(kCluster, "AutoAssignNodeSite", false,
                  "If 1, nodes get their sites from the directory.", kClusterPage),
    number(kCluster, "AutoBalancerLevel", kRW, 1, 3, 1, "code",
           "The node load above which VM load balancing moves VMs to other nodes: 1 means 80 %, 2 "
           "means 70 %, and 3 "
           "means 60 %.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    number(kCluster, "AutoBalancerMode", kRW, 0, 2, 2, "code",
           "When VM load balancing runs: 0 never, 1 when a node joins, 2 when a node joins and "
           "every 30 minutes.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    script_list(kCluster, "AvailableUpdates",
                "The IDs of the updates that `Invoke-CauRun` installs on each node that lacks "
                "them. By default there is one, KB9000001.",
                kOwn),
    ignored_because(number(kCluster, "BlockCacheSize", kRW, 0, kMax, 1024, "MB",
                           "The memory that each node uses for the CSV read cache.",
                           "Get-Cluster (FailoverClusters). The documentation calls the property "
                           "`SharedVolumeBlockCacheSizeInMB`."),
                    "guest reads are not cached"),
    number(kCluster, "ClusSvcHangTimeout", kRW, 6, kMax, 135, "s",
           "How long the cluster service may hang before `HangRecoveryAction` applies.",
           kClusterPage),
    service_tuning("ClusSvcRegroupOpeningTimeout", 1, 20, 5, "s",
                   "How long a node waits for the other nodes when a membership change begins."),
    in_force(number(kCluster, "ClusSvcRegroupPruningTimeout", kRW, 0, 30, 0, "s",
                    "How long a partial network partition may last before the cluster prunes "
                    "its membership. "
                    "Pruning keeps one fully connected set of nodes and removes the other "
                    "nodes. The value 0 turns pruning off.",
                    "Cluster common properties (MsCS). The value 0 is specific to failsim.")),
    service_tuning(
        "ClusSvcRegroupStageTimeout", 2, 30, 5, "s",
        "How long a node waits for the other nodes in each stage of a membership change."),
    service_tuning("ClusSvcRegroupTickInMilliseconds", 50, 1000, 300, "ms",
                   "The interval between the messages of a membership change."),
    number(kCluster, "ClusterEnforcedAntiAffinity", kRW, 0, 1, 0, "switch",
           "If 1, a group stays offline rather than violate the anti-affinity rules in its "
           "`AntiAffinityClassNames`.",
           kClusterPage, Effect::kInForce),
    in_force(number(kCluster, "ClusterFunctionalLevel", kRO, 5, kMax, kFunctionalLevel, "level",
                    "The format version of the cluster database.",
                    "Get-Cluster (FailoverClusters). The level numbers are specific to failsim.")),
    number(kCluster, "ClusterGroupWaitDelay", kRW, 0, 3600, 5, "s",
           "How long a group waits for its previous owner node at a cold start of the cluster.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "ClusterLogLevel", kRW, 0, 5, 3, "level",
           "The detail of the node logs: 0 nothing, 1 errors, 2 errors and warnings, 3 or more "
           "everything.",
           "Set-ClusterLog (FailoverClusters). Microsoft's documentation gives both 0 and 3 as the "
           "default.",
           Effect::kInForce),
    number(kCluster, "ClusterLogSize", kRW, 8, kMax, 300, "MB",
           "The maximum size of a node log. When a node log exceeds the maximum size, the older "
           "half of the log is discarded.",
           "Cluster common properties (MsCS). Microsoft documents a maximum of 1024 MB, but real "
           "clusters use larger values.",
           Effect::kInForce),
    in_force(number(
        kCluster, "CrossSiteDelay", kRW, 250, 4000, 1000, "ms",
        "The interval between heartbeats of nodes in different sites.",
        "Cluster common properties (MsCS). The range is the same as for `CrossSubnetDelay`.")),
    in_force(number(kCluster, "CrossSiteThreshold", kRW, 3, 120, 20, "heartbeats",
                    "The number of consecutive heartbeats that may be missed between sites.",
                    "Cluster common properties (MsCS). The range is the same as for "
                    "`CrossSubnetThreshold`.")),
    ignored_because(
        number(kCluster, "CrossSubnetDelay", kRW, 250, 4000, 1000, "ms",
               "The interval between heartbeats of nodes in different subnets.", kClusterPage),
        "all nodes are in one subnet"),
    ignored_because(
        number(kCluster, "CrossSubnetThreshold", kRW, 3, 120, 20, "heartbeats",
               "The number of consecutive heartbeats that may be missed between subnets.",
               "Cluster common properties (MsCS). The documentation gives 5 as the default, but "
               "failsim uses the actual default of Windows Server."),
        "all nodes are in one subnet"),
    in_force(script_switch(kCluster, "CsvBalancer", true,
                           "If 1, a node that joins or resumes becomes the coordinator of its "
                           "share of the CSVs.",
                           kClusterPage)),
    ignored_because(
        number(kCluster, "DatabaseReadWriteMode", kRW, 0, 2, 0, "code",
               "How the cluster database is accessed: 0 write to all nodes and read locally, 1 "
               "write to and read from a majority, 2 write to a majority and read locally.",
               kClusterPage),
        "reads and writes always use a majority"),
    in_force(number(kCluster, "DefaultBootTime", kRW, 0, kMax, 0, "ms",
                    "The `BootTime` of a VM that has none of its own.", kOwn)),
    number(kCluster, "DefaultNetworkRole", kRW, 0, 3, 2, "code",
           "The role that Windows gives to a network that it discovers.", kClusterPage),
    text(kCluster, "Description", Format::kSz, kRW, kTextLength,
         "A free-form description of the cluster.", kClusterPage, Effect::kInForce),
    ignored_because(
        number(kCluster, "DisableGroupPreferredOwnerRandomization", kRW, 0, 1, 0, "switch",
               "If 1, a group without preferred owners is placed on the first node instead of a "
               "random node.",
               kClusterPage),
        "placement is never random"),
    number(kCluster, "DrainOnShutdown", kRW, 0, 1, 1, "switch",
           "If 1, 'failsim node stop' drains the node before stopping it.", kClusterPage,
           Effect::kInForce),
    number(kCluster, "DynamicQuorum", kRW, 0, 1, 0, "switch",
           "If 1, nodes that are Down lose their votes.", kClusterPage, Effect::kInForce),
    number(kCluster, "FixQuorum", kRO, 0, 1, 0, "switch",
           "The value is 1 from the moment that quorum is forced until a majority of the nodes has "
           "rejoined.",
           kClusterPage),
    in_force(
        script_switch(kCluster, "Formed", true,
                      "If 0, PowerShell and WMI show the nodes as computers that have not joined a "
                      "cluster. `Remove-Cluster` sets the property to 0, and `New-Cluster` to 1.",
                      kOwn)),
    number(kCluster, "GroupDependencyTimeout", kRW, 0, kMax, 600, "s",
           "The longest time that a group waits for the groups that it depends on (see "
           "`ProviderNames`).",
           kClusterPage, Effect::kInForce),
    in_force(number(kCluster, "GuestWaitThreshold", kRW, 500, 3'600'000, 2000, "ms",
                    "A guest has an outage if it waits this long for its disk or for pages. "
                    "A node reports storage that does not answer for this long.",
                    kOwn)),
    ignored_because(number(kCluster, "HangRecoveryAction", kRW, 0, 6, 6, "code",
                           "What the watchdog does when the cluster service hangs.", kClusterPage),
                    "a hung node is treated as a failed node"),
    number(
        kCluster, "IgnorePersistentStateOnStartup", kRW, 0, 1, 0, "switch",
        "If 1, groups stay offline when the cluster forms, regardless of their `PersistentState`.",
        kClusterPage, Effect::kInForce),
    number(kCluster, "LogElectionTimeout", kRW, 100, 60'000, 500, "ms",
           "The Raft election timeout. Before starting an election, a follower waits for a random "
           "time between one and two election timeouts. A node reads this property when it starts. "
           "A lease lasts for at least six election timeouts.",
           kOwn, Effect::kInForce),
    service_tuning("LogResourceControls", 0, 1, 0, "switch",
                   "If 1, Windows logs the control codes that resources receive."),
    number(kCluster, "LowerQuorumPriorityNodeId", kRW, 0, 64, 0, "node",
           "The node that loses its vote when dynamic quorum has to prevent a tie. The value 0 "
           "selects the node with the highest ID.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    number(kCluster, "MaximumParallelMigrations", kRW, 1, 1000, 1, "migrations",
           "The maximum number of simultaneous migrations on a node, as source or target; further "
           "migrations are queued.",
           "KB5017381 and KB5017382. The range is specific to failsim. The default value was "
           "observed on Windows clusters. Windows versions that lack this property allow two "
           "simultaneous migrations.",
           Effect::kInForce),
    service_tuning("MessageBufferLength", 0, kMax, 50, "messages",
                   "How many unacknowledged updates of the cluster database Windows buffers."),
    in_force(text(kCluster, "MigrationExcludeNetworks", Format::kMultiSz, kRW, kTextLength,
                  "The networks that live migration must not use.", kMigrationNetworksPage)),
    in_force(
        large(bandwidth_or_any(kCluster, "MigrationLinkSpeed",
                               "The speed of each node's link, which its live migrations "
                               "share in each direction. With 0, it is 1 GiB/s for modelled and "
                               "simulated VMs, and any other VM migrates as fast as the machine "
                               "can copy it.",
                               kOwn, std::int64_t{1} << 40))),
    in_force(number(kCluster, "MigrationMoveTimeout", kRW, 100, 86'400'000, 10'000, "ms",
                    "The longest duration of the Move phase, in which the guest is paused. "
                    "After that, the migration fails and the guest resumes on the source "
                    "node.",
                    kOwn)),
    in_force(text(kCluster, "MigrationNetworkOrder", Format::kMultiSz, kRW, kTextLength,
                  "The networks that live migration prefers, in order. The other networks "
                  "follow in the order of their `Metric`.",
                  kMigrationNetworksPage)),
    in_force(number(kCluster, "MigrationSetupTime", kRW, 0, 600'000, 0, "ms",
                    "The shortest duration of the Setup phase. It stands for the fixed "
                    "costs of a real live migration.",
                    kOwn)),
    in_force(number(kCluster, "MigrationSetupTimeout", kRW, 100, 86'400'000, 30'000, "ms",
                    "How much longer than `MigrationSetupTime` the Setup phase may last. "
                    "After that, the migration fails.",
                    kOwn)),
    number(kCluster, "MinimumNeverPreemptPriority", kRW, 0, 4999, 3000, "rank",
           "A VM is never preempted if the `Priority` of its group is at least this value.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "MinimumPreemptorPriority", kRW, 0, 4999, 1, "rank",
           "The minimum `Priority` that a VM needs to preempt lower-priority VMs. A VM preempts "
           "other VMs when it has to start and no node has enough free memory.",
           kClusterPage, Effect::kInForce),
    number(
        kCluster, "MoveTypeThreshold", kRW, 0, kMax, 0, "rank",
        "The cluster moves a VM by quick migration if the `Priority` of its group is below this "
        "threshold. A VM's property `DefaultMoveType` takes precedence over `MoveTypeThreshold`.",
        "Get-ClusterResourceType \"Virtual Machine\" (FailoverClusters). On Windows, the property "
        "belongs to the resource type Virtual Machine rather than to the cluster.",
        Effect::kInForce),
    script_switch(kCluster, "NetftIPSecEnabled", true,
                  "If 1, Windows may use IPsec between the nodes.", kClusterPage),
    creation_only(number(kCluster, "NetworkCount", kRW, 1, kLastNetwork, 1, "networks",
                         "The number of networks that connect the nodes.", kOwn)),
    number(kCluster, "PlacementOptions", kRW, 0, kMax, 0, "bits",
           "Options for the placement of VMs.", kClusterPage),
    number(kCluster, "PlumbAllCrossSubnetRoutes", kRW, 0, 2, 0, "code",
           "Which routes between subnets the cluster tries to use.", kClusterPage),
    in_force(text(kCluster, "PreferredSite", Format::kSz, kRW, kNameLength,
                  "The site in which new VMs are placed. If the link between the sites "
                  "fails, the preferred site keeps running.",
                  kClusterPage)),
    creation_only(text(kCluster, "Profile", Format::kSz, kRW, kNameLength,
                       "The set of default values: `fast`, or those of Windows "
                       "Server 2012R2, 2016, 2019, 2022 or 2025.",
                       kOwn)),
    number(kCluster, "QuarantineDuration", kRW, 0, kMax, 7200, "s",
           "How long a quarantined node is prevented from joining; 4294967295 means until the "
           "quarantine is cleared.",
           "Cluster common properties (MsCS). The documentation gives 0 as the default, but "
           "failsim uses the actual default of Windows Server.",
           Effect::kInForce),
    number(kCluster, "QuarantineThreshold", kRW, 0, kMax, 0, "failures",
           "The number of failures within an hour after which a node is quarantined; 0 turns "
           "quarantine off.",
           kClusterPage, Effect::kInForce),
    ignored_because(number(kCluster, "QuorumArbitrationTimeMax", kRW, 1, 3600, 20, "s",
                           "The maximum time allowed for witness arbitration.", kClusterPage),
                    "the witness votes in Raft elections instead"),
    ignored_because(number(kCluster, "QuorumArbitrationTimeMin", kRW, 1, 3600, 7, "s",
                           "The minimum time that witness arbitration takes.", kClusterPage),
                    "the witness votes in Raft elections instead"),
    in_force(number(kCluster, "RebootTime", kRW, 0, 86'400'000, 0, "ms",
                    "How long a computer takes from being off until its node is Up.", kOwn)),
    in_force(number(kCluster, "ReportDeadComputers", kRW, 0, 1, 1, "switch",
                    "If 1, the supervisor tells the cluster at once when a computer has "
                    "died. If 0, the cluster has to miss its heartbeats.",
                    kOwn)),
    ignored_because(number(kCluster, "RequestReplyTimeout", kRW, 5, 1440, 60, "minutes",
                           "How long a cluster state update waits for replies from all nodes.",
                           "Cluster common properties (MsCS). The documented unit is minutes, but "
                           "an event in the Windows event log gives this timeout in seconds."),
                    "replies from a majority are enough"),
    number(kCluster, "ResiliencyDefaultPeriod", kRW, 0, kMax, 0, "s",
           "How long an unreachable node stays isolated before its VMs fail over; 0 turns "
           "isolation off.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "ResiliencyLevel", kRW, 1, 2, 2, "code",
           "Controls when an unreachable node is isolated. With the value 2, an unreachable node "
           "is always isolated. With the value 1, a node is isolated only if it reported why it "
           "became unreachable. In failsim, nodes never report such a reason.",
           "Cluster common properties (MsCS). The documentation gives 1 as the default, but "
           "failsim uses the actual default of Windows Server.",
           Effect::kInForce),
    in_force(
        number_or_none(kCluster, "RootMemoryReserved", 64, kMax, "MB",
                       "The memory that each node reserves for the host. With the value "
                       "4294967295, nothing is reserved and VMs may use all of the node's memory.",
                       kClusterPage)),
    ignored_because(number(kCluster, "RouteHistoryLength", kRW, 0, 40, 10, "heartbeats",
                           "The number of missed heartbeats that the cluster remembers for each "
                           "network route between two nodes.",
                           kClusterPage),
                    "only the last heartbeat of a route counts"),
    in_force(number(kCluster, "S2DEnabled", kRW, 0, 1, 0, "switch",
                    "If 1, the Cluster Shared Volumes are stored on the nodes' own disks by "
                    "[Storage Spaces Direct](../how-to/storage-spaces-direct.md).",
                    "Enable-ClusterStorageSpacesDirect (FailoverClusters)")),
    in_force(number(kCluster, "S2DRepairTime", kRW, 0, 86'400, 30, "s",
                    "How long the repair of a returning node's copies takes. Every five "
                    "minutes of absence, up to one day, add the same time again.",
                    kOwn)),
    number(kCluster, "SameSubnetDelay", kRW, 250, 2000, 1000, "ms",
           "The interval between heartbeats of nodes in the same subnet.", kClusterPage,
           Effect::kInForce),
    number(kCluster, "SameSubnetThreshold", kRW, 3, 120, 10, "heartbeats",
           "The number of consecutive heartbeats that may be missed before a node is considered "
           "unreachable.",
           "Cluster common properties (MsCS). The documentation gives 5 as the default, but "
           "failsim uses the actual default of Windows Server.",
           Effect::kInForce),
    number(kCluster, "SecurityLevel", kRW, 0, 2, 1, "code",
           "The protection of cluster messages: 0 none, 1 signed, 2 encrypted.", kClusterPage),
    number(kCluster, "SecurityLevelForStorage", kRW, 0, 2, 0, "code",
           "The protection of storage traffic: 0 none, 1 signed, 2 encrypted.", kClusterPage),
    ignored_because(of_cmdlets(kCluster, "SharedVolumeOwner", kNameLength,
                               "The name of a coordinator node for the shared volumes."),
                    "each volume has its own OwnerNode"),
    number(kCluster, "ShutdownTimeoutInMinutes", kRW, 0, 1440, 20, "minutes",
           "The time limit for draining a node that is shutting down.", kClusterPage,
           Effect::kInForce),
    creation_only(number(kCluster, "SiteCount", kRW, 1, kLastSite, 1, "sites",
                         "The number of sites. Nodes are assigned to the sites round-robin.",
                         kOwn)),
    creation_only(number(kCluster, "SiteLatency", kRW, 0, 100, 5, "ms",
                         "The one-way network latency between sites.", kOwn)),
    script_list(kCluster, "SiteTexts",
                "The descriptions and locations of sites, each like `1.Location=TEXT`. "
                "The text has `%3B` for a semicolon and `%25` for a percent sign.",
                "Set-ClusterFaultDomain (FailoverClusters)"),
    number(kCluster, "UseClientAccessNetworksForSharedVolumes", kRW, 0, 2, 2, "code",
           "Whether CSV traffic may use client networks: 0 no, 1 yes, 2 if no other "
           "network is available.",
           "Get-Cluster (FailoverClusters)"),
    of_cmdlets(kCluster, "VirtualHardDisks", kJsonLength,
               "The virtual hard disks that clients created, as JSON. To change one disk, use "
               "`failsim disk`."),
    number(kCluster, "WitnessDatabaseWriteTimeout", kRW, 1, 86'400, 300, "s",
           "The time limit for a write to the witness.", kClusterPage),
    number(kCluster, "WitnessDynamicWeight", kRO, 0, 1, 0, "votes", "The witness's current vote.",
           kClusterPage),
    number(kCluster, "WitnessRestartInterval", kRW, 5, 1440, 15, "minutes",
           "How long the cluster waits before it restarts a failed witness.", kClusterPage),
};

}  // namespace failsim::property_rows
