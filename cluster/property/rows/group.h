// The properties of groups, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr PropertySpec kGroupRows[] = {
    text(kGroup, "AntiAffinityClassNames", Format::kMultiSz, kRW, kTextLength,
         "Groups that share one of these class names are kept on different nodes where possible. "
         "If `ClusterEnforcedAntiAffinity` is 1, groups with a common class name never share a "
         "node.",
         kGroupPage, Effect::kInForce),
    number(kGroup, "AutoFailbackType", kRW, 0, 1, 0, "code",
           "Controls failback to the preferred owner after a failover: 0 prevent failback, 1 allow "
           "failback.",
           kGroupPage, Effect::kInForce),
    number(kGroup, "ColdStartSetting", kRW, 0, 2, 0, "code",
           "What happens to the group at a cold start of the cluster. With the value 0 or 2, the "
           "group starts if its `PersistentState` is 1. With the value 1, the group stays offline.",
           kGroupPage, Effect::kInForce),
    text(kGroup, "Description", Format::kSz, kRW, kTextLength,
         "A free-form description of the group.", kGroupPage, Effect::kInForce),
    in_force(number_or_none(
        kGroup, "FailbackWindowEnd", 0, 23, "hour",
        "The hour (UTC) at which the failback window ends; 4294967295 for no window.", kGroupPage)),
    in_force(number_or_none(
        kGroup, "FailbackWindowStart", 0, 23, "hour",
        "The hour (UTC) at which the failback window starts; 4294967295 for no window.",
        kGroupPage)),
    number(kGroup, "FailoverPeriod", kRW, 0, 1193, 6, "hours",
           "The period over which failovers are counted toward `FailoverThreshold`.", kGroupPage,
           Effect::kInForce),
    number(
        kGroup, "FailoverThreshold", kRW, 0, kMax, kMax - 1, "failovers",
        "The maximum number of failovers within `FailoverPeriod`. The value 4294967295 means one "
        "less than the number of nodes. A "
        "group that fails again after the maximum number of failovers stays in the state Failed.",
        kGroupPage, Effect::kInForce),
    number(kGroup, "GroupStartDelay", kRW, 0, 1'800'000, 0, "ms",
           "The delay between the start of this group and the start of the groups that depend on "
           "it. The "
           "property `ProviderNames` defines the dependencies.",
           kGroupPage, Effect::kInForce),
    number(kGroup, "LockedFromMoving", kRW, 0, 1, 0, "switch",
           "If 1, the group cannot be moved. A locked group can still fail over.",
           "Get-ClusterGroup (FailoverClusters)", Effect::kInForce),
    text(kGroup, "Name", Format::kSz, kRO, kNameLength,
         "The name of the group. A VM and its group have the same name.", kGroupPage),
    number(kGroup, "PersistentState", kRW, 0, 1, 0, "switch",
           "If 1, the group is brought online when the cluster forms. Starting the group's VM sets "
           "the property to 1, and stopping the VM sets it to 0.",
           kGroupPage, Effect::kInForce),
    text(kGroup, "PossibleOwners", Format::kMultiSz, kRW, kTextLength,
         "The nodes on which the group may run; empty for all nodes.",
         "The function `AddClusterResourceNode`. Windows has possible owners only for resources; "
         "this property stands for those of all resources of the group.",
         Effect::kInForce),
    text(kGroup, "PreferredOwners", Format::kMultiSz, kRW, kTextLength,
         "The nodes that are preferred for the group, in order.", "SetClusterGroupNodeList",
         Effect::kInForce),
    in_force(text(kGroup, "PreferredSite", Format::kSz, kRW, kNameLength,
                  "If none of the group's preferred owners can host the group, the cluster "
                  "places the group in this site.",
                  kGroupPage)),
    number(kGroup, "Priority", kRW, 0, 3000, 2000, "rank",
           "The priority for starting, draining and placing the group: 0 no automatic start, 1000 "
           "low, 2000 medium, 3000 high.",
           kGroupPage, Effect::kInForce),
    text(kGroup, "ProviderNames", Format::kMultiSz, kRW, kTextLength,
         "The groups that must be online before the cluster starts this group.",
         "Add-ClusterGroupSetDependency (FailoverClusters). On Windows, dependencies connect group "
         "sets rather than single groups.",
         Effect::kInForce),
    number(kGroup, "ResiliencyPeriod", kRW, 0, kMax, 0, "s",
           "How long the group stays on an isolated node.", kGroupPage),
    number(kGroup, "RoleType", kRW, 3, 9999, 9999, "code",
           "The `GroupType` of a group without a VM, such as 100 for a file server. "
           "The value 9999 means unknown.",
           "CLUSGROUP_TYPE (clusapi.h)"),
    text(kGroup, "SameNodeRules", Format::kMultiSz, kRW, kTextLength,
         "Groups that share one of these rule names are kept on the same node where possible. When "
         "one group is moved, the other groups with the same rule name follow.",
         "New-ClusterAffinityRule -RuleType SameNode (FailoverClusters)", Effect::kInForce),
    large(number(kGroup, "StatusInformation", kRO, 0, 0x7FF, 0, "bits",
                 "Status flags of the group: 0x1 locked, 0x2 preempted, 0x4 queued for a move, 0x8 "
                 "no node has enough free memory, 0x10 waiting to start, 0x20 a resource has "
                 "failed, 0x40 blocked by anti-affinity, 0x100 its node is isolated.",
                 "StatusInformation of groups (MsCS)", Effect::kInForce)),
};

}  // namespace failsim::property_rows
