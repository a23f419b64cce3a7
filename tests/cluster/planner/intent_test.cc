// Follows groups through several plans: retries, failback, units, deferred requests and profiles.
#include <algorithm>
#include <array>

#include "cluster/state/group_rules.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

class Planning : public testing::Test, public PlannedCluster {
 protected:
  using PlannedCluster::PlannedCluster;

  pb::Reply bring(const std::string& group, bool online) {
    return ask([&](pb::Request& request) {
      if (online) request.mutable_online_group()->set_group(group);
      if (!online) request.mutable_offline_group()->set_group(group);
    });
  }
  bool has_succeeded(TaskId id) const {
    return state.task(id)->complete() && state.task(id)->result() == 0;
  }
  void advance(Duration by) {
    ask([by](pb::Request& request) { request.mutable_advance_time()->set_by_ns(by); });
  }
};

TEST_F(Planning, ADrainTriesEveryNodeThreeTimesAndThenFails) {
  create("web", 1, 64);
  unreachable = {2, 3, 4, 5};
  const TaskId drain = pause(1, true).task();
  settle();
  EXPECT_EQ(migrations_to, (std::map<NodeId, int>{{2, 3}, {3, 3}, {4, 3}, {5, 3}}));
  EXPECT_EQ(state.task(drain)->error_message(), "The link is cut.");

  unreachable = {2, 3, 5};
  const TaskId again = pause(1, true).task();
  settle();
  EXPECT_TRUE(has_succeeded(again));
  EXPECT_EQ(owner("web"), 4u);
}

TEST_F(Planning, AFailedDrainExplainsThreeRolesAndCountsTheOthers) {
  for (const char* name : {"a", "b", "c", "d", "e"}) create(name, 1, 64);
  unreachable = {2, 3, 4, 5};
  const TaskId drain = pause(1, true).task();
  settle();
  EXPECT_EQ(state.task(drain)->error_message(),
            "The link is cut. The link is cut. The link is cut. 2 more roles cannot leave either.");
}

TEST_F(Planning, TheProgressOfADrainDoesNotCountUnclusteredVms) {
  create("web", 1, 64);
  create("local", 1, 64);
  edit("local", [](pb::Vm& row) { row.set_is_unclustered(true); });
  pause(1, true);
  carry_out();
  EXPECT_EQ(state.node(1)->drain().vms(), 1u);
  EXPECT_EQ(state.node(1)->drain().left(), 1u);
}

TEST_F(Planning, AUnitWaitsForAGroupThatIsOnItsWayElsewhere) {
  for (const char* name : {"a", "b", "c"}) create(name, 1, 64);
  migrate("a", 2);
  finish_migrations();
  migrate("b", 3);
  for (const char* name : {"a", "b", "c"})
    set(std::string("group/") + name, "SameNodeRules", "shop");
  EXPECT_TRUE(plan().actions.empty());
  settle();
  for (const char* name : {"a", "b", "c"}) EXPECT_EQ(owner(name), 3u) << name;
}

TEST_F(Planning, ADrainPlansAnOfflineGroupAgainWhenItsBackoffEnds) {
  create("web", 1, 64, false);
  set("group/web", "PossibleOwners", "node-1;node-2");
  pause(1, true);
  edit("web", [this](pb::Vm& row) {
    pb::Vm::Attempt& failed = *row.add_attempts();
    failed.set_node(2);
    failed.set_incarnation(1);
    failed.set_count(1);
    failed.set_at_ns(now);
  });
  EXPECT_TRUE(plan().actions.empty());
  EXPECT_EQ(plan().next_at, now + kSecond);
}

TEST_F(Planning, AUnitFailsBackWhenTheBackoffOfItsOtherGroupEnds) {
  for (const char* name : {"a", "b"}) {
    create(name, 1, 64);
    set(std::string("group/") + name, "SameNodeRules", "shop");
  }
  set("group/a", "PreferredOwners", "node-2");
  set("group/a", "AutoFailbackType", "1");
  edit("a", [](pb::Vm& row) { row.set_fails_back(true); });
  edit("b", [this](pb::Vm& row) {
    pb::Vm::Attempt& failed = *row.add_attempts();
    failed.set_node(2);
    failed.set_incarnation(1);
    failed.set_count(1);
    failed.set_at_ns(now);
  });
  EXPECT_TRUE(plan().actions.empty());
  EXPECT_EQ(plan().next_at, now + kSecond);
  settle();
  for (const char* name : {"a", "b"}) EXPECT_EQ(owner(name), 2u) << name;
}

