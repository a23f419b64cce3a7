// Where a VM may run, where it likes to, and how often it may fail over.
#include "cluster/state/group_rules.h"

#include "cluster/planner/placement.h"
#include "cluster/planner/requests.h"
#include "cluster/vm/lifecycle.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class Groups : public SmallCluster {
 protected:
  Groups() { run_vm("web", 1); }

  pb::Reply of_group(const std::string& vm, const std::string& property, const std::string& value) {
    return set(ObjectKind::kGroup, vm, property, value);
  }
  std::vector<planner::Candidate> candidates(const std::string& vm) const {
    const planner::Placement placement(state);
    return placement.candidates(
        placement.demand(*state.vm(vm), pb::TRIGGER_FAILOVER, planner::Way::kStart));
  }
  NodeId best(const std::string& vm) const { return candidates(vm).front().host.node->id(); }
  // Its owner is gone.
  void fail_over(NodeId to) {
    const pb::Vm& vm = *state.vm("web");
    pb::Command command;
    auto& assignment = *command.mutable_failover()->add_assignments();
    assignment.set_vm("web");
    *assignment.mutable_epoch() = vm.epoch();
    assignment.set_to(to);
    assignment.set_to_incarnation(state.node(to)->incarnation());
    perform(command);
  }
  bool runs_on(NodeId node) const {
    return state.vm("web")->owner() == node && needs_memory(*state.vm("web"));
  }
};

TEST_F(Groups, APreferredOwnerComesBeforeAnEmptyNode) {
  run_vm("db", 5);
  EXPECT_EQ(best("web"), 1u);
  ASSERT_EQ(of_group("web", "PreferredOwners", "node-5;node-3").code(), 0u);
  EXPECT_EQ(best("web"), 5u);
}

TEST_F(Groups, AVmGoesToNoNodeThatIsNoPossibleOwner) {
  ASSERT_EQ(of_group("web", "PossibleOwners", "node-1;node-4").code(), 0u);
  const pb::Reply refused = migrate("web", 2);
  EXPECT_EQ(static_cast<Code>(refused.code()), Code::kNoPossibleOwner);
  EXPECT_EQ(refused.message(),
            "node-2 is not a possible owner of VM 'web': it may run only on node-1 and node-4.");
  fail_over(2);
  EXPECT_TRUE(runs_on(1)) << "the command was decided on something that is not so";
  fail_over(4);
  EXPECT_TRUE(runs_on(4));
}

TEST_F(Groups, ItsOwnerStaysPossible) {
  EXPECT_EQ(static_cast<Code>(of_group("web", "PossibleOwners", "node-2;node-3").code()),
            Code::kNoPossibleOwner);
  EXPECT_EQ(static_cast<Code>(of_group("web", "PossibleOwners", "node-1;node-9").code()),
            Code::kNodeNotFound);
}

TEST_F(Groups, VmsAreKeptApartIfPossibleAndAlwaysIfThatIsEnforced) {
  run_vm("db", 2);
  for (const char* vm : {"web", "db"}) {
    ASSERT_EQ(of_group(vm, "AntiAffinityClassNames", "sql").code(), 0u);
  }
  EXPECT_EQ(candidates("web").back().host.node->id(), 2u);
  EXPECT_TRUE(candidates("web").back().failed.empty());
  EXPECT_EQ(migrate("web", 2).code(), 0u) << "a wish";
  ASSERT_EQ(cancel("web").code(), 0u);
  ASSERT_EQ(set(ObjectKind::kCluster, "", "ClusterEnforcedAntiAffinity", "1").code(), 0u);
  EXPECT_EQ(candidates("web").back().failed,
            std::vector{&planner::filter_of(planner::FilterId::kAntiAffinity)});
  EXPECT_EQ(static_cast<Code>(migrate("web", 2).code()), Code::kNoPossibleOwner);
}

TEST_F(Groups, ANodeThatDoesNotOfferWhatTheVmNeedsIsNoPlaceForIt) {
  ASSERT_EQ(of_group("web", "PreferredOwners", "node-2").code(), 0u);
  ASSERT_EQ(set(ObjectKind::kNode, "node-2", "ConfigurationVersionMaximum", "8").code(), 0u);
  EXPECT_EQ(best("web"), 1u);
  EXPECT_EQ(candidates("web").back().host.node->id(), 2u);
  EXPECT_EQ(candidates("web").back().reason, "its configuration version does not fit the VM");
}

TEST_F(Groups, WhereAVmGoesIsChosenIfNobodySays) {
  pb::Request request;
  request.mutable_migrate()->set_vm("WEB");
  planner::choose_place(state, request);
  EXPECT_EQ(request.migrate().target(), 2u) << "not where it is";
  request.mutable_migrate()->set_target(5);
  planner::choose_place(state, request);
  EXPECT_EQ(request.migrate().target(), 5u);
  ASSERT_EQ(of_group("web", "PossibleOwners", "node-1").code(), 0u);
  const pb::Reply refused = migrate("web", kNoNode);
  EXPECT_EQ(static_cast<Code>(refused.code()), Code::kNoPossibleOwner) << refused.message();
}

// Both have to move off it; each was in the way of the other.
TEST_F(Groups, VmsOfADeadProcessKeepNobodyApart) {
  run_vm("db", 1);
  for (const char* vm : {"web", "db"}) {
    ASSERT_EQ(of_group(vm, "AntiAffinityClassNames", "sql").code(), 0u);
  }
  ASSERT_EQ(set(ObjectKind::kCluster, "", "ClusterEnforcedAntiAffinity", "1").code(), 0u);
  pb::Command joined;
  joined.mutable_node_joined()->set_node(1);
  joined.mutable_node_joined()->set_store_id(101);
  joined.mutable_node_joined()->set_incarnation(99);
  perform(joined);
  fail_over(1);
  EXPECT_EQ(state.vm("web")->owner_incarnation(), 99u);
}

