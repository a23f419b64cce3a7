// Every property that is in force does something: two values of it lead to two outcomes. Each row
// is a short scenario, performed once with each value.

#include <algorithm>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "cluster/property/property_table.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

struct Row {
  std::string object;
  std::string property;
  std::string one;
  std::string other;
  std::string steps;     // SET stands for the property; first of all if it is not there
  std::string with_one;  // what is so then
  std::string with_other;
  std::string head = {};  // of the scenario, if it needs another cluster
};

const char kVms[] =
    "vms:\n"
    "  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}\n"
    "  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}\n";
const char kFull[] =
    "node-memory: 100MiB\n"
    "vms:\n"
    "  web: {memory: 80MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}\n"
    "  db: {memory: 80MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}\n"
    "  mail: {memory: 80MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}\n";
const char kLoaded[] =
    "node-memory: 100MiB\n"
    "vms:\n"
    "  web: {memory: 35MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}\n"
    "  db: {memory: 35MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}\n";

const char kSites[] = "settings: {SiteCount: 2, CrossSiteDelay: 250, CrossSiteThreshold: 3}\n";
const char kSiteIsCutOff[] = "- pause: 5s\n- fault: isolate site-2\n- pause: 3s\n";

// The first network is too slow for a migration of three seconds.
const std::string kTwoNetworks = std::string("settings: {NetworkCount: 2}\n") + kVms;
const char kSwitchLosesNetwork[] =
    "- do: switch add lan\n- do: adapter set web --switch lan\n"
    "SET- fault: isolate node-1 network=1 for=90s\n- pause: 60s\n";
const char kOverSlowNetwork[] =
    "SET- fault: link-rate all<->all rate=1MiB/s network=1\n"
    "- do: migrate web --to node-2\n- pause: 3s\n";

const char kMigrate[] = "- do: migrate web --to node-2\n  answer: any\n- pause: 3s\n";
const char kAccepted[] = "vm(web).owner == node-2";
const char kRefused[] = "vm(web).owner == node-1";
const char kAllStartAnew[] =
    "- do: node kill node-1\n- do: node kill node-2\n- do: node kill node-3\n"
    "- do: node start node-1\n- do: node start node-2\n- do: node start node-3\n"
    "- expect: node(node-1).state == Up and cluster.quorum\n  within: 30s\n- pause: 8s\n";
const char kTogether[] = "vm(web).owner == node-1 and vm(db).owner == node-1";
const char kApart[] = "vm(web).owner != node-1 or vm(db).owner != node-1";
const char kRuns[] = "vm(web).state == Running";
const char kIsOff[] = "vm(web).state == TurnedOff";
// A group of one resource that is online on node-1.
const char kSite[] =
    "- do: group create shop --owner node-1\n- do: resource add site --group shop\n"
    "- do: property set resource/site RestartAction 0\nSET"
    "- do: group online shop\n- pause: 3s\n";
const char kOnline[] = "resource(site).state == Online";
const char kFailed[] = "resource(site).state == Failed";
const char kPending[] = "resource(site).state == OnlinePending";
const char kFailback[] =
    "- do: property set group/web AutoFailbackType 1\n"
    "- do: property set group/web PreferredOwners node-1\nSET"
    "- do: node kill node-1\n- expect: vm(web).owner != node-1\n  within: 20s\n"
    "- do: node start node-1\n- pause: 15s\n";
const char kBack[] = "vm(web).owner == node-1";
const char kAway[] = "vm(web).owner != node-1";

const char kBooted[] = "vm(web).boot == 2";
const char kNotBooted[] = "vm(web).boot == 1";
const char kShutDown[] = "- do: vm shutdown web\n- pause: 3s\n";
const char kSave[] = "- do: vm save web\n- pause: 12s\n";
const char kUndoable[] =
    "- do: vm turn-off web\n- pause: 1s\n- do: property set web Undoable 1\nSET"
    "- do: vm start web\n- pause: 3s\n- do: vm turn-off web\n- pause: 1s\n";
const char kHasUndo[] = "property(web/UndoDiskSize).value != 0";
const char kHasNoUndo[] = "property(web/UndoDiskSize).value == 0";
const char kIsSaved[] = "vm(web).state == Saved";

std::string first(const std::string& object, const std::string& setting, const std::string& then) {
  return "- do: property set " + object + " " + setting + "\n" + then;
}

