#include "cluster/leader/scheduler.h"

#include "cluster/leader/cold_start.h"
#include "cluster/leader/migration_conductor.h"
#include "tests/cluster/leader/leader_story.h"

namespace failsim {
namespace {

// node-2 owns "web" and "mail"; each node has room for two VMs.
class FailoverDecision : public LeaderStory {
 protected:
  FailoverDecision() {
    for (const std::string vm : {"web", "mail"}) {
      create_vm(vm, 2);
      settle(vm);
    }
    scheduler.elected(state);
  }
  // The leader was started, too, and has heard nobody yet; node-2 was down before.
  void begin_again() {
    own_start = 2;
    detector = FailureDetector(1, {1, 2, 3}, state.detection_times(), now);
    take_down(2, true);
    cold_start.elected(state);
  }
  void start_again(NodeId node) {
    pb::Command command;
    command.mutable_node_joined()->set_node(node);
    command.mutable_node_joined()->set_store_id(100 + node);
    command.mutable_node_joined()->set_incarnation(process(node, 2));
    cold_start.add_to(state, command);
    perform(command);
    beat(node, kEverybody, 2);
  }
  std::map<std::string, pb::Command> decide() {
    Applied all;
    all.nodes = true;
    for (const pb::Vm* group : state.groups()) all.vms.insert(group->name());
    scheduler.applied(state, all);
    return proposals([&](Decision& decision) {
      cold_start.update(decision);
      scheduler.decide(decision, migrations, cold_start.formation());
    });
  }

  static constexpr Duration kOwnersReturnWithin = 5 * kSecond;  // ClusterGroupWaitDelay
  Scheduler scheduler;
  ColdStart cold_start;
  MigrationConductor migrations;
};

TEST_F(FailoverDecision, VmsOfALivingOwnerStay) {
  EXPECT_TRUE(decide().empty());
}

TEST_F(FailoverDecision, ASilentOwnersLeaseIsWaitedFor) {
  take_down(2, false);
  EXPECT_TRUE(decide().empty());
  EXPECT_EQ(next_look, leases.ends(2));
  now = leases.ends(2);
  EXPECT_EQ(decide().size(), 1u);
}

TEST_F(FailoverDecision, ADeadOwnersVmsMoveAtOnceAndTogether) {
  take_down(2, true);
  const auto commands = decide();
  ASSERT_EQ(commands.size(), 1u);
  const auto& assignments = commands.begin()->second.failover().assignments();
  ASSERT_EQ(assignments.size(), 2);
  EXPECT_EQ(assignments[0].vm(), "mail");
  EXPECT_EQ(assignments[0].to(), 1u);
  EXPECT_EQ(assignments[1].vm(), "web");
  EXPECT_EQ(assignments[1].to(), 3u);
}

// All nodes were started; node-2 is the last to come.
TEST_F(FailoverDecision, AfterAStartOfTheWholeClusterVmsGoBackToTheirNode) {
  begin_again();
  start_again(1);
  start_again(3);
  EXPECT_TRUE(decide().empty());
  EXPECT_EQ(next_look, now + kOwnersReturnWithin);
  start_again(2);
  const auto commands = decide();
  ASSERT_EQ(commands.size(), 1u);
  for (const auto& assignment : commands.begin()->second.failover().assignments()) {
    EXPECT_EQ(assignment.to(), 2u) << assignment.vm();
  }
}

TEST_F(FailoverDecision, AfterAStartOfTheWholeClusterANodeIsNotWaitedForForEver) {
  begin_again();
  start_again(1);
  start_again(3);
  EXPECT_TRUE(decide().empty());
  now += kOwnersReturnWithin;
  EXPECT_EQ(decide().begin()->second.failover().assignments().size(), 2);
}

TEST_F(FailoverDecision, ANewLeaderKnowsOfTheColdStart) {
  begin_again();
  start_again(1);
  start_again(3);
  cold_start.elected(state);
  scheduler.elected(state);
  EXPECT_TRUE(decide().empty());
  EXPECT_EQ(cold_start.formation(), nullptr) << "it hears a process that the state knows";
  EXPECT_EQ(next_look, now + kOwnersReturnWithin);
}

TEST_F(FailoverDecision, VmsThatNobodyHasRoomForAreTurnedOff) {
  for (const NodeId node : {1u, 3u}) {
    for (const char* number : {"1", "2"}) create_vm("on-" + node_name(node) + "-" + number, node);
  }
  take_down(2, true);
  const auto commands = decide();
  ASSERT_EQ(commands.size(), 1u);
  EXPECT_EQ(commands.begin()->second.out_of_room().vms().size(), 2);
  perform(commands.begin()->second);
  EXPECT_TRUE(decide().empty()) << "that was said";
}

TEST_F(FailoverDecision, AVmWhoseMoveIsOnItsWayIsLeftOut) {
  take_down(2, true);
  on_their_way["plan/mail"] = index + 1;
  const auto commands = decide();
  ASSERT_EQ(commands.size(), 1u);
  EXPECT_EQ(commands.at("plan/web").failover().assignments().size(), 1);
}

TEST_F(FailoverDecision, AVmThatGotANewOwnerIsNoOrphanAnyMore) {
  take_down(2, true);
  perform(decide().begin()->second);
  EXPECT_TRUE(decide().empty());
}

TEST_F(FailoverDecision, AMigrationDoesNotWaitForRoom) {
  pb::Command migrate;
  migrate.mutable_request()->mutable_migrate()->set_vm("web");
  migrate.mutable_request()->mutable_migrate()->set_target(3);
  ask(migrate);
  for (const std::string vm : {"a", "b"}) create_vm(vm, 1);
  create_vm("c", 3);
  take_down(2, true);
  EXPECT_EQ(decide().at("plan/web").failover().assignments(0).to(), 3u) << "its memory is reserved";
  pb::Command pause;
  pause.mutable_request()->mutable_pause_node()->set_node(3);
  ask(pause);
  const auto commands = decide();
  ASSERT_TRUE(commands.contains(migration_key("web")));
  EXPECT_EQ(commands.at(migration_key("web")).abort_migration().message(),
            "The source node-2 died, and no other node can take the VM.");
}

}  // namespace
}  // namespace failsim