// From seed 915663 of the search.
TEST_F(Groups, AVmThatIsBeingResetIsStillThere) {
  run_vm("db", 2, 600);
  run_vm("big", 3, 600);
  for (const char* vm : {"web", "db"}) {
    ASSERT_EQ(of_group(vm, "AntiAffinityClassNames", "sql").code(), 0u);
  }
  ASSERT_EQ(set(ObjectKind::kCluster, "", "ClusterEnforcedAntiAffinity", "1").code(), 0u);
  pb::Request reset;
  reset.mutable_vm_method()->set_vm("db");
  reset.mutable_vm_method()->set_method(static_cast<std::uint32_t>(VmMethod::kReset));
  ASSERT_EQ(ask(reset).code(), 0u);
  ASSERT_EQ(state.vm("db")->want(), pb::GUEST_ABSENT);
  EXPECT_EQ(static_cast<Code>(migrate("web", 2).code()), Code::kNoPossibleOwner);
  EXPECT_NE(migration_error("big", 2).find("of memory free"), std::string::npos);
}

// From seed 1405670 of the search. A shutdown has no step in which the VM is stopped and waits.
class StoppedForAMove : public Groups, public testing::WithParamInterface<pb::MoveType> {};

TEST_P(StoppedForAMove, AVmKeepsItsPlaceUntilItStartsAgain) {
  run_vm("db", 2, 600);
  run_vm("big", 3, 600);
  for (const char* vm : {"web", "db"}) {
    ASSERT_EQ(of_group(vm, "AntiAffinityClassNames", "sql").code(), 0u);
  }
  ASSERT_EQ(set(ObjectKind::kCluster, "", "ClusterEnforcedAntiAffinity", "1").code(), 0u);
  pb::Request move;
  move.mutable_migrate()->set_vm("db");
  move.mutable_migrate()->set_target(4);
  move.mutable_migrate()->set_type(GetParam());
  ASSERT_EQ(ask(move).code(), 0u);
  for (int i = 0; i < 3 && state.vm("db")->want() != pb::GUEST_ABSENT; ++i) step("db");
  ASSERT_EQ(state.vm("db")->want(), pb::GUEST_ABSENT);
  ASSERT_EQ(state.vm("db")->owner(), 2u);
  EXPECT_EQ(static_cast<Code>(migrate("web", 2).code()), Code::kNoPossibleOwner);
  EXPECT_NE(migration_error("big", 2).find("of memory free"), std::string::npos);

  for (int i = 0; i < 3 && state.vm("db")->owner() == 2; ++i) step("db");
  ASSERT_EQ(state.vm("db")->owner(), 4u);
  EXPECT_EQ(state.memory_in_use(2), 0u);
  EXPECT_EQ(migrate("web", 2).code(), 0u);
}

INSTANTIATE_TEST_SUITE_P(Types, StoppedForAMove,
                         testing::Values(pb::MOVE_QUICK, pb::MOVE_TURN_OFF));

TEST_F(Groups, OneThatFailsOverTooOftenIsLeftFailedUntilItsPeriodIsOver) {
  ASSERT_EQ(of_group("web", "FailoverThreshold", "2").code(), 0u);
  fail_over(2);
  now += kHour;
  fail_over(3);
  EXPECT_TRUE(runs_on(3));
  now += kHour;
  fail_over(4);
  EXPECT_TRUE(state.vm("web")->left_failed());
  EXPECT_FALSE(needs_memory(*state.vm("web")));
  EXPECT_EQ(may_fail_over_at(state, *state.vm("web")), state.policy_time() + 4 * kHour);
  fail_over(4);
  EXPECT_TRUE(state.vm("web")->left_failed());
  now += 4 * kHour;
  fail_over(4);
  EXPECT_TRUE(runs_on(4));
}

TEST_F(Groups, OneReturnsToItsPreferredOwnerInItsWindow) {
  const auto may = [this](std::int64_t hour) { return may_fail_back(state, "web", hour * kHour); };
  EXPECT_FALSE(may(12));
  ASSERT_EQ(of_group("web", "AutoFailbackType", "1").code(), 0u);
  EXPECT_TRUE(may(12));
  ASSERT_EQ(of_group("web", "FailbackWindowStart", "22").code(), 0u);
  ASSERT_EQ(of_group("web", "FailbackWindowEnd", "6").code(), 0u);
  for (const std::int64_t hour : {22, 23, 24, 29}) EXPECT_TRUE(may(hour)) << hour;
  for (const std::int64_t hour : {6, 12, 21}) EXPECT_FALSE(may(hour)) << hour;
}

TEST_F(Groups, WithoutAThresholdItFailsOverForEver) {
  for (int i = 0; i < 10; ++i) fail_over(static_cast<NodeId>(2 + i % 2));
  EXPECT_TRUE(runs_on(3));
}

TEST_F(Groups, TheClockOfPoliciesCanBeTurnedOn) {
  ASSERT_EQ(of_group("web", "FailoverThreshold", "1").code(), 0u);
  fail_over(2);
  fail_over(3);
  ASSERT_TRUE(state.vm("web")->left_failed());
  pb::Request request;
  request.mutable_advance_time()->set_by_ns(6 * kHour);
  ASSERT_EQ(ask(request).code(), 0u);
  fail_over(3);
  EXPECT_TRUE(runs_on(3));
}

}  // namespace
}  // namespace failsim
