// Configuration objects, passive settings and the requests that came with them.
#include <gtest/gtest.h>

#include "cluster/state/affinity.h"
#include "cluster/state/providers.h"
#include "tests/cluster/state/commanded_cluster.h"

namespace failsim {
namespace {

class Configuration : public CommandedCluster {
 protected:
  Configuration() {
    run_vm("web", 1);
    run_vm("db", 2);
  }

  Code write(const std::string& object, const std::string& property, const std::string& value) {
    const ObjectName named = parse_object(object).value_or(ObjectName{});
    return static_cast<Code>(set(named.kind, named.name, property, value).code());
  }
  void create(const std::string& object, const std::string& property, const std::string& value) {
    run("object create " + object);
    EXPECT_EQ(write(object, property, value), Code::kOk) << object;
  }
};

TEST_F(Configuration, ARuleFollowsTheNamesOfItsGroups) {
  run("group create shop --owner node-1");
  create("affinity_rule/near", "Groups", "WEB;db;web;shop");
  EXPECT_EQ(shown("affinity_rule", "near", "groups"), "web;db;shop");
  run("vm rename web --to front");
  run("group delete shop");
  run("object rename affinity_rule/NEAR --to together");
  state = ClusterState::from_rows(state.rows());
  EXPECT_EQ(shown("affinity_rule", "together", "groups"), "front;db");
  EXPECT_EQ(rules_of(state, "front", RuleType::kSameNode), std::vector<std::string>{"together"});
  run("object delete affinity_rule/together");
  EXPECT_TRUE(rules_of(state, "front", RuleType::kSameNode).empty());
  run("object create affinity_rule/together");
  EXPECT_EQ(shown("affinity_rule", "together", "groups"), "");
}

TEST_F(Configuration, WrongNamesAndMembersAreRefused) {
  create("affinity_rule/near", "Volumes", "Volume1");
  expect_refused("object create affinity_rule/NEAR", Code::kAlreadyExists);
  expect_refused("object create 'affinity_rule/a;b'", Code::kInvalidParameter);
  expect_refused("object create node/other", Code::kInvalidParameter);
  expect_refused("object create fault_domain/node-1", Code::kAlreadyExists);
  expect_refused("object create 'resource_type/Physical Disk'", Code::kAlreadyExists);
  expect_refused("object delete group_set/near", Code::kNotFound);
  EXPECT_EQ(write("affinity_rule/near", "Groups", "nothing"), Code::kGroupNotFound);
  EXPECT_EQ(write("affinity_rule/near", "RuleType", "4"), Code::kInvalidParameter);
}

TEST_F(Configuration, NoGroupWaitsForItself) {
  create("group_set/back", "Groups", "db");
  create("group_set/front", "Groups", "web");
  ASSERT_EQ(write("group_set/front", "Providers", "back"), Code::kOk);
  EXPECT_EQ(providers_of(state, "web"), std::vector<std::string>{"db"});
  EXPECT_EQ(write("group_set/back", "Providers", "front"), Code::kCircularDependency);
  EXPECT_EQ(write("group_set/back", "Groups", "db;web"), Code::kCircularDependency);
  EXPECT_EQ(write("group/db", "ProviderNames", "web"), Code::kCircularDependency);
  run("object delete group_set/back");
  EXPECT_TRUE(providers_of(state, "web").empty());
}

TEST_F(Configuration, ARackHoldsChassisAndNodes) {
  run("object create fault_domain/rack");
  create("fault_domain/chassis", "DomainType", "3");
  ASSERT_EQ(write("fault_domain/chassis", "Parent", "RACK"), Code::kOk);
  ASSERT_EQ(write("node/node-2", "FaultDomain", "chassis"), Code::kOk);
  EXPECT_EQ(write("fault_domain/rack", "Parent", "chassis"), Code::kInvalidParameter);
  EXPECT_EQ(write("fault_domain/rack", "Parent", "rack"), Code::kInvalidParameter);
  run("object rename fault_domain/chassis --to blade");
  EXPECT_EQ(shown("fault_domain", "node-2", "parent"), "blade");
  EXPECT_EQ(shown("fault_domain", "blade", "parent"), "rack");
}

TEST_F(Configuration, ATypeThatIsInUseStays) {
  run("object create resource_type/Queue");
  run("resource add jobs --group web --type queue");
  EXPECT_EQ(shown("resource", "jobs", "type"), "Queue");
  expect_refused("object delete resource_type/Queue", Code::kNotEmpty);
  run("resource move jobs --to db");
  EXPECT_EQ(shown("resource", "jobs", "group"), "db");
  run("resource remove jobs");
  run("object delete resource_type/Queue");
}

TEST_F(Configuration, ARenamedSwitchKeepsItsSettingsAndItsAdapters) {
  run("switch add lan");
  run("adapter set web --switch lan");
  ASSERT_EQ(write("switch/node-1/lan", "Notes", "uplink"), Code::kOk);
  run("switch rename lan --node node-1 --to wan");
  EXPECT_EQ(shown("switch", "node-1/wan", "notes"), "uplink");
  EXPECT_EQ(shown("switch", "node-2/lan", "notes"), "");
  EXPECT_EQ(shown("adapter", "web/0", "switch"), "wan");
}

TEST_F(Configuration, PassiveSettingsAreCheckedAndMerged) {
  run("adapter set web --settings 'vmqweight=7|TestReplicaPoolName=a=b'");
  run("adapter set web --settings StormLimit=9");
  EXPECT_EQ(shown("adapter", "web/0", "vmq_weight"), "7");
  EXPECT_EQ(shown("adapter", "web/0", "test_replica_pool_name"), "a=b");
  EXPECT_EQ(shown("adapter", "web/0", "storm_limit"), "9");
  expect_refused("adapter set web --settings 'StormLimit=1|VmqWeight=101'",
                 Code::kInvalidParameter);
  expect_refused("adapter set web --settings AllowTeaming=maybe", Code::kInvalidParameter);
  expect_refused("vm set web --settings VmqWeight=1", Code::kInvalidParameter);
}

}  // namespace
}  // namespace failsim