TEST_F(Planning, AGroupThatIsToGoOfflineDoesNotWaitForItsFailoverLimit) {
  create("web", 1, 64);
  set("group/web", "FailoverThreshold", "1");
  kill(1);
  carry_out();
  ASSERT_TRUE(state.vm("web")->has_operation());
  const TaskId offline = bring("web", false).task();
  kill(owner("web"));
  settle();
  EXPECT_TRUE(has_succeeded(offline));
  EXPECT_FALSE(state.vm("web")->left_failed());
}

TEST_F(Planning, ACanceledMoveIsNotStartedAgain) {
  create("web", 1, 64);
  pause(1, true);
  carry_out();
  ask([](pb::Request& request) { request.mutable_cancel_migration()->set_vm("web"); });
  settle();
  EXPECT_TRUE(migrations_to.empty());
  EXPECT_EQ(drain_status(*state.node(1)), DrainStatus::kFailed);
}

TEST_F(Planning, AfterAnyOrderOfResumesEveryVmIsWhereItBegan) {
  for (NodeId node = 1; node <= kNodes; ++node) create("vm" + std::to_string(node), node, 64);
  std::array<NodeId, 4> order = {1, 2, 3, 4};
  do {
    for (const NodeId node : {1U, 3U, 2U, 4U}) {
      pause(node, true);
      settle();
    }
    for (const NodeId node : order) {
      resume(node);
      settle();
    }
    for (NodeId node = 1; node <= kNodes; ++node) {
      ASSERT_EQ(owner("vm" + std::to_string(node)), node) << testing::PrintToString(order);
    }
  } while (std::ranges::next_permutation(order).found);
}

TEST_F(Planning, AFailoverKeepsTheWayHome) {
  create("web", 1, 64);
  pause(1, true);
  settle();
  kill(owner("web"));
  settle();
  resume(1);
  settle();
  EXPECT_EQ(owner("web"), 1u);
}

TEST_F(Planning, AUnitFailsOverToANodeThatCanTakeAllOfIt) {
  for (const char* vm : {"a", "b"}) {
    create(vm, 1, 400);
    set(std::string("group/") + vm, "SameNodeRules", "shop");
  }
  create("big", 3, 500);
  create("small-1", 5, 1);
  create("small-2", 5, 1);
  kill(1);
  settle();
  EXPECT_EQ(owner("a"), 5u);
  EXPECT_EQ(owner("b"), 5u);
}

TEST_F(Planning, TheBalancerMovesAUnitOnlyIfThatHelps) {
  for (const char* vm : {"a", "b"}) {
    create(vm, 1, 300);
    set(std::string("group/") + vm, "SameNodeRules", "shop");
  }
  create("pinned", 1, 300);
  set("group/pinned", "LockedFromMoving", "1");
  advance(kHour);
  settle();
  EXPECT_EQ(migrations_to, (std::map<NodeId, int>{{3, 2}}));
  EXPECT_FALSE(state.cluster().is_balancing());

  set("cluster", "AutoBalancerLevel", "3");
  for (const char* vm : {"a", "b"})
    edit(vm, [](pb::Vm& row) { row.set_grown_bytes(50 * kMebibyte); });
  advance(kHour);
  settle();
  EXPECT_EQ(migrations_to, (std::map<NodeId, int>{{3, 2}})) << "the unit would overload any node";
}

TEST_F(Planning, AnOperatorsStartPreempts) {
  for (NodeId node = 1; node <= kNodes; ++node) create("low" + std::to_string(node), node, 1000);
  create("web", 2, 512, false);
  EXPECT_NE(bring("web", true).code(), 0u);
  set("group/web", "Priority", "3000");
  const pb::Reply reply = bring("web", true);
  settle();
  EXPECT_TRUE(has_succeeded(reply.task()));
  EXPECT_EQ(vm_state("web"), VmState::kRunning);
  EXPECT_EQ(vm_state("low2"), VmState::kSaved);
}

TEST_F(Planning, OfflineWorksWhileAVmMigratesAndWhileItWaitsForANode) {
  create("web", 1, 64);
  migrate("web", 2);
  const pb::Reply reply = bring("web", false);
  settle();
  EXPECT_TRUE(has_succeeded(reply.task()));
  EXPECT_EQ(vm_state("web"), VmState::kSaved);

  create("db", 3, 64);
  set("group/db", "PossibleOwners", "node-3");
  kill(3);
  settle();
  EXPECT_TRUE(has_succeeded(bring("db", false).task()));
  join(3, 2);
  settle();
  EXPECT_EQ(vm_state("db"), VmState::kTurnedOff);
}

TEST_F(Planning, AVmThatWaitsForItsProviderIsNotShownAsRunning) {
  create("dc", 2, 64, false);
  create("web", 1, 64);
  set("group/web", "ProviderNames", "dc");
  kill(1);
  settle();
  EXPECT_EQ(vm_state("web"), VmState::kTurnedOff);
  advance(600 * kSecond);
  settle();
  EXPECT_EQ(vm_state("web"), VmState::kRunning) << "GroupDependencyTimeout has ended";
}