// What is set for a resource that was made before.
std::string site(const std::string& settings, const std::string& then = "") {
  std::string steps = kSite;
  steps.insert(steps.find("SET"), settings);
  return steps + then;
}
std::string also(const std::string& property, const std::string& value) {
  return "- do: property set resource/site " + property + " " + value + "\n";
}

// An affinity rule that keeps web and db on different nodes, if its properties stay as they are.
std::string rule(const std::string& then = "- do: node kill node-1\n- pause: 15s\n") {
  return "- do: object create affinity_rule/r\n" +
         first("affinity_rule/r", "Groups web;db", "SET") + then;
}
const char kOnOneNode[] =
    "vm(web).owner == node-2 and vm(db).owner == node-2 or "
    "vm(web).owner == node-3 and vm(db).owner == node-3";
const char kOnTwoNodes[] =
    "vm(web).owner == node-2 and vm(db).owner == node-3 or "
    "vm(web).owner == node-3 and vm(db).owner == node-2";
const char kNothing[] = "\"\"";

// The set `front` holds web and depends on `back`, which holds db. Then `started` is started.
std::string sets(const std::string& before = "", const std::string& started = "web") {
  return "- do: group offline web\n- do: group offline db\n- pause: 5s\n"
         "- do: object create group_set/front\n- do: object create group_set/back\n" +
         first("group_set/front", "Groups web", first("group_set/back", "Groups db", "")) +
         first("group_set/front", "Providers back", before) + "SET- do: group online " + started +
         "\n- pause: 8s\n";
}

