// Resources as people see them, and the state of a group that follows from theirs.

#include "cluster/state/resource_transition.h"
#include "cluster/state/resource_view.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

GroupState state_of_group_with(std::initializer_list<pb::ResourceState> states) {
  ClusterState cluster;
  pb::Vm group;
  group.set_name("files");
  group.set_only_group(true);
  cluster.put(group);
  int number = 0;
  for (const pb::ResourceState state : states) {
    pb::Resource resource;
    resource.set_name(std::to_string(++number));
    resource.set_group(group.name());
    resource.set_state(state);
    cluster.put(resource);
  }
  return group_state(cluster, group);
}

TEST(GroupStates, AreThoseOfTheDocuments) {
  const auto state = state_of_group_with;
  EXPECT_EQ(state({}), GroupState::kOffline);
  EXPECT_EQ(state({pb::RESOURCE_ONLINE, pb::RESOURCE_ONLINE}), GroupState::kOnline);
  EXPECT_EQ(state({pb::RESOURCE_OFFLINE, pb::RESOURCE_OFFLINE}), GroupState::kOffline);
  EXPECT_EQ(state({pb::RESOURCE_ONLINE, pb::RESOURCE_OFFLINE}), GroupState::kPartialOnline);
  EXPECT_EQ(state({pb::RESOURCE_OFFLINE, pb::RESOURCE_ONLINE_PENDING}), GroupState::kPending);
  EXPECT_EQ(state({pb::RESOURCE_ONLINE, pb::RESOURCE_OFFLINE_PENDING}), GroupState::kPending);
  EXPECT_EQ(state({pb::RESOURCE_ONLINE_PENDING, pb::RESOURCE_FAILED}), GroupState::kFailed);
  EXPECT_EQ(static_cast<int>(GroupState::kPending), 4);
}

class ResourcesOfAVm : public SmallCluster {
 protected:
  ResourcesOfAVm() { run_vm("Web", 1); }
};

TEST_F(ResourcesOfAVm, AreFoundWhateverTheirCase) {
  const std::string name = resource_called(state, "virtual machine WEB");
  EXPECT_EQ(name, "Virtual Machine Web");
  EXPECT_EQ(vm_of_resource(state, name), state.vm("Web"));
  EXPECT_EQ(resource_state(state, name), pb::RESOURCE_ONLINE);
  EXPECT_EQ(resource_named(state, name).depends_on.front(), "Virtual Machine Configuration Web");
  EXPECT_EQ(vm_of_resource(state, "Virtual Machine"), nullptr);
}

class Restarts : public SmallCluster {
 protected:
  // After so many restarts within a minute.
  Recovery after(int restarts) {
    google::protobuf::RepeatedField<std::int64_t> times;
    for (int i = 0; i < restarts; ++i) note_restart(times, now - i * kSecond);
    return recovery_of(state, vm_resource("web"), times, now);
  }
};

TEST_F(Restarts, EndWhenTheThresholdIsReached) {
  now = kHour;
  run_vm("web", 1);
  EXPECT_TRUE(after(2).restarts);
  EXPECT_EQ(after(2).again_at, now + 500 * kMillisecond);
  EXPECT_FALSE(after(3).restarts);
  EXPECT_TRUE(after(3).leaves);
  EXPECT_EQ(after(3).again_at, now + kHour) << "and no sooner if it stays";
}

TEST_F(Restarts, AGroupStillHasToLeaveIfTheNodeThatWasChosenHasGone) {
  pb::Request create;
  create.mutable_create_group()->set_name("shop");
  create.mutable_create_group()->set_owner(1);
  ASSERT_EQ(ask(create).code(), 0u);
  pb::Vm group = *state.group("shop");
  group.set_gives_up(true);
  state.put(group);
  pb::Node target = *state.node(2);
  target.set_state(pb::NODE_DOWN);
  state.put(target);

  pb::Command command;
  *command.mutable_move()->mutable_epoch() = group.epoch();
  command.mutable_move()->mutable_migrate()->set_vm("shop");
  command.mutable_move()->mutable_migrate()->set_target(2);
  EXPECT_TRUE(perform(command).refused_by_guard);
  EXPECT_TRUE(state.group("shop")->gives_up());
}

}  // namespace
}  // namespace failsim
