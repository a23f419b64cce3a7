// Affinity rules, group sets, and the disks that can be added to the cluster.
#include "cluster/state/configuration.h"

#include <set>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/affinity.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

template <const Class& kType>
Objects list_configuration(const Snapshot& snapshot) {
  return objects_named(kType, snapshot, configuration_names(snapshot.state, *kType.stored));
}

constexpr std::string_view kRuleTypeNames[] = {"SameFaultDomain", "SameNode",
                                               "DifferentFaultDomain", "DifferentNode"};
constexpr Enum kRuleType{"RuleType", Kind::kUint32, kRange<1, 4>, word_from<1, kRuleTypeNames>};

// A name in SameNodeRules is shown as a rule, too, although it is not a configuration object.
Objects list_rules(const Snapshot& snapshot) {
  const ClusterState& state = snapshot.state;
  Objects rules = list_configuration<kAffinityRule>(snapshot);
  std::set<std::string> seen;
  for (const Object& rule : rules) seen.insert(folded(rule.key));
  for (const std::string& group : state.groups_with(kSameNode)) {
    const failsim::Value names = state.property(ObjectKind::kGroup, group, kSameNode);
    for (const std::string& name : names.texts()) {
      if (seen.insert(folded(name)).second) rules.push_back({&kAffinityRule, &snapshot, name});
    }
  }
  return rules;
}

Value groups_in_rule(const Object& rule) {
  if (rule.state().has(ObjectKind::kAffinityRule, rule.key)) {
    return rule.state().property(ObjectKind::kAffinityRule, rule.key, kMembers).texts();
  }
  return rule.state().objects_listing(ObjectKind::kGroup, kSameNode, {rule.key});
}

constexpr Property kRuleProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the rule.", key_of},
    stored({.json = "type", .wmi = "RuleType", .cmdlet = "RuleType"}, one_of(kRuleType)),
    {{.json = "groups", .wmi = "Groups", .cmdlet = "Groups"},
     many(kText),
     "",
     groups_in_rule,
     "Groups"},
    stored({.json = "volumes", .cmdlet = "ClusterSharedVolumes"}, many(kText), "Volumes"),
    stored({.json = "enabled", .wmi = "Enabled", .cmdlet = "Enabled"}, kUint32),
    kIsCreated<ObjectKind::kAffinityRule>,
};
constexpr std::string_view kRuleColumns[] = {"name", "type", "groups", "enabled"};

constexpr std::string_view kStartupSettingNames[] = {"Delay", "Online"};
constexpr Enum kStartupSetting{"StartupSettingType", Kind::kUint32, kRange<1, 2>,
                               word_from<1, kStartupSettingNames>};

constexpr Property kGroupSetProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name of the set.", key_of},
    stored({.json = "groups", .wmi = "GroupNames", .cmdlet = "GroupNames"}, many(kText), "Groups"),
    stored({.json = "providers", .wmi = "ProviderNames", .cmdlet = "ProviderNames"}, many(kText),
           "Providers"),
    stored({.json = "startup_delay_trigger",
            .wmi = "StartupDelayTrigger",
            .cmdlet = "StartupDelayTrigger"},
           one_of(kStartupSetting)),
    stored({.json = "startup_count", .wmi = "StartupCount", .cmdlet = "StartupCount"}, kUint32),
    stored({.json = "is_global", .wmi = "IsGlobal", .cmdlet = "IsGlobal"}, kFlag),
    stored({.json = "startup_delay_seconds", .wmi = "StartupDelay", .cmdlet = "StartupDelay"},
           kUint32),
    kIsCreated<ObjectKind::kGroupSet>,
};
constexpr std::string_view kGroupSetColumns[] = {"name", "groups", "providers",
                                                 "startup_delay_seconds"};

constexpr Property kAvailableDiskProperties[] = {
    {{.json = "name", .wmi = "Name"}, kText, "The name that the disk gets as a resource.", key_of},
    {{.json = "id", .wmi = "Id", .cmdlet = "Id"},
     kText,
     "The GUID of the disk on every node.",
     [](const Object& disk) -> Value {
       return guid_of_disk(find_object(kStorageDisk, *disk.snapshot, disk.key).value());
     }},
    {{.json = "number", .wmi = "Number", .cmdlet = "Number"},
     kUint32,
     "The number of the disk on every node.",
     [](const Object& disk) -> Value {
       return find_object(kStorageDisk, *disk.snapshot, disk.key).value().part;
     }},
    {{.json = "size_bytes", .wmi = "Size", .cmdlet = "Size"},
     kUint64,
     "The size of the disk.",
     [](const Object& disk) -> Value {
       return disk.state().property(ObjectKind::kAvailableDisk, disk.key, "Size").number() *
              kMebibyte;
     }},
    kClusterOfObject,
    kIsCreated<ObjectKind::kAvailableDisk>,
};
constexpr std::string_view kAvailableDiskColumns[] = {"name", "number", "size_bytes"};

}  // namespace

const Class kAffinityRule = {
    .name = "affinity_rule",
    .schema = "AffinityRule",
    .cmdlet = "ClusterAffinityRule",
    .help = "A rule that keeps groups together or apart.",
    .list = list_rules,
    .properties = kRuleProperties,
    .columns = kRuleColumns,
    .stored = ObjectKind::kAffinityRule,
    .wmi = {kMsCluster, "MSCluster_AffinityRule", kNameKey},
};

const Class kGroupSet = {
    .name = "group_set",
    .schema = "GroupSet",
    .cmdlet = "ClusterGroupSet",
    .help = "A set of groups that start after the groups of other sets.",
    .list = list_configuration<kGroupSet>,
    .properties = kGroupSetProperties,
    .columns = kGroupSetColumns,
    .stored = ObjectKind::kGroupSet,
    .wmi = {kMsCluster, "MSCluster_GroupSet", kNameKey},
};

const Class kAvailableDisk = {
    .name = "available_disk",
    .schema = "AvailableDisk",
    .cmdlet = "ClusterDiskInfo",
    .help = "A disk that all nodes reach and that is not yet a cluster resource.",
    .list = list_configuration<kAvailableDisk>,
    .properties = kAvailableDiskProperties,
    .columns = kAvailableDiskColumns,
    .stored = ObjectKind::kAvailableDisk,
    .wmi = {kMsCluster, "MSCluster_AvailableDisk", kNameKey},
};

}  // namespace failsim::model