const std::vector<Row>& rows() {
  static const std::vector<Row> kRows = {
      // VM
      {"vm/web", "ConfigurationVersion", "9", "20", kMigrate, kAccepted, kRefused},
      {"vm/web", "DefaultMoveType", "4294967295", "1",
       "- do: node pause node-1 --drain\n- pause: 8s\n", "migration(web).result == Success",
       "vm(web).owner != node-1 and migration(web).round == 0 or "
       "vm(web).owner != node-1 and not migration(web).result == Success"},
      {"vm/web", "MigrationState", "0", "4", "", "migration(web).state == NoMigration",
       "migration(web).state == Canceled"},
      {"vm/web", "OfflineAction", "1", "0", "- do: group offline web\n- pause: 3s\n",
       "vm(web).state == Saved", kIsOff},
      {"vm/web", "ProcessorProfile", "1", "4",
       std::string("- do: property set node/node-2 ProcessorProfile 2\n") + kMigrate, kAccepted,
       kRefused},
      {"vm/web", "VirtualSwitch", "lan", "wan",
       std::string("- do: property set node/node-2 VirtualSwitches lan\n") + kMigrate, kAccepted,
       kRefused},
      {"vm/web", "VmStoreRootPath", "/a", "/b",
       std::string("- do: property set node/node-2 StoragePaths /a\n") + kMigrate, kAccepted,
       kRefused},
      {"vm/web", "AutomaticCriticalErrorActionTimeout", "1", "30",
       "- do: volume offline Volume1\n- do: time advance 2m\n- pause: 3s\n", kBooted, kNotBooted},
      {"vm/web", "BootTime", "0", "9000", "- do: vm reset web\n- pause: 3s\n", kRuns,
       "vm(web).state == TurningOn"},
      {"vm/web", "CheckApplicationHealth", "1", "0",
       "- do: guest fail-application web\n- do: time advance 3m\n- pause: 3s\n", kBooted,
       kNotBooted},
      {"vm/web", "CheckHeartbeat", "1", "0",
       "- do: guest hang web\n- do: time advance 3m\n- pause: 3s\n", kBooted, kNotBooted},
      {"vm/web", "DiskSize", "1", "10240", first("volume/Volume1", "Size 11000", kSave), kIsSaved,
       kRuns},
      {"vm/web", "HeartbeatTimeout", "1000", "9000",
       first("web", "CheckHeartbeat 1", "- do: guest hang web\n- pause: 3s\n"), kBooted,
       kNotBooted},
      {"vm/web", "MaximumMemory", "16", "15", "- do: vm reset web\n- pause: 3s\n", kRuns, kIsOff},
      {"vm/web", "NextOfflineAction", "1", "0", "- do: group offline web\n- pause: 3s\n", kIsSaved,
       kIsOff},
      {"vm/web", "ShutdownAction", "1", "0", "- do: guest shutdown web\n- pause: 3s\n", kRuns,
       kIsOff},
      {"vm/web", "ShutdownBlocked", "1", "0", kShutDown, kRuns, kIsOff},
      {"vm/web", "ShutdownTime", "0", "9000", kShutDown, kIsOff, "vm(web).state == TurningOff"},
      {"vm/web", "ShutdownTimeout", "1000", "9000", first("web", "ShutdownTime 2000", kShutDown),
       kRuns, kIsOff},
      {"vm/web", "Undoable", "1", "0", kUndoable, kHasUndo, kHasNoUndo},
      {"vm/web", "UndoAction", "1", "2", kUndoable, kHasUndo, kHasNoUndo},
      // Volume
      {"affinity_rule/r", "Enabled", "1", "0", rule(), kOnOneNode, kOnTwoNodes},
      {"affinity_rule/r", "Groups", "web;db", "web", rule(), kOnOneNode, kOnTwoNodes},
      {"affinity_rule/r", "RuleType", "2", "4", rule(), kOnOneNode, kOnTwoNodes},
      {"affinity_rule/r", "Volumes", "Volume1", kNothing,
       "- do: volume move Volume1 --to node-1\n" +
           rule("- do: migrate web --to node-2\n- pause: 15s\n"),
       "property(volume/Volume1/OwnerNode).value == node-2",
       "property(volume/Volume1/OwnerNode).value == node-1"},
      {"group_set/front", "Groups", kNothing, "web", sets(), kRuns, kIsSaved},
      {"group_set/front", "Providers", kNothing, "back", sets(), kRuns, kIsSaved},
      {"group_set/back", "StartupCount", "0", "1", sets(), kRuns, kIsSaved},
      {"group_set/back", "StartupDelay", "0", "20", sets(), kRuns, kIsSaved},
      {"group_set/back", "IsGlobal", "0", "1",
       sets(first("group_set/front", std::string("Providers ") + kNothing, ""),
            "db\n- do: group online web"),
       kRuns, kIsSaved},
      {"resource/data", "MaintenanceMode", "1", "0",
       "- do: resource add data --group \"Available Storage\" --type \"Physical Disk\"\n"
       "- do: resource online data\n- pause: 1s\nSET" +
           first("resource/data", "RestartAction 0",
                 first("resource/data", "IsAlivePollInterval 1000",
                       first("resource/data", "IsAliveAnswer 1", "- pause: 3s\n"))),
       "resource(data).state == Online", "resource(data).state == Failed"},
      {"cluster", "CsvBalancer", "0", "1",
       "- do: volume add fast\n- do: volume move fast --to node-1\n- pause: 2s\n"
       "- do: node pause node-2\n- do: node resume node-2\n- pause: 2s\n",
       "property(volume/Volume1/OwnerNode).value == node-1",
       "property(volume/Volume1/OwnerNode).value == node-2", kVms},
      {"volume/Volume1", "MaintenanceMode", "0", "1", "- pause: 3s\n", "vm(web).executing",
       "not vm(web).executing"},
      {"volume/Volume1", "PauseTime", "0", "9000", "- do: volume move Volume1\n- pause: 3s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"volume/Volume1", "RedirectedAccess", "0", "1",
       first("volume/Volume1", "Speed 2",
             std::string("- do: volume move Volume1\n- pause: 1s\n") + kSave),
       kIsSaved, "vm(web).state == Saving"},
      {"cluster", "S2DEnabled", "0", "1",
       "- do: property set volume/Volume1 Resiliency 1\n- do: node kill node-2\n- pause: 3s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"volume/Volume1", "Resiliency", "2", "1",
       first("cluster", "S2DEnabled 1", "- do: node kill node-2\n- pause: 3s\n"),
       "vm(web).executing", "not vm(web).executing"},
      {"node/node-2", "StorageMaintenanceMode", "0", "1",
       "- do: property set volume/Volume1 Resiliency 1\n" +
           first("cluster", "S2DEnabled 1", "- pause: 1s\n"),
       "vm(web).executing", "not vm(web).executing"},
      {"cluster", "S2DRepairTime", "1", "30",
       "- do: property set volume/Volume1 Resiliency 2\n" +
           first("cluster", "S2DEnabled 1",
                 "- do: node pause node-3 --drain\n- do: node resume node-3\n- pause: 2s\n- do: "
                 "node kill node-2\n- pause: 3s\n"),
       "vm(web).executing", "not vm(web).executing"},
      {"volume/Volume1", "Size", "0", "20480", kSave, kIsSaved, kRuns},
      {"volume/Volume1", "Speed", "2", "1", kSave, kIsSaved, "vm(web).state == Saving"},
      {"volume/Volume1", "UnreachableFrom", "node-1", "node-1;node-2;node-3", "- pause: 3s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"node/node-1", "MaximumStorageMigrations", "1", "2",
       "- do: volume add fast\n" +
           first("volume/fast", "Speed 10000",
                 "- do: vm move-storage db --to fast\n- do: vm move-storage web --to fast\n"
                 "  answer: any\n- pause: 3s\n"),
       "property(web/Volume).value == Volume1", "property(web/Volume).value == fast"},
      // Group
      {"group/web", "AntiAffinityClassNames", "mail", "sql",
       std::string("- do: property set cluster ClusterEnforcedAntiAffinity 1\n"
                   "- do: migrate db --to node-2\n- expect: migration(db).result == Success\n"
                   "  within: 20s\n"
                   "- do: property set group/db AntiAffinityClassNames sql\n") +
           kMigrate,
       kAccepted, kRefused},
      {"group/web", "AutoFailbackType", "1", "0", kFailback, kBack, kAway},
      {"group/web", "ColdStartSetting", "0", "1", kAllStartAnew, kRuns, kIsOff},
      {"group/web", "FailbackWindowStart", "0", "23",
       std::string("- do: property set group/web FailbackWindowEnd 23\n") + kFailback, kBack,
       kAway},
      {"group/web", "FailbackWindowEnd", "23", "0",
       std::string("- do: property set group/web FailbackWindowStart 0\n") + kFailback, kBack,
       kAway},
      {"group/web", "FailoverPeriod", "1", "6",
       "- do: property set group/web FailoverThreshold 1\n- do: node kill node-1\n"
       "- expect: vm(web).state == Running and vm(web).boot == 2\n  within: 20s\n"
       "- do: node start node-1\n- expect: node(node-1).state == Up\n  within: 20s\n"
       "- do: time advance 2h\n- fault: kill owner(web) for=5s\n- pause: 12s\n",
       kRuns, kIsOff},
      {"group/web", "FailoverThreshold", "5", "0", "- do: node kill node-1\n- pause: 8s\n", kRuns,
       kIsOff},
      {"group/db", "GroupStartDelay", "0", "30000",
       "- do: property set group/web ProviderNames db\n- do: node kill node-1\n- pause: 8s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"group/web", "LockedFromMoving", "0", "1", kMigrate, kAccepted, kRefused},
      {"group/web", "PersistentState", "1", "0", kAllStartAnew, kRuns, kIsOff},
      {"group/web", "PossibleOwners", "node-1;node-2", "node-1;node-3", kMigrate, kAccepted,
       kRefused},
      {"group/web", "PreferredOwners", "node-2", "node-3", "- do: migrate web\n- pause: 5s\n",
       "vm(web).owner == node-2", "vm(web).owner == node-3"},
      {"group/web", "Priority", "2000", "0", kAllStartAnew, kRuns, kIsOff},
      {"group/web", "ProviderNames", "mail", "db",
       "- do: group create mail --owner node-3\n- do: resource add box --group mail\n"
       "- do: group online mail\n- do: property set group/db GroupStartDelay 30000\nSET"
       "- do: node kill node-1\n- pause: 8s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"group/web", "SameNodeRules", "shop", "other",
       "- do: property set group/db SameNodeRules shop\n- do: migrate db --to node-2\n- pause: "
       "8s\n",
       "vm(web).owner == node-2", "vm(web).owner == node-1"},
      // Resource
      {"resource/site", "DeadlockTimeout", "1000", "300000", site(also("OnlineAnswer", "2")),
       kFailed, kPending},
      {"resource/site", "FailingNodes", "node-1", "node-2", kSite, kFailed, kOnline},
      {"resource/site", "IsAliveAnswer", "0", "1", site(also("IsAlivePollInterval", "1000")),
       kOnline, kFailed},
      {"resource/site", "IsAlivePollInterval", "1000", "60000", site(also("IsAliveAnswer", "1")),
       kFailed, kOnline},
      {"resource/site", "LooksAliveAnswer", "0", "1",
       site(also("IsAliveAnswer", "1") + also("LooksAlivePollInterval", "1000")), kOnline, kFailed},
      {"resource/site", "LooksAlivePollInterval", "1000", "60000",
       site(also("IsAliveAnswer", "1") + also("LooksAliveAnswer", "1")), kFailed, kOnline},
      {"resource/site", "OfflineTime", "0", "60000",
       site("", "- do: resource offline site\n- pause: 3s\n"), "resource(site).state == Offline",
       "resource(site).state == OfflinePending"},
      {"resource/site", "OnlineAnswer", "0", "1", kSite, kOnline, kFailed},
      {"resource/site", "OnlineTime", "0", "60000", kSite, kOnline, kPending},
      {"resource/site", "PendingTimeout", "1000", "180000", site(also("OnlineTime", "60000")),
       kFailed, kPending},
      {"resource/site", "PersistentState", "1", "0",
       site("", "").substr(0, site("", "").find("SET")) + "SET- pause: 2s\n", kOnline,
       "resource(site).state == Offline"},
      {"resource/site", "RestartAction", "1", "0",
       site("", "- do: resource fail site\n- pause: 3s\n"), kOnline, kFailed},
      {"resource/site", "RestartDelay", "500", "60000",
       site(also("RestartAction", "1"), "- do: resource fail site\n- pause: 3s\n"), kOnline,
       kFailed},
      {"resource/site", "RestartPeriod", "1000", "900000",
       site(also("RestartAction", "1") + also("RestartThreshold", "1"),
            "- do: resource fail site\n- pause: 3s\n- do: resource fail site\n- pause: 3s\n"),
       kOnline, kFailed},
      {"resource/site", "RestartThreshold", "1", "0",
       site(also("RestartAction", "1"), "- do: resource fail site\n- pause: 3s\n"), kOnline,
       kFailed},
      {"resource/site", "RetryPeriodOnFailure", "3600000", "4294967295",
       site(also("RestartAction", "1") + also("RestartThreshold", "0"),
            "- do: resource fail site\n- do: time advance 2h\n- pause: 3s\n"),
       kOnline, kFailed},
      // Node
      {"node/node-2", "ConfigurationVersionMaximum", "12", "8", kMigrate, kAccepted, kRefused},
      {"node/node-2", "ConfigurationVersionMinimum", "5", "10", kMigrate, kAccepted, kRefused},
      {"node/node-2", "EnableVirtualSystemMigration", "1", "0", kMigrate, kAccepted, kRefused},
      {"cluster", "MigrationLinkSpeed", "12500000000", "65536", kMigrate, kAccepted, kRefused},
      {"cluster", "MigrationSetupTime", "2900", "40000", kMigrate, kAccepted,
       "migration(web).state == Setup"},
      {"cluster", "MigrationSetupTimeout", "2000", "500", kMigrate, kAccepted, kRefused,
       std::string("prepare-rate: 16MiB/s\n") + kVms},
      {"cluster", "MigrationMoveTimeout", "1000", "100",
       "- do: migrate web --to node-2 --bandwidth 16MiB/s --max-rounds 1\n- pause: 3s\n", kAccepted,
       kRefused, "vms:\n  web: {memory: 8MiB, owner: node-1, dirty-rate: 64MiB/s}\n"},
      {"node/node-1", "MigrationBandwidthLimit", "0", "65536",
       std::string(kMigrate) + "- pause: 5s\n", "migration(web).state == NoMigration",
       "migration(web).state == DataTransfer"},
      {"node/node-2", "ProcessorProfile", "4", "1",
       std::string("- do: property set vm/web ProcessorProfile 2\n") + kMigrate, kAccepted,
       kRefused},
      {"node/node-2", "StoragePaths", "/a", "/b",
       std::string("- do: property set vm/web VmStoreRootPath /a\n") + kMigrate, kAccepted,
       kRefused},
      {"node/node-2", "VirtualSwitches", "lan", "wan",
       std::string("- do: property set vm/web VirtualSwitch lan\n") + kMigrate, kAccepted,
       kRefused},
      // Cluster
      {"cluster", "AutoBalancerLevel", "1", "3", "- do: time advance 31m\n- pause: 8s\n", kTogether,
       kApart, kLoaded},
      {"cluster", "AutoBalancerMode", "2", "0",
       "- do: property set cluster AutoBalancerLevel 3\n- do: time advance 31m\n- pause: 8s\n",
       kApart, kTogether, kLoaded},
      {"cluster", "ClusterEnforcedAntiAffinity", "0", "1",
       std::string("- do: property set group/web AntiAffinityClassNames sql\n"
                   "- do: property set group/db AntiAffinityClassNames sql\n"
                   "- do: migrate db --to node-2\n- expect: migration(db).result == Success\n"
                   "  within: 20s\n") +
           kMigrate,
       kAccepted, kRefused},
      {"cluster", "ClusterGroupWaitDelay", "0", "60",
       "- do: node kill node-1\n- do: node kill node-2\n- do: node kill node-3\n"
       "- do: node start node-2\n- do: node start node-3\n- pause: 15s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"cluster", "DrainOnShutdown", "1", "0", "- do: node stop node-1\n- pause: 12s\n",
       "vm(web).owner != node-1 and vm(web).boot == 1", "vm(web).boot == 2"},
      {"cluster", "DynamicQuorum", "0", "1",
       "- do: node kill node-3\n- pause: 5s\n- do: node kill node-2\n- pause: 5s\n",
       "not vm(web).executing", "vm(web).executing"},
      {"cluster", "LowerQuorumPriorityNodeId", "1", "2",
       "- do: property set cluster DynamicQuorum 1\n"
       "- do: node kill node-3\n- pause: 5s\n- do: node kill node-2\n- pause: 5s\n",
       "not vm(web).executing", "vm(web).executing"},
      {"node/node-2", "NodeWeight", "0", "1", "- pause: 2s\n- do: node kill node-3\n- pause: 5s\n",
       "not cluster.quorum", "cluster.quorum"},
      {"cluster", "GroupDependencyTimeout", "2", "600",
       "- do: property set group/web ProviderNames db\n- do: vm turn-off db\n"
       "- expect: vm(db).state == TurnedOff\n  within: 5s\n- do: node kill node-1\n- pause: 10s\n",
       "vm(web).executing", "not vm(web).executing"},
      {"cluster", "IgnorePersistentStateOnStartup", "0", "1", kAllStartAnew, kRuns, kIsOff},
      {"cluster", "LogElectionTimeout", "500", "5000",
       std::string(kAllStartAnew) + "- fault: isolate leader for=60s\n- pause: 3s\n",
       "cluster.leader != none", "cluster.leader == none"},
      {"cluster", "MaximumParallelMigrations", "2", "1",
       "- do: migrate web --to node-2 --bandwidth 1MiB/s\n- do: migrate db --to node-3\n- pause: "
       "1s\n",
       "migration(db).job_state != New", "migration(db).job_state == New"},
      {"cluster", "MinimumNeverPreemptPriority", "3000", "1000",
       "- do: property set group/db Priority 1000\nSET- do: node kill node-1\n- pause: 15s\n",
       "vm(web).executing and vm(db).state == Saved", "not vm(web).executing", kFull},
      {"cluster", "MinimumPreemptorPriority", "1", "3000",
       "- do: property set group/db Priority 1000\nSET- do: node kill node-1\n- pause: 15s\n",
       "vm(web).executing and vm(db).state == Saved", "not vm(web).executing", kFull},
      {"cluster", "MoveTypeThreshold", "0", "3001",
       "- do: node pause node-1 --drain\n- pause: 8s\n", "migration(web).result == Success",
       "vm(web).owner != node-1 and not migration(web).result == Success"},
      {"cluster", "QuarantineDuration", "5", "7200",
       "- do: property set cluster QuarantineThreshold 1\nSET- do: node kill node-1\n- pause: 2s\n"
       "- do: node start node-1 --no-wait\n- pause: 10s\n",
       "node(node-1).state == Up", "node(node-1).state == Down"},
      {"cluster", "QuarantineThreshold", "0", "2",
       "- do: node kill node-1\n- pause: 5s\n- do: node start node-1\n- pause: 5s\n"
       "- do: node kill node-1\n- pause: 5s\n- do: node start node-1 --no-wait\n- pause: 5s\n",
       "node(node-1).state == Up", "node(node-1).state == Down"},
      {"cluster", "ResiliencyDefaultPeriod", "0", "60",
       "- pause: 3s\n- fault: isolate node-1 for=60s\n- pause: 15s\n", "vm(web).owner != node-1",
       "vm(web).owner == node-1"},
      {"cluster", "DefaultBootTime", "0", "20000", "- do: node kill node-1\n- pause: 5s\n", kRuns,
       "vm(web).state == TurningOn"},
      {"cluster", "GuestWaitThreshold", "2000", "10000",
       "- fault: volume-stall for=20s\n- pause: 5s\n", "not vm(web).executing", "vm(web).executing",
       kVms},
      {"cluster", "ReportDeadComputers", "1", "0",
       "- do: property set cluster SameSubnetThreshold 100\n- pause: 1s\n"
       "- fault: kill node-1 for=60s\n- pause: 5s\n",
       "vm(web).owner != node-1", "vm(web).owner == node-1"},
      {"cluster", "ResiliencyLevel", "1", "2",
       "- do: property set cluster ResiliencyDefaultPeriod 60\n- pause: 3s\n"
       "- fault: isolate node-1 for=60s\n- pause: 15s\n",
       "vm(web).owner != node-1", "vm(web).owner == node-1"},
      {"cluster", "RootMemoryReserved", "4294967295", "64",
       "- do: vm create big --memory 60MiB --owner node-2 --start\n  answer: any\n- pause: 2s\n",
       "vm(big).exists", "not vm(big).exists", std::string("node-memory: 100MiB\n") + kVms},
      {"cluster", "ClusSvcRegroupPruningTimeout", "1", "30",
       "- fault: link-cut node-1<->node-2\n- pause: 5s\n", "node(node-2).state == Down",
       "node(node-2).state == Up"},
      {"cluster", "CrossSiteDelay", "250", "2000", kSiteIsCutOff, "node(node-2).state == Down",
       "node(node-2).state == Up", kSites},
      {"cluster", "CrossSiteThreshold", "3", "60", kSiteIsCutOff, "node(node-2).state == Down",
       "node(node-2).state == Up", kSites},
      {"cluster", "PreferredSite", "site-1", "site-2", "- do: vm create web --memory 16MiB\n",
       "vm(web).owner == node-1", "vm(web).owner == node-2", kSites},
      {"group/web", "PreferredSite", "site-1", "site-2", "- do: migrate web\n- pause: 3s\n",
       "vm(web).owner == node-3", "vm(web).owner == node-2", std::string(kSites) + kVms},
      {"cluster", "MigrationExcludeNetworks", "network-1", "network-2", kOverSlowNetwork, kAccepted,
       kRefused, kTwoNetworks},
      {"cluster", "MigrationNetworkOrder", "network-2", "network-1", kOverSlowNetwork, kAccepted,
       kRefused, kTwoNetworks},
      {"network/network-2", "Metric", "1", "90000", kOverSlowNetwork, kAccepted, kRefused,
       kTwoNetworks},
      {"network/network-1", "AutoMetric", "0", "1",
       first("network/network-1", "Metric 90000", kOverSlowNetwork), kAccepted, kRefused,
       kTwoNetworks},
      {"network/network-1", "Role", "0", "3", kOverSlowNetwork, kAccepted, kRefused, kTwoNetworks},
      {"switch/node-1/lan", "NetAdapters", "network-1", "network-1;network-2", kSwitchLosesNetwork,
       "vm(web).owner != node-1", "vm(web).owner == node-1", kTwoNetworks},
      {"switch/node-1/lan", "SwitchType", "2", "1", kSwitchLosesNetwork, "vm(web).owner != node-1",
       "vm(web).owner == node-1", kTwoNetworks},
      {"resource/address", "Network", "network-1", "network-2",
       "- do: group create shop --owner node-1\n"
       "- do: resource add address --group shop --type \"IP Address\"\n"
       "SET- do: group online shop\n- fault: isolate node-1 network=1 for=90s\n- pause: 60s\n",
       "group(shop).owner != node-1", "group(shop).owner == node-1", kTwoNetworks},
      {"resource/site", "PossibleOwners", "node-1;node-2", "node-1;node-3",
       site("", "- do: group move shop\n- pause: 3s\n"), "group(shop).owner == node-2",
       "group(shop).owner == node-3"},
      {"cluster", "SameSubnetDelay", "250", "2000",
       "- pause: 10s\n- fault: isolate node-1 for=60s\n- pause: 3s\n", "node(node-1).state == Down",
       "node(node-1).state == Up"},
      {"cluster", "SameSubnetThreshold", "3", "60",
       "- pause: 3s\n- fault: isolate node-1 for=60s\n- pause: 5s\n", "node(node-1).state == Down",
       "node(node-1).state == Up"},
  };
  return kRows;
}

// Those that are in force for what the virtual world does not have, and where they are tested.
const std::set<std::string_view> kElsewhere = {
    "ClusterLogLevel",          // tests/e2e/node_log_test.cc
    "ClusterLogSize",           // the same
    "Description",              // is shown, and nothing follows from it
    "EnableCompression",        // tests/cluster/state/migration_check_test.cc
    "Formed",                   // tests/powershell/Configuration.Tests.ps1
    "RebootTime",               // tests/e2e/reboot_test.cc
    "ShutdownTimeoutInMinutes"  // tests/e2e/maintenance_test.cc
};

std::string yaml_of(const Row& row, const std::string& value, const std::string& expected) {
  const std::string set =
      "- do: property set " + row.object + " " + row.property + " " + value + "\n";
  std::string steps = row.steps;
  const std::size_t place = steps.find("SET");
  if (place == std::string::npos) {
    steps = set + steps;
  } else {
    steps.replace(place, 3, set);
  }
  return "failsim: 2\nnodes: 3\nleader: node-3\nrecovery: 0s\n" +
         (row.head.empty() ? std::string(kVms) : row.head) + "steps:\n" + steps +
         "- expect: " + expected + "\n";
}

void expect_passes(const std::string& yaml) {
  const Reading reading = read_yaml(yaml);
  ASSERT_TRUE(reading.scenario) << yaml;
  for (const invariants::Violation& found : run_virtual(*reading.scenario).violations) {
    ADD_FAILURE() << found.label << ": " << found.text << "\n" << yaml;
  }
}

class PropertyEffects : public testing::TestWithParam<Row> {};

TEST_P(PropertyEffects, TwoValuesLeadToTwoOutcomes) {
  expect_passes(yaml_of(GetParam(), GetParam().one, GetParam().with_one));
  expect_passes(yaml_of(GetParam(), GetParam().other, GetParam().with_other));
}

std::string test_name(const testing::TestParamInfo<Row>& info) {
  const std::string kind = info.param.object.substr(0, info.param.object.find('/'));
  return kind + "_" + info.param.property;
}

INSTANTIATE_TEST_SUITE_P(Of, PropertyEffects, testing::ValuesIn(rows()), test_name);

// The counts of sites and networks, which are set at birth too, have scenarios.
TEST(PropertyEffects, SiteLatencySlowsOnlyWhatCrossesSites) {
  const auto migration = [](const std::string& latency, const std::string& to, const char* result) {
    expect_passes("failsim: 2\nnodes: 3\nleader: node-3\nsettings: {SiteCount: 2, SiteLatency: " +
                  latency + "}\n" + kVms + "steps:\n- do: migrate web --to " + to +
                  "\n- pause: 300ms\n- expect: migration(web).result == " + result + "\n");
  };
  migration("100", "node-2", "none");
  migration("100", "node-3", "Success");
  migration("0", "node-2", "Success");
}

TEST(PropertyEffects, EveryPropertyInForceHasARow) {
  for (const PropertySpec& spec : all_properties()) {
    const bool acts = spec.effect == failsim::Effect::kInForce &&
                      spec.access == Access::kReadWrite && !spec.is_creation_only &&
                      !kElsewhere.contains(spec.name);
    const auto is_of_it = [&spec](const Row& row) {
      return row.property == spec.name && parse_object(row.object)->kind == spec.kind;
    };
    EXPECT_EQ(std::count_if(rows().begin(), rows().end(), is_of_it), acts ? 1 : 0)
        << name(spec.kind) << " " << spec.name;
  }
}

}  // namespace
}  // namespace failsim::scenario