TEST_F(Planning, AVmThatCannotLeaveIsSavedAndLaterRestored) {
  create("web", 1, 64);
  set("group/web", "PossibleOwners", "node-1");
  const std::uint64_t boot = state.vm("web")->boot_id();
  const TaskId drain = pause(1, true, true).task();
  settle();
  EXPECT_TRUE(has_succeeded(drain));
  EXPECT_EQ(vm_state("web"), VmState::kSaved);
  resume(1);
  settle();
  EXPECT_EQ(vm_state("web"), VmState::kRunning);
  EXPECT_EQ(state.vm("web")->boot_id(), boot);
}

TEST_F(Planning, AtAColdStartEachNodeStartsItsHighestPriorityFirst) {
  create("a", 1, 64);
  create("b", 1, 64);
  create("c", 2, 64);
  set("group/b", "Priority", "3000");
  for (NodeId node = 1; node <= kNodes; ++node) join(node, 2, 1);
  carry_out();
  EXPECT_FALSE(carry_out());
  EXPECT_FALSE(is_starting(*state.vm("a")));
  EXPECT_TRUE(is_starting(*state.vm("b")));
  EXPECT_TRUE(is_starting(*state.vm("c"))) << "priorities order the starts of one node";
  finish_operations();
  carry_out();
  EXPECT_TRUE(is_starting(*state.vm("a")));
}

TEST_F(Planning, AGroupDoesNotFinishItsMoveWhileItsNodeIsIsolated) {
  const auto step = [this](pb::ResourceState to) {
    pb::Command command;
    command.mutable_resource_step()->set_resource("disk");
    command.mutable_resource_step()->set_turn(state.resource("disk")->turn());
    command.mutable_resource_step()->set_to(to);
    perform(command);
  };
  set("cluster", "ResiliencyDefaultPeriod", "240");
  ask([](pb::Request& request) {
    request.mutable_create_group()->set_name("shop");
    request.mutable_create_group()->set_owner(1);
  });
  ask([](pb::Request& request) {
    request.mutable_add_resource()->set_name("disk");
    request.mutable_add_resource()->set_group("shop");
  });
  bring("shop", true);
  step(pb::RESOURCE_ONLINE_PENDING);
  step(pb::RESOURCE_ONLINE);
  const pb::Reply move = ask([](pb::Request& request) {
    request.mutable_move_group()->set_group("shop");
    request.mutable_move_group()->set_target(2);
  });
  step(pb::RESOURCE_OFFLINE_PENDING);
  pb::Command silence;
  silence.mutable_node_down()->set_node(1);
  silence.mutable_node_down()->set_incarnation(1);
  perform(silence);
  ASSERT_TRUE(state.node(1)->isolated());
  step(pb::RESOURCE_OFFLINE);
  EXPECT_EQ(owner("shop"), 1u);
  EXPECT_EQ(state.task(move.task())->error_message(),
            "Group 'shop' stays where it is: node-1 is isolated.");
}

TEST_F(Planning, AGroupsTaskEndsWhenItsStoppedVmHasMoved) {
  create("web", 1, 64, false);
  edit("web", [](pb::Vm& row) { row.set_gives_up(true); });
  ask([](pb::Request& request) {
    request.mutable_add_resource()->set_name("share");
    request.mutable_add_resource()->set_group("web");
  });
  const TaskId offline = ask([](pb::Request& request) {
                           request.mutable_offline_resource()->set_resource("share");
                         }).task();
  ASSERT_FALSE(state.task(offline)->complete());
  settle();
  EXPECT_NE(owner("web"), 1u);
  EXPECT_TRUE(state.task(offline)->complete());
}

TEST(Profiles, WindowsAllowsOneFailoverLessThanThereAreNodesAndRetriesAfterAnHour) {
  for (const bool is_windows : {false, true}) {
    PlannedCluster cluster(is_windows ? "2016" : "fast");
    cluster.set("cluster", "QuarantineThreshold", "0");
    cluster.create("web", 1, 64);
    for (NodeId failover = 1; failover <= PlannedCluster::kNodes; ++failover) {
      ASSERT_EQ(cluster.vm_state("web"), VmState::kRunning) << failover;
      const NodeId owner = cluster.owner("web");
      cluster.kill(owner);
      cluster.settle();
      if (failover < PlannedCluster::kNodes) cluster.join(owner, 1 + failover);
    }
    EXPECT_EQ(cluster.state.vm("web")->left_failed(), is_windows);
    cluster.now += kHour;
    cluster.settle();
    EXPECT_EQ(cluster.vm_state("web"), VmState::kRunning);
  }
}

}  // namespace
}  // namespace failsim
