// The core groups, and the types and private properties of resources.
#include "cluster/state/core_groups.h"

#include "cluster/state/resource_view.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class CoreGroups : public SmallCluster {
 protected:
  const pb::Vm& core() const { return *state.group("Cluster Group"); }
  Code code_of(const pb::Request& request) { return static_cast<Code>(ask(request).code()); }
  Code set_code(ObjectKind kind, const std::string& object, const std::string& property,
                const std::string& text) {
    return static_cast<Code>(set(kind, object, property, text).code());
  }
  void lose(NodeId node) {
    pb::Command command;
    command.mutable_node_down()->set_node(node);
    command.mutable_node_down()->set_incarnation(state.node(node)->incarnation());
    command.mutable_node_down()->set_fenced(true);
    ASSERT_FALSE(perform(command).refused_by_guard);
  }
  void pause_node(NodeId node, bool drains) {
    pb::Request request;
    request.mutable_pause_node()->set_node(node);
    request.mutable_pause_node()->set_drain(drains);
    ASSERT_EQ(code_of(request), Code::kOk);
  }
  Code add_resource(const std::string& name, const std::string& group, const std::string& type) {
    pb::Request request;
    request.mutable_add_resource()->set_name(name);
    request.mutable_add_resource()->set_group(group);
    request.mutable_add_resource()->set_type(type);
    return code_of(request);
  }
};

TEST_F(CoreGroups, AreNoWorkloadAndSurviveARestart) {
  EXPECT_EQ(group_state(state, core()), GroupState::kOnline);
  EXPECT_TRUE(state.groups().empty());
  EXPECT_EQ(state.count_groups_on(core().owner()), 0u);
  const std::vector<RowChange> rows = state.rows();
  EXPECT_TRUE(std::ranges::is_sorted(rows, {}, &RowChange::key));
  EXPECT_EQ(ClusterState::from_rows(rows).hash(), state.hash());
}

TEST_F(CoreGroups, MoveInTheEntryThatTakesTheirNodeAway) {
  lose(1);
  EXPECT_EQ(core().owner(), 2u);
  EXPECT_EQ(group_state(state, core()), GroupState::kOnline);
  pause_node(2, false);
  EXPECT_EQ(core().owner(), 2u) << "A pause without a drain moves nothing.";
  ASSERT_EQ(set_code(ObjectKind::kGroup, "Cluster Group", "PreferredOwners", "node-1;node-5"),
            Code::kOk);
  pause_node(2, true);
  EXPECT_EQ(core().owner(), 5u);
  EXPECT_EQ(state.group("Available Storage")->owner(), 3u);
}

TEST_F(CoreGroups, UseAPausedNodeRatherThanGoOffline) {
  ASSERT_EQ(set_code(ObjectKind::kGroup, "Cluster Group", "PossibleOwners", "node-1;node-4"),
            Code::kOk);
  pause_node(4, true);
  lose(1);
  EXPECT_EQ(core().owner(), 4u);
  lose(4);
  EXPECT_EQ(group_state(state, core()), GroupState::kOffline);
}

TEST_F(CoreGroups, ASlowResourceRestartsOnTheNewNode) {
  ASSERT_EQ(set_code(ObjectKind::kResource, "Cluster Name", "OnlineTime", "500"), Code::kOk);
  lose(1);
  EXPECT_EQ(core().owner(), 2u);
  EXPECT_EQ(resource_state(state, "Cluster Name"), pb::RESOURCE_OFFLINE);
  EXPECT_TRUE(state.resource("Cluster Name")->wanted());
}

TEST_F(CoreGroups, RefuseWhatWouldHaveNoEffect) {
  EXPECT_EQ(set_code(ObjectKind::kGroup, "Cluster Group", "Priority", "3000"),
            Code::kInvalidParameter);
  pb::Request removal;
  removal.mutable_remove_resource()->set_resource("cluster name");
  EXPECT_EQ(code_of(removal), Code::kCoreResource);
}

TEST_F(CoreGroups, AResourceHasOnlyThePrivatePropertiesOfItsType) {
  ASSERT_EQ(add_resource("second", "Cluster Group", "ip address"), Code::kOk);
  EXPECT_EQ(resource_named(state, "second").type, "IP Address");
  EXPECT_EQ(set_code(ObjectKind::kResource, "second", "Address", "10.0.0.7"), Code::kOk);
  EXPECT_EQ(set_code(ObjectKind::kResource, "second", "ServiceName", "x"), Code::kNotFound);
  EXPECT_EQ(state.property(ObjectKind::kResource, "second", "SubnetMask").text(), "");
  EXPECT_EQ(state.property(ObjectKind::kResource, "Cluster IP Address", "Network").text(),
            "network-1");
  EXPECT_EQ(add_resource("third", "Cluster Group", "Virtual Machine"), Code::kInvalidParameter);
}

TEST_F(CoreGroups, TheConfigurationOfAVmThatIsOffIsOnlineFromLevel9) {
  pb::Request creation;
  creation.mutable_create_vm()->set_name("web");
  creation.mutable_create_vm()->set_owner(1);
  creation.mutable_create_vm()->mutable_config()->set_memory_bytes(kMebibyte);
  ASSERT_EQ(code_of(creation), Code::kOk);
  EXPECT_EQ(resource_state(state, "Virtual Machine Configuration web"), pb::RESOURCE_ONLINE);
  EXPECT_EQ(group_state(state, *state.vm("web")), GroupState::kOffline);
  pb::Request failure;
  failure.mutable_fail_resource()->set_resource("Virtual Machine Configuration web");
  EXPECT_EQ(code_of(failure), Code::kResourceNotRunning);
}

}  // namespace
}  // namespace failsim
