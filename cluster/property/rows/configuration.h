// The properties of the configuration objects and of virtual switches, sorted by kind and by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr std::string_view kRulePage = "New-ClusterAffinityRule (FailoverClusters)";
constexpr std::string_view kSetPage = "Set-ClusterGroupSet (FailoverClusters)";
constexpr std::string_view kDomainPage = "New-ClusterFaultDomain (FailoverClusters)";
constexpr std::string_view kTypePage = "Add-ClusterResourceType (FailoverClusters)";
constexpr std::string_view kSwitchPage = "Set-VMSwitch (Hyper-V)";

// A configuration object exists while this property is stored.
constexpr PropertySpec name_of_object(ObjectKind kind) {
  return text(kind, "Name", Format::kSz, kRO, kNameLength, "The name of the object.", kOwn);
}

constexpr PropertySpec member_list(ObjectKind kind, std::string_view name,
                                   std::string_view description, std::string_view source) {
  return in_force(script_list(kind, name, description, source));
}

constexpr PropertySpec kConfigurationRows[] = {
    in_force(number(kRule, "Enabled", kRW, 0, 1, 1, "switch", "If 0, the rule has no effect.",
                    kRulePage)),
    member_list(kRule, "Groups", "The groups that the rule applies to.", kRulePage),
    name_of_object(kRule),
    in_force(
        number(kRule, "RuleType", kRW, 1, 4, 2, "code",
               "Where the groups should run: 1 in the same site, 2 on the same node, 3 in "
               "different sites, 4 on different nodes. A rule of the type 2 acts like a name in "
               "`SameNodeRules`, and one of the type 4 like a name in `AntiAffinityClassNames`.",
               "CLUS_AFFINITY_RULE_TYPE (clusapi.h)")),
    member_list(kRule, "Volumes",
                "The volumes whose coordinator follows the first online group of the rule. Only a "
                "rule of the type 2 can have volumes.",
                kRulePage),

    member_list(kSet, "Groups", "The groups in the set.", kSetPage),
    in_force(
        number(kSet, "IsGlobal", kRW, 0, 1, 0, "switch",
               "If 1, every other group waits for those groups of the set that are to be online.",
               kSetPage)),
    name_of_object(kSet),
    member_list(kSet, "Providers",
                "The sets that must be ready before the groups of this set start.", kSetPage),
    in_force(number(kSet, "StartupCount", kRW, 0, kMax, kMax, "groups",
                    "How many groups must be online for the set to be ready; 4294967295 for all.",
                    kSetPage)),
    in_force(number(kSet, "StartupDelay", kRW, 0, 86'400, 20, "s",
                    "How long after its groups have come online the set is ready.", kSetPage)),
    ignored_because(number(kSet, "StartupDelayTrigger", kRW, 1, 2, 1, "code",
                           "When `StartupDelay` begins on Windows: 1 when the groups "
                           "are pending, 2 when they are online.",
                           kSetPage),
                    "the delay always begins when the groups are online"),

    script_text(kFaultDomain, "Description", "A free-form description of the fault domain.",
                kDomainPage),
    number(kFaultDomain, "DomainType", kRW, 2, 3, 2, "code",
           "The type of the fault domain: 2 rack, 3 chassis.", kDomainPage),
    script_text(kFaultDomain, "Location", "A free-form location of the fault domain.", kDomainPage),
    name_of_object(kFaultDomain),
    script_text(kFaultDomain, "Parent", "The site or rack that the fault domain is in.",
                kDomainPage),

    script_text(kResourceType, "DisplayName", "The name that is shown to people.", kTypePage),
    script_text(kResourceType, "DllName", "The resource DLL, which is never loaded.", kTypePage),
    name_of_object(kResourceType),

    disk_layout(kAvailableDisk),
    name_of_object(kAvailableDisk),
    number(kAvailableDisk, "Size", kRW, 1, kMax, 102'400, "MB", "The size of the disk.",
           "Get-ClusterAvailableDisk (FailoverClusters)"),

    script_list(kSwitch, "Adapters",
                "The settings of the node's virtual adapters, each as `NUMBER/NAME=VALUE`. The "
                "switch's own adapter has the number 0. The names are those of a node's "
                "`Adapters`, and Name, VlanId and the three limits of bandwidth.",
                "Add-VMNetworkAdapter (Hyper-V)"),
    script_switch(kSwitch, "AllowManagementOS", true,
                  "If 1, the node shares the adapters of an external switch.", kSwitchPage),
    number(kSwitch, "BandwidthReservationMode", kRW, 0, 3, 2, "code",
           "How minimum bandwidths are given: 0 default, 1 weight, 2 absolute, 3 none.",
           kSwitchPage),
    number(kSwitch, "DefaultFlowMinimumBandwidthAbsolute", kRW, 0, kMax, 0, "bits/s",
           "The minimum bandwidth of adapters that have none of their own.", kSwitchPage),
    number(kSwitch, "DefaultFlowMinimumBandwidthWeight", kRW, 0, 100, 0, "weight",
           "The weight of adapters that have none of their own.", kSwitchPage),
    script_switch(kSwitch, "DefaultQueueVmmqEnabled", true,
                  "If 1, the default queue uses several hardware queues.", kSwitchPage),
    number(kSwitch, "DefaultQueueVmmqQueuePairs", kRW, 1, kMax, 16, "pairs",
           "The number of hardware queues of the default queue.", kSwitchPage),
    script_switch(kSwitch, "DefaultQueueVrssEnabled", true,
                  "If 1, the default queue uses virtual receive side scaling.", kSwitchPage),
    script_switch(kSwitch, "EmbeddedTeamingEnabled", false, "If 1, the switch teams its adapters.",
                  kSwitchPage),
    script_switch(kSwitch, "IovEnabled", false, "If 1, the switch allows SR-IOV.", kSwitchPage),
    member_list(kSwitch, "NetAdapters",
                "The uplinks of an external switch, each as the description of an adapter or the "
                "name of a network. One working uplink suffices. The default is the first network "
                "that is open to clients.",
                kSwitchPage),
    script_text(kSwitch, "Notes", "Free-form notes.", kSwitchPage),
    script_switch(kSwitch, "PacketDirectEnabled", false, "If 1, the switch uses PacketDirect.",
                  kSwitchPage),
    in_force(number(kSwitch, "SwitchType", kRW, 0, 2, 2, "code",
                    "The type of the switch: 0 private, 1 internal, 2 external.", kSwitchPage)),
};

}  // namespace failsim::property_rows
