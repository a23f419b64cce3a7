// The rows of property_table.h, which alone includes this. Sorted by kind, then by name.
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/layout.h"
#include "cluster/migration/bandwidth.h"
#include "cluster/property/property_table.h"

namespace failsim::property_rows {

constexpr auto kVm = ObjectKind::kVm;
constexpr auto kGroup = ObjectKind::kGroup;
constexpr auto kResource = ObjectKind::kResource;
constexpr auto kNode = ObjectKind::kNode;
constexpr auto kCluster = ObjectKind::kCluster;
constexpr auto kVolume = ObjectKind::kVolume;
constexpr auto kRO = Access::kReadOnly;
constexpr auto kRW = Access::kReadWrite;

constexpr std::int64_t kMax = 0xFFFFFFFF;

// The documents leave the length of a text to the implementation; these are ours.
constexpr std::int64_t kNameLength = 255;
constexpr std::int64_t kTextLength = 1024;
constexpr std::int64_t kJsonLength = 16'384;

constexpr PropertySpec number(ObjectKind kind, std::string_view name, Access access,
                              std::int64_t minimum, std::int64_t maximum,
                              std::int64_t default_number, std::string_view unit,
                              std::string_view description, std::string_view source,
                              Effect effect = Effect::kStored) {
  return {.name = name,
          .kind = kind,
          .format = Format::kDword,
          .access = access,
          .effect = effect,
          .minimum = minimum,
          .maximum = maximum,
          .also = minimum,
          .default_number = default_number,
          .unit = unit,
          .description = description,
          .source = source};
}

constexpr PropertySpec large(PropertySpec spec) {
  spec.format = Format::kUlargeInteger;
  return spec;
}

// A number whose default, 0xFFFFFFFF, lies outside its range and means "none".
constexpr PropertySpec number_or_none(ObjectKind kind, std::string_view name, std::int64_t minimum,
                                      std::int64_t maximum, std::string_view unit,
                                      std::string_view description, std::string_view source) {
  PropertySpec spec = number(kind, name, kRW, minimum, maximum, kMax, unit, description, source);
  spec.also = kMax;
  return spec;
}

// It is kept for those who set it on a real cluster.
constexpr PropertySpec without_meaning(PropertySpec spec, std::string_view reason) {
  spec.no_meaning = reason;
  return spec;
}

constexpr PropertySpec in_force(PropertySpec spec) {
  spec.effect = Effect::kInForce;
  return spec;
}

constexpr PropertySpec read_only(PropertySpec spec) {
  spec.access = Access::kReadOnly;
  return in_force(spec);
}

constexpr PropertySpec since_level(std::uint32_t level, PropertySpec spec) {
  spec.level = level;
  return in_force(spec);
}

constexpr PropertySpec of_birth(PropertySpec spec) {
  spec.is_of_birth = true;
  return since_level(6, spec);
}

// A rate of migrations, or 0 for "any".
constexpr PropertySpec bandwidth_or_any(ObjectKind kind, std::string_view name,
                                        std::string_view description, std::string_view source) {
  PropertySpec spec = number(kind, name, kRW, std::int64_t{kLeastBandwidth}, kMax, 0, "bytes/s",
                             description, source, Effect::kInForce);
  spec.also = 0;
  return spec;
}

constexpr PropertySpec text(ObjectKind kind, std::string_view name, Format format, Access access,
                            std::int64_t maximum, std::string_view description,
                            std::string_view source, Effect effect = Effect::kStored) {
  return {.name = name,
          .kind = kind,
          .format = format,
          .access = access,
          .effect = effect,
          .minimum = 0,
          .maximum = maximum,
          .also = 0,
          .default_number = 0,
          .unit = "text",
          .description = description,
          .source = source};
}

constexpr std::string_view kVmPage = "Virtual Machine private properties (MsCS)";
constexpr std::string_view kGroupPage = "Group common properties (MsCS)";
constexpr std::string_view kResourcePage = "Resource common properties (MsCS)";
constexpr std::string_view kNodePage = "Node common properties (MsCS)";
constexpr std::string_view kClusterPage = "Cluster common properties (MsCS)";
constexpr std::string_view kOwn = "failsim's own";

// What the PowerShell modules keep in the cluster, so that every client sees it.
constexpr PropertySpec of_cmdlets(ObjectKind kind, std::string_view name, std::int64_t maximum,
                                  std::string_view description) {
  PropertySpec spec = text(kind, name, Format::kSz, kRW, maximum, description, kOwn);
  spec.level = 6;
  return spec;
}

// Of the life of a VM and of volumes, which came with functional level 7.
constexpr PropertySpec of_life(ObjectKind kind, std::string_view name, std::int64_t minimum,
                               std::int64_t maximum, std::int64_t default_number,
                               std::string_view unit, std::string_view description,
                               std::string_view source = kOwn) {
  return since_level(
      7, number(kind, name, kRW, minimum, maximum, default_number, unit, description, source));
}

constexpr PropertySpec kProperties[] = {
    // Virtual machine
    of_life(
        kVm, "AutomaticCriticalErrorActionTimeout", 1, 1440, 30, "minutes",
        "How long the guest stands still for a volume that is Unavailable, before the VM fails.",
        "Set-VM (Hyper-V)"),
    of_life(kVm, "BootTime", 0, kMax, 0, "ms",
            "How long the guest boots, beside reading its working set from its volume."),
    of_life(kVm, "CheckApplicationHealth", 0, 1, 0, "switch",
            "Whether an application that has failed in the guest counts as a failure of the VM.",
            "Virtual Machine private properties (MsCS); type and default are ours"),
    number(kVm, "CheckHeartbeat", kRW, 0, 1, 0, "switch",
           "Whether loss of the guest's heartbeat counts as a failure of the VM.", kVmPage,
           Effect::kInForce),
    of_cmdlets(kVm, "Checkpoints", kJsonLength, "The checkpoints of Checkpoint-VM, as JSON."),
    number(kVm, "ConfigurationVersion", kRW, 5, 255, 9, "version",
           "The version of the VM's configuration, which its node has to support.",
           "failsim's own; newer builds have a VmVersion whose values no document gives",
           Effect::kInForce),
    number(kVm, "DefaultMoveType", kRW, 0, kMax, kMax, "code",
           "How the cluster moves the VM: 0 turned off, 1 quick, 2 shut down, 3 the same by force, "
           "4294967295 as MoveTypeThreshold says, anything else live.",
           "Virtual Machine private properties (MsCS); type, range and default as seen in the "
           "field",
           Effect::kInForce),
    of_life(kVm, "DiskSize", 0, kMax, 10'240, "MB", "What its disks take of its volume."),
    of_cmdlets(kVm, "Hardware", kJsonLength,
               "What Hyper-V's cmdlets have set: processors, drives, adapters and more, as JSON."),
    number(kVm, "Heartbeat", kRO, 0, 65536, 12, "code",
           "What the guest says of itself: 2 it is well, 12 nothing, as it is off or boots, 13 "
           "nothing, as it hangs, 15 it stands still, 32782 an application has failed.",
           "OperationalStatus of Msvm_HeartbeatComponent"),
    of_life(kVm, "HeartbeatTimeout", 0, kMax, 120'000, "ms",
            "For how long CheckHeartbeat and CheckApplicationHealth bear with the guest.",
            "failsim's own; the default is the 12 attempts of 10 s of Virtual Server"),
    of_life(kVm, "MaximumMemory", 0, kMax, 0, "MB",
            "To what its memory may grow; 0 for all that its node has.", "Set-VMMemory (Hyper-V)"),
    number(kVm, "MigrationFailureReason", kRO, 0, kMax, 0, "HRESULT",
           "Why the last migration failed: 0 it did not, 0x800700AA another was under way, "
           "0x80004005 anything else.",
           kVmPage),
    number(kVm, "MigrationProgress", kRO, 0, 100, 0, "%",
           "How far the migration under way has come.", kVmPage),
    number(kVm, "MigrationState", kRW, 0, 5, 0, "code",
           "0 none, 1 Setup, 2 Data Transfer, 3 Move, 4 Canceled, 5 Failure; write 0 to reset the "
           "last two.",
           "MigrationState (MsCS)", Effect::kInForce),
    since_level(7, number_or_none(kVm, "NextOfflineAction", 0, 3, "code",
                                  "Takes the place of OfflineAction, once; 4294967295 for none.",
                                  "CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION (MsCS)")),
    number(kVm, "OfflineAction", kRW, 0, 3, 1, "code",
           "What 'failsim group offline' and a VM of a higher priority do to it: 0 turn it off, 1 "
           "save it, 2 shut it down, 3 the same by force.",
           kVmPage, Effect::kInForce),
    number(kVm, "ProcessorProfile", kRW, 1, 4, 1, "x86-64-v",
           "The microarchitecture level of x86-64 that the guest was started with and needs.", kOwn,
           Effect::kInForce),
    number(kVm, "ShutdownAction", kRW, 0, 1, 0, "code",
           "When the guest shuts down by itself: 0 take the VM offline, 1 let it fail.", kVmPage,
           Effect::kInForce),
    of_life(kVm, "ShutdownBlocked", 0, 1, 0, "switch",
            "Whether an application in the guest refuses a shutdown that is not forced."),
    of_life(kVm, "ShutdownTime", 0, kMax, 0, "ms",
            "How long the guest shuts down, beside writing its working set to its volume."),
    of_life(kVm, "ShutdownTimeout", 0, kMax, 300'000, "ms",
            "How long a shutdown may take. Then it has failed, or the VM is turned off if it was "
            "forced.",
            "failsim's own; the default is the five minutes of Stop-VM"),
    without_meaning(
        number(kVm, "StartMemory", kRW, 0, kMax, 1, "MB",
               "The memory the VM starts with, as placement sees it.",
               "Virtual Machine private properties (MsCS); the unit is ours, the page has none"),
        "VMs start with all of their memory"),
    of_life(kVm, "Undoable", 0, 1, 0, "switch", "Whether what the guest writes goes to undo disks.",
            "IVMVirtualMachine (Virtual Server)"),
    of_life(kVm, "UndoAction", 0, 2, 1, "code",
            "What becomes of the undo disks when the VM is turned off or shut down: 0 they are "
            "discarded, 1 kept, 2 merged.",
            "VMUndoAction (Virtual Server)"),
    number(kVm, "UndoDiskSize", kRO, 0, kMax, 0, "MB", "What its undo disks hold.", kOwn),
    without_meaning(number(kVm, "VirtualNumaCount", kRW, 1, 64, 1, "nodes",
                           "The number of virtual NUMA nodes of the VM.", kVmPage),
                    "guests have no processors"),
    text(kVm, "VirtualSwitch", Format::kSz, kRW, kNameLength,
         "The virtual switch the VM is connected to, by name; empty for none.", kOwn,
         Effect::kInForce),
    without_meaning(text(kVm, "VmId", Format::kSz, kRW, 38, "The GUID of the VM.",
                         "Virtual Machine private properties (MsCS)"),
                    "a VM keeps the GUID it was made with"),
    number(kVm, "VmState", kRO, 0, 65536, 0, "code",
           "EnabledState of the VM: 2 running, 3 off, 32768 paused, 32769 saved, 32770 starting, "
           "32773 saving, 32774 stopping.",
           "Virtual Machine private properties (MsCS); the page leaves the status open"),
    text(
        kVm, "VmStoreRootPath", Format::kSz, kRW, kTextLength,
        "The directory of the VM's configuration, which its node has to reach; empty for the "
        "shared volume.",
        "Virtual Machine Configuration private properties (MsCS), of that resource there; the page "
        "requires it",
        Effect::kInForce),
    text(kVm, "Volume", Format::kSz, kRO, kNameLength, "The shared volume that holds its files.",
         "DependsOnSharedVolumes of Virtual Machine Configuration (MsCS)"),

    // Group
    text(kGroup, "AntiAffinityClassNames", Format::kMultiSz, kRW, kTextLength,
         "Groups that share one of these names are kept on different nodes if possible, or always "
         "(ClusterEnforcedAntiAffinity).",
         kGroupPage, Effect::kInForce),
    number(kGroup, "AutoFailbackType", kRW, 0, 1, 0, "code",
           "Whether the group returns to its preferred owner after a failover: 0 no, 1 yes.",
           kGroupPage, Effect::kInForce),
    number(
        kGroup, "ColdStartSetting", kRW, 0, 2, 0, "code",
        "When the whole cluster starts: 0 and 2 start the group if its PersistentState is 1, 1 do "
        "not.",
        kGroupPage, Effect::kInForce),
    text(kGroup, "Description", Format::kSz, kRW, kTextLength, "A text of the administrator.",
         kGroupPage, Effect::kInForce),
    in_force(number_or_none(
        kGroup, "FailbackWindowEnd", 0, 23, "hour",
        "The hour of the day, in UTC, before which a failback begins; 4294967295 for none.",
        kGroupPage)),
    in_force(number_or_none(
        kGroup, "FailbackWindowStart", 0, 23, "hour",
        "The hour of the day, in UTC, from which a failback may begin; 4294967295 for none.",
        kGroupPage)),
    number(kGroup, "FailoverPeriod", kRW, 0, 1193, 6, "hours",
           "The time FailoverThreshold counts failovers in.", kGroupPage, Effect::kInForce),
    number(
        kGroup, "FailoverThreshold", kRW, 0, kMax, kMax, "failovers",
        "How often the group may fail over in a period, before it is left Failed; 4294967295 for "
        "any number.",
        "Group common properties (MsCS), where the default is one less than there are nodes",
        Effect::kInForce),
    number(kGroup, "GroupStartDelay", kRW, 0, 1'800'000, 0, "ms",
           "How long groups that name this one in their ProviderNames wait after it has started.",
           kGroupPage, Effect::kInForce),
    number(kGroup, "LockedFromMoving", kRW, 0, 1, 0, "switch",
           "Whether nobody may move the group; it fails over all the same.",
           "Get-ClusterGroup (FailoverClusters)", Effect::kInForce),
    text(kGroup, "Name", Format::kSz, kRO, kNameLength,
         "The name of the group, which is that of its VM.", kGroupPage),
    number(
        kGroup, "PersistentState", kRW, 0, 1, 0, "switch",
        "Whether the group is brought online when the cluster forms: 1 since its VM was started, 0 "
        "since it was stopped.",
        kGroupPage, Effect::kInForce),
    text(kGroup, "PossibleOwners", Format::kMultiSz, kRW, kTextLength,
         "The nodes on which the VM may run; empty for any.",
         "AddClusterResourceNode, which sets them for each resource", Effect::kInForce),
    text(kGroup, "PreferredOwners", Format::kMultiSz, kRW, kTextLength,
         "The nodes on which the VM is placed first, in this order.", "SetClusterGroupNodeList",
         Effect::kInForce),
    since_level(6,
                text(kGroup, "PreferredSite", Format::kSz, kRW, kNameLength,
                     "The site where the group is placed if none of its preferred owners takes it.",
                     kGroupPage)),
    number(kGroup, "Priority", kRW, 0, 3000, 2000, "rank",
           "The order of starting, draining and placing: 0 no automatic start, 1000 low, 2000 "
           "medium, 3000 high.",
           kGroupPage, Effect::kInForce),
    text(kGroup, "ProviderNames", Format::kMultiSz, kRW, kTextLength,
         "The groups that are online before the cluster starts this one.",
         "Add-ClusterGroupSetDependency (FailoverClusters), for sets of groups there",
         Effect::kInForce),
    number(kGroup, "ResiliencyPeriod", kRW, 0, kMax, 0, "s",
           "How long the group stays with an isolated node.", kGroupPage),
    text(
        kGroup, "SameNodeRules", Format::kMultiSz, kRW, kTextLength,
        "Groups that share one of these names are kept on one node if possible: where one is moved "
        "the others follow.",
        "New-ClusterAffinityRule -RuleType SameNode (FailoverClusters)", Effect::kInForce),
    large(number(
        kGroup, "StatusInformation", kRO, 0, 0x7FF, 0, "bits",
        "What is going on with the group: 0x1 it is locked, 0x2 it was stopped for another, "
        "0x4 it waits in the queue for its move, 0x8 no node has room for it, 0x10 it waits "
        "to be started, 0x20 one of its resources has failed, 0x40 it is kept apart from what "
        "runs where there is room, 0x100 its node is isolated.",
        "StatusInformation of groups (MsCS)", Effect::kInForce)),

    // Resource
    number(kResource, "DeadlockTimeout", kRW, 1000, kMax, 300'000, "ms",
           "How long a resource that does not answer is waited for before it has failed.",
           "Resource common properties (MsCS); default as the product ships", Effect::kInForce),
    text(kResource, "Description", Format::kSz, kRW, kTextLength, "A text of the administrator.",
         kResourcePage, Effect::kInForce),
    text(kResource, "FailingNodes", Format::kMultiSz, kRW, kTextLength,
         "The nodes on which it would not come online.", kOwn, Effect::kInForce),
    number(kResource, "IsAliveAnswer", kRW, 0, 2, 0, "code",
           "What the thorough check finds: 0 it works, 1 it does not, 2 no answer.", kOwn,
           Effect::kInForce),
    number(kResource, "IsAlivePollInterval", kRW, 10, kMax, 60'000, "ms",
           "The time between thorough checks.", kResourcePage, Effect::kInForce),
    number(
        kResource, "LooksAliveAnswer", kRW, 0, 2, 0, "code",
        "What the quick check finds: 0 it works, 1 it may not, and IsAlive is asked at once, 2 no "
        "answer.",
        kOwn, Effect::kInForce),
    number(kResource, "LooksAlivePollInterval", kRW, 10, kMax, kMax, "ms",
           "The time between quick checks; 4294967295 for 5000, as its type says.", kResourcePage,
           Effect::kInForce),
    text(kResource, "Name", Format::kSz, kRO, kNameLength, "The name of the resource.",
         kResourcePage),
    number(kResource, "OfflineTime", kRW, 0, kMax, 0, "ms", "How long it takes to go offline.",
           kOwn, Effect::kInForce),
    number(kResource, "OnlineAnswer", kRW, 0, 2, 0, "code",
           "What comes of bringing it online: 0 it is online, 1 it fails, 2 no answer.", kOwn,
           Effect::kInForce),
    number(kResource, "OnlineTime", kRW, 0, kMax, 0, "ms", "How long it takes to come online.",
           kOwn, Effect::kInForce),
    number(kResource, "PendingTimeout", kRW, 10, kMax, 180'000, "ms",
           "How long it may take to come online or go offline.", kResourcePage, Effect::kInForce),
    number(kResource, "PersistentState", kRW, 0, 1, 0, "switch",
           "Whether it is to be online, as administrators asked last.", kResourcePage,
           Effect::kInForce),
    number(
        kResource, "RestartAction", kRW, 0, 2, 2, "code",
        "After a failure: 0 it stays Failed, 1 it is started again on its node, 2 also elsewhere "
        "once RestartThreshold is reached.",
        kResourcePage, Effect::kInForce),
    number(kResource, "RestartDelay", kRW, 0, kMax, 500, "ms",
           "How long a failed resource waits before it is started again.",
           "Resource common properties (MsCS); the page says read-only, the product lets it be set",
           Effect::kInForce),
    number(kResource, "RestartPeriod", kRW, 0, kMax, 900'000, "ms",
           "The time RestartThreshold counts restarts in.", kResourcePage, Effect::kInForce),
    number(kResource, "RestartThreshold", kRW, 0, kMax, 3, "restarts",
           "How often it is started again on one node in that time.", kResourcePage,
           Effect::kInForce),
    number(kResource, "RetryPeriodOnFailure", kRW, 0, kMax, 3'600'000, "ms",
           "When a resource that stays Failed is tried again; 4294967295 for never.", kResourcePage,
           Effect::kInForce),
    without_meaning(
        number(kResource, "SeparateMonitor", kRW, 0, 1, 0, "switch",
               "Whether the resource is watched by a process of its own.", kResourcePage),
        "no resource is watched by a process"),
    text(kResource, "Type", Format::kSz, kRO, kNameLength, "The type of the resource.",
         kResourcePage),

    // Node
    number(kNode, "ConfigurationVersionMaximum", kRW, 5, 255, 12, "version",
           "The newest version of a VM's configuration that the node supports.", kOwn,
           Effect::kInForce),
    number(kNode, "ConfigurationVersionMinimum", kRW, 5, 255, 5, "version",
           "The oldest version of a VM's configuration that the node supports.", kOwn,
           Effect::kInForce),
    text(kNode, "Description", Format::kSz, kRW, kTextLength, "A text of the administrator.",
         kNodePage, Effect::kInForce),
    number(kNode, "DynamicWeight", kRO, 0, 1, 0, "votes", "The vote the node has at present.",
           kNodePage),
    number(kNode, "EnableCompression", kRW, 0, 1, 1, "switch",
           "Whether migrations from the node may compress pages, if they are asked to.",
           "Msvm_VirtualSystemMigrationServiceSettingData", Effect::kInForce),
    number(kNode, "EnableVirtualSystemMigration", kRW, 0, 1, 1, "switch",
           "Whether VMs may migrate live from the node and to it.",
           "Msvm_VirtualSystemMigrationServiceSettingData; default as on nodes of a cluster",
           Effect::kInForce),
    of_life(kNode, "MaximumStorageMigrations", 1, 1000, 2, "migrations",
            "For how many of its VMs the node moves files at a time; more are refused.",
            "Set-VMHost (Hyper-V)"),
    bandwidth_or_any(kNode, "MigrationBandwidthLimit",
                     "What all migrations from the node may send together, each the same share, "
                     "which is 65536 at least; 0 for any.",
                     kOwn),
    number(kNode, "NodeDrainStatus", kRO, 0, 3, 0, "code",
           "Whether the node is emptied: 0 no, 1 it is under way, 2 it was, 3 it could not be.",
           kNodePage, Effect::kInForce),
    read_only(number_or_none(kNode, "NodeDrainTarget", 1, 64, "node",
                             "Where its VMs are moved; 4294967295 for the best node for each.",
                             kNodePage)),
    text(kNode, "NodeName", Format::kSz, kRO, kNameLength, "The name of the node.", kNodePage),
    number(kNode, "NodeWeight", kRW, 0, 1, 1, "votes", "The vote the administrator gives the node.",
           "Node common properties (MsCS); default as the product ships, the page says 0",
           Effect::kInForce),
    number(kNode, "ProcessorProfile", kRW, 1, 4, 4, "x86-64-v",
           "The highest microarchitecture level of x86-64 that the node's processors have.", kOwn,
           Effect::kInForce),
    since_level(6, text(kNode, "Site", Format::kSz, kRO, kNameLength,
                        "The site where the node stands.", kOwn)),
    number(
        kNode, "StatusInformation", kRO, 0, 0x3F, 0, "bits",
        "What is going on with the node: 0x1 it is isolated, 0x2 in quarantine, 0x4 it is drained, "
        "0x8 it was, 0x10 it could not be.",
        kNodePage, Effect::kInForce),
    text(kNode, "StoragePaths", Format::kMultiSz, kRW, kTextLength,
         "The directories beside the shared volume that the node reaches, with what is below them.",
         kOwn, Effect::kInForce),
    text(kNode, "VirtualSwitches", Format::kMultiSz, kRW, kTextLength,
         "The virtual switches of the node, by name.", kOwn, Effect::kInForce),

    // Cluster
    number(kCluster, "AddEvictDelay", kRW, 0, 600, 60, "s",
           "How long a node waits to join after another was evicted.", kClusterPage),
    number(kCluster, "AutoBalancerLevel", kRW, 1, 3, 1, "code",
           "When a node counts as loaded: 1 at 80 %, 2 at 70 %, 3 at 60 %.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    number(kCluster, "AutoBalancerMode", kRW, 0, 2, 2, "code",
           "When VMs are balanced: 0 never, 1 when a node joins, 2 then and every 30 minutes.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    without_meaning(
        number(kCluster, "BlockCacheSize", kRW, 0, kMax, 1024, "MB",
               "The memory of a node that caches reads of the shared volumes.",
               "Get-Cluster (FailoverClusters); SharedVolumeBlockCacheSizeInMB of the reference"),
        "nothing caches what guests read"),
    since_level(6, number(kCluster, "ClusSvcRegroupPruningTimeout", kRW, 1, 30, 5, "s",
                          "How long some nodes may not hear each other before only one connected "
                          "set stays Up; for ever until somebody sets it.",
                          kClusterPage)),
    number(kCluster, "ClusterEnforcedAntiAffinity", kRW, 0, 1, 0, "switch",
           "Whether a group stays offline rather than share a node against its class names.",
           kClusterPage, Effect::kInForce),
    since_level(6, number(kCluster, "ClusterFunctionalLevel", kRO, 5, kMax, 5, "level",
                          "The store format that the programs of all members know.",
                          "Get-Cluster (FailoverClusters); the numbers are failsim's own")),
    number(kCluster, "ClusterGroupWaitDelay", kRW, 0, 3600, 120, "s",
           "How long a group waits for the node it was on when the whole cluster starts; 5 s until "
           "somebody sets it.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "ClusterLogLevel", kRW, 0, 5, 3, "level",
           "What a node writes to its log: 0 nothing, 1 errors, 2 warnings too, 3 and more "
           "everything.",
           "Set-ClusterLog (FailoverClusters); the reference page says 0 or 3", Effect::kInForce),
    number(kCluster, "ClusterLogSize", kRW, 8, kMax, 300, "MB",
           "The greatest size of the log of a node; beyond it the older half is cut.",
           "Cluster common properties (MsCS); the page says at most 1024, people set more",
           Effect::kInForce),
    since_level(6,
                number(kCluster, "CrossSiteDelay", kRW, 250, 4000, 1000, "ms",
                       "The time between heartbeats of nodes in different sites.",
                       "Cluster common properties (MsCS); the range is that of CrossSubnetDelay")),
    since_level(
        6, number(kCluster, "CrossSiteThreshold", kRW, 3, 120, 20, "heartbeats",
                  "How many heartbeats in a row may be missed between sites.",
                  "Cluster common properties (MsCS); the range is that of CrossSubnetThreshold")),
    without_meaning(
        number(kCluster, "CrossSubnetDelay", kRW, 250, 4000, 1000, "ms",
               "The time between heartbeats of nodes in different subnets.", kClusterPage),
        "all nodes are in one subnet"),
    without_meaning(
        number(kCluster, "CrossSubnetThreshold", kRW, 3, 120, 20, "heartbeats",
               "How many heartbeats in a row may be missed between subnets.",
               "Cluster common properties (MsCS); default as the product ships, the page says 5"),
        "all nodes are in one subnet"),
    without_meaning(
        number(kCluster, "DatabaseReadWriteMode", kRW, 0, 2, 0, "code",
               "0 all nodes write and each reads its own, 1 majority writes and reads, 2 majority "
               "writes and each reads its own.",
               kClusterPage),
        "a majority writes and reads, always"),
    text(kCluster, "Description", Format::kSz, kRW, kTextLength, "A text of the administrator.",
         kClusterPage, Effect::kInForce),
    without_meaning(
        number(kCluster, "DisableGroupPreferredOwnerRandomization", kRW, 0, 1, 0, "switch",
               "Whether a group without preferred owners goes to the first node instead of any.",
               kClusterPage),
        "the choice is never random"),
    number(kCluster, "DrainOnShutdown", kRW, 0, 1, 1, "switch",
           "Whether 'failsim node stop' moves the VMs of the node away first.", kClusterPage,
           Effect::kInForce),
    number(kCluster, "DynamicQuorum", kRW, 0, 1, 1, "switch",
           "Whether nodes that are Down lose their votes; they keep them until somebody sets this.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "FixQuorum", kRO, 0, 1, 0, "switch",
           "Whether the quorum was forced, and no majority of the nodes is back yet.",
           kClusterPage),
    number(kCluster, "GroupDependencyTimeout", kRW, 0, kMax, 600, "s",
           "How long a group waits at most for those in its ProviderNames.", kClusterPage,
           Effect::kInForce),
    without_meaning(
        number(kCluster, "HangRecoveryAction", kRW, 0, 6, 6, "code",
               "What the watchdog does about a cluster service that hangs.", kClusterPage),
        "a node that hangs is treated like one that died"),
    number(kCluster, "IgnorePersistentStateOnStartup", kRW, 0, 1, 0, "switch",
           "Whether groups stay offline when the cluster forms, whatever their PersistentState.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "LogElectionTimeout", kRW, 100, 60'000, 500, "ms",
           "How long a member of the log waits for its leader before it stands for election; drawn "
           "anew between this and twice this. A node takes note of it when it starts.",
           kOwn, Effect::kInForce),
    number(kCluster, "LowerQuorumPriorityNodeId", kRW, 0, 64, 0, "node",
           "The node whose vote DynamicQuorum takes away where votes could tie; 0 for the one with "
           "the highest number.",
           "Get-Cluster (FailoverClusters)", Effect::kInForce),
    number(kCluster, "MaximumParallelMigrations", kRW, 1, 1000, 1, "migrations",
           "How many migrations a node takes part in at a time, as source or target; the others "
           "wait for their turn.",
           "KB5017381 and KB5017382; range ours, the default is the one seen on clusters that have "
           "the property, though hosts without it allow 2",
           Effect::kInForce),
    number(kCluster, "MinimumNeverPreemptPriority", kRW, 0, 4999, 3000, "rank",
           "VMs whose group has this Priority or more are never stopped to make room.",
           kClusterPage, Effect::kInForce),
    number(kCluster, "MinimumPreemptorPriority", kRW, 0, 4999, 1, "rank",
           "VMs whose group has this Priority or more may have others of a lower one stopped when "
           "they fail over and no node has room.",
           kClusterPage, Effect::kInForce),
    number(
        kCluster, "MoveTypeThreshold", kRW, 0, kMax, 0, "rank",
        "VMs whose group has a lower Priority are saved and restored when the cluster moves them, "
        "unless their DefaultMoveType says otherwise.",
        "Get-ClusterResourceType \"Virtual Machine\" (FailoverClusters), of that type there",
        Effect::kInForce),
    of_birth(number(kCluster, "NetworkCount", kRW, 1, kLastNetwork, 1, "networks",
                    "How many networks join the nodes.", kOwn)),
    since_level(6,
                text(kCluster, "PreferredSite", Format::kSz, kRW, kNameLength,
                     "The site that gets new VMs, and that goes on when the sites lose each other.",
                     kClusterPage)),
    number(kCluster, "QuarantineDuration", kRW, 0, kMax, 7200, "s",
           "How long a node in quarantine may not join; 4294967295 until it is cleared.",
           "Cluster common properties (MsCS); default as the product ships, the page says 0",
           Effect::kInForce),
    number(
        kCluster, "QuarantineThreshold", kRW, 0, kMax, 3, "failures",
        "How often a node may fail within an hour before it is put in quarantine; 0 for as often "
        "as it likes, and so it is until somebody sets this.",
        kClusterPage, Effect::kInForce),
    without_meaning(number(kCluster, "QuorumArbitrationTimeMax", kRW, 1, 3600, 20, "s",
                           "The longest time arbitration for the witness may take.", kClusterPage),
                    "the witness votes in an election"),
    without_meaning(number(kCluster, "QuorumArbitrationTimeMin", kRW, 1, 3600, 7, "s",
                           "The shortest time arbitration for the witness takes.", kClusterPage),
                    "the witness votes in an election"),
    without_meaning(
        number(kCluster, "RequestReplyTimeout", kRW, 5, 1440, 60, "minutes",
               "How long a change of the cluster's state waits for the answers of all nodes.",
               "Cluster common properties (MsCS); an event of the product counts it in seconds"),
        "the answers of a majority are enough"),
    number(
        kCluster, "ResiliencyDefaultPeriod", kRW, 0, kMax, 240, "s",
        "How long the VMs of a node that is not heard are left alone; 0 for not at all, and so it "
        "is until somebody sets this.",
        kClusterPage, Effect::kInForce),
    number(
        kCluster, "ResiliencyLevel", kRW, 1, 2, 2, "code",
        "When a node that is not heard is isolated: 1 only if it says so itself, which none does "
        "here, 2 always.",
        "Cluster common properties (MsCS); default as the product ships, the page says 1",
        Effect::kInForce),
    in_force(
        number_or_none(kCluster, "RootMemoryReserved", 64, kMax, "MB",
                       "What each node keeps of its memory for itself; 4294967295 for nothing: "
                       "a node's memory is what its VMs may use.",
                       kClusterPage)),
    without_meaning(number(kCluster, "RouteHistoryLength", kRW, 0, 40, 10, "heartbeats",
                           "How many missed heartbeats of a route are remembered.", kClusterPage),
                    "only the last heartbeat of a route counts"),
    number(kCluster, "SameSubnetDelay", kRW, 250, 2000, 1000, "ms",
           "The time between heartbeats of nodes in one subnet.", kClusterPage, Effect::kInForce),
    number(kCluster, "SameSubnetThreshold", kRW, 3, 120, 10, "heartbeats",
           "How many heartbeats in a row may be missed before a node counts as unreachable.",
           "Cluster common properties (MsCS); default as the product ships, the page says 5",
           Effect::kInForce),
    without_meaning(of_cmdlets(kCluster, "SharedVolumeOwner", kNameLength,
                               "The node that Move-ClusterSharedVolume named in older releases."),
                    "each volume has its OwnerNode"),
    number(kCluster, "ShutdownTimeoutInMinutes", kRW, 0, 1440, 20, "minutes",
           "How long a node that shuts down may take to move its groups away.", kClusterPage,
           Effect::kInForce),
    of_birth(number(kCluster, "SiteCount", kRW, 1, kLastSite, 1, "sites",
                    "How many sites the nodes are dealt out to, in turn.", kOwn)),
    of_birth(number(kCluster, "SiteLatency", kRW, 0, 100, 5, "ms",
                    "How long a message takes from one site to another.", kOwn)),
    of_cmdlets(kCluster, "VirtualHardDisks", kJsonLength, "The disks of New-VHD, as JSON."),
    number(kCluster, "WitnessDatabaseWriteTimeout", kRW, 1, 86'400, 300, "s",
           "How long a write to the witness may take.", kClusterPage),
    number(kCluster, "WitnessDynamicWeight", kRO, 0, 1, 0, "votes",
           "The vote the witness has at present.", kClusterPage),
    number(kCluster, "WitnessRestartInterval", kRW, 5, 1440, 15, "minutes",
           "How long a failed witness waits before it is started again.", kClusterPage),

    // Shared volume
    text(kVolume, "OwnerNode", Format::kSz, kRO, kNameLength, "Its coordinator.",
         "Get-ClusterSharedVolume (FailoverClusters)"),
    of_life(kVolume, "PauseTime", 0, kMax, 500, "ms",
            "How long it is Paused when it gets another coordinator, or comes back."),
    of_life(kVolume, "RedirectedAccess", 0, 1, 0, "switch",
            "Whether all nodes read and write through the coordinator, at half the Speed.",
            "Suspend-ClusterResource (FailoverClusters)"),
    of_life(kVolume, "Size", 0, kMax, 0, "MB",
            "What it holds of disks, undo disks and saved states; 0 for any amount."),
    of_life(kVolume, "Speed", 0, kMax, 0, "MB/s",
            "How fast each VM is read from it and written to it; 0 for no time at all."),
    number(kVolume, "State", kRO, 0, 4, 2, "code",
           "0 Unavailable, 1 Paused, 2 Active, 3 ActiveRedirected, 4 ActiveVolumeRedirected.",
           "CLUSTER_SHARED_VOLUME_STATE (clusapi.h)"),
    since_level(7, text(kVolume, "UnreachableFrom", Format::kMultiSz, kRW, kTextLength,
                        "The nodes that have lost their own way to its disk.", kOwn)),
};

}  // namespace failsim::property_rows
