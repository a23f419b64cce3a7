// Nodes that are paused, drained and resumed, and VMs that move without running.
#include "cluster/apply/change.h"
#include "cluster/planner/placement.h"
#include "cluster/planner/requests.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/homes.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class MaintenanceTest : public SmallCluster {
 protected:
  MaintenanceTest() { run_vm("web", 1); }

  Code pause(NodeId node, bool drain = false, NodeId target = kNoNode) {
    pb::Request request;
    request.mutable_pause_node()->set_node(node);
    request.mutable_pause_node()->set_drain(drain);
    request.mutable_pause_node()->set_target(target);
    return static_cast<Code>(ask(request).code());
  }
  Code resume(NodeId node, pb::Failback failback = pb::FAILBACK_NEVER) {
    pb::Request request;
    request.mutable_resume_node()->set_node(node);
    request.mutable_resume_node()->set_failback(failback);
    return static_cast<Code>(ask(request).code());
  }
  Code method(const std::string& vm, VmMethod method) {
    pb::Request request;
    request.mutable_vm_method()->set_vm(vm);
    request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(method));
    planner::choose_place(state, request);
    return static_cast<Code>(ask(request).code());
  }
  Code move(const std::string& vm, NodeId target, pb::MoveType type) {
    pb::Request request;
    request.mutable_migrate()->set_vm(vm);
    request.mutable_migrate()->set_target(target);
    request.mutable_migrate()->set_type(type);
    return static_cast<Code>(ask(request).code());
  }
  void finish(const std::string& vm) {
    while (state.vm(vm)->has_operation()) step(vm);
  }
  bool drained(NodeId node) {
    pb::Command command;
    command.mutable_drain_step()->set_node(node);
    command.mutable_drain_step()->set_task(state.node(node)->drain().task());
    command.mutable_drain_step()->set_status(static_cast<std::uint32_t>(DrainStatus::kCompleted));
    return !perform(command).refused_by_guard;
  }
};

TEST_F(MaintenanceTest, NothingIsPlacedOnAPausedNode) {
  ASSERT_EQ(pause(2), Code::kOk);
  EXPECT_EQ(static_cast<Code>(migrate("web", 2).code()), Code::kNodePaused);
  const planner::Placement placement(state);
  const auto demand =
      placement.demand(*state.vm("web"), pb::TRIGGER_FAILOVER, planner::Way::kStart);
  for (const planner::Candidate& one : placement.candidates(demand)) {
    EXPECT_EQ(one.failed == std::vector{&planner::filter_of(planner::FilterId::kNotPaused)},
              one.host.node->id() == 2);
  }
  EXPECT_EQ(pause(2), Code::kNodePaused);
  EXPECT_EQ(resume(2), Code::kOk);
  EXPECT_EQ(resume(2), Code::kNodeNotPaused);
  EXPECT_EQ(migrate("web", 2).code(), 0u);
}

TEST_F(MaintenanceTest, ADrainIsOverWhenNoVmRunsThere) {
  EXPECT_EQ(pause(1, true, 1), Code::kHostNodeNotAvailable);
  ASSERT_EQ(pause(1, true, 2), Code::kOk);
  EXPECT_EQ(pause(1, true), Code::kDrainInProgress);
  EXPECT_FALSE(drained(1)) << "web runs there";
  ASSERT_EQ(move("web", 2, pb::MOVE_TURN_OFF), Code::kOk);
  finish("web");
  EXPECT_TRUE(drained(1));
  EXPECT_TRUE(state.task(state.node(1)->drain().task())->complete());
}

TEST_F(MaintenanceTest, OnlyWhatWasDrainedGoesBackAndOnlyIfAsked) {
  run_vm("db", 2);
  for (const pb::Failback failback : {pb::FAILBACK_IMMEDIATE, pb::FAILBACK_POLICY}) {
    ASSERT_EQ(pause(1, true), Code::kOk);
    ASSERT_EQ(move("web", 3, pb::MOVE_QUICK), Code::kOk);
    finish("web");
    ASSERT_TRUE(drained(1));
    ASSERT_EQ(resume(1, failback), Code::kOk);
    // AutoFailbackType is 0.
    EXPECT_EQ(wants_to_return(*state.vm("web")), failback == pb::FAILBACK_IMMEDIATE);
    EXPECT_FALSE(wants_to_return(*state.vm("db")));
    ASSERT_EQ(move("web", 1, pb::MOVE_QUICK), Code::kOk);
    finish("web");
    EXPECT_FALSE(wants_to_return(*state.vm("web")));
  }
}

TEST_F(MaintenanceTest, AQuickMigrationKeepsTheMemoryAndTurningOffDoesNot) {
  const std::uint64_t boot = state.vm("web")->boot_id();
  ASSERT_EQ(move("web", 2, pb::MOVE_QUICK), Code::kOk);
  while (state.vm("web")->owner() == 1) step("web");
  EXPECT_EQ(state.vm("web")->origin(), pb::ORIGIN_SAVED_STATE);
  finish("web");
  EXPECT_EQ(state_of(*state.vm("web")), VmState::kRunning);
  EXPECT_EQ(state.vm("web")->boot_id(), boot);
  ASSERT_EQ(move("web", 3, pb::MOVE_TURN_OFF), Code::kOk);
  while (state.vm("web")->owner() == 2) step("web");
  EXPECT_EQ(state.vm("web")->origin(), pb::ORIGIN_FRESH);
}

TEST_F(MaintenanceTest, AMoveThatCannotEndThereGoesOnWhereItWas) {
  ASSERT_EQ(move("web", 2, pb::MOVE_QUICK), Code::kOk);
  const TaskId task = state.vm("web")->operation().task();
  ASSERT_EQ(pause(2), Code::kOk);
  finish("web");
  EXPECT_EQ(state.vm("web")->owner(), 1u);
  EXPECT_EQ(state_of(*state.vm("web")), VmState::kRunning);
  EXPECT_EQ(static_cast<Code>(state.task(task)->error()), Code::kNodePaused);
}

TEST_F(MaintenanceTest, AVmThatIsOffChangesItsOwnerAtOnce) {
  ASSERT_EQ(method("web", VmMethod::kSave), Code::kOk);
  finish("web");
  EXPECT_EQ(static_cast<Code>(migrate("web", 4).code()), Code::kInvalidState);
  pb::Request move;
  move.mutable_move_group()->set_group("web");
  move.mutable_move_group()->set_target(4);
  const pb::Reply reply = ask(move);
  ASSERT_EQ(reply.code(), 0u) << reply.message();
  EXPECT_EQ(state.vm("web")->owner(), 4u);
  EXPECT_TRUE(state.vm("web")->has_saved_state());
  EXPECT_TRUE(state.task(reply.task())->complete());
}

TEST_F(MaintenanceTest, OnlyItsRoleStartsAVmWhereThereIsRoom) {
  ASSERT_EQ(method("web", VmMethod::kTurnOff), Code::kOk);
  finish("web");
  run_vm("big", 1, 900);
  EXPECT_EQ(method("web", VmMethod::kStartUp), Code::kNoSystemResources);
  pb::Request online;
  online.mutable_online_group()->set_group("web");
  planner::choose_place(state, online);
  ASSERT_EQ(ask(online).code(), 0u);
  EXPECT_EQ(state.vm("web")->owner(), 2u);
}

// The last word of an administrator counts when the cluster forms.
TEST_F(MaintenanceTest, PersistentStateFollowsWhoStartsAndStops) {
  const auto persistent = [this] {
    return state.property(ObjectKind::kGroup, "web", "PersistentState").number();
  };
  EXPECT_EQ(persistent(), 1u);
  ASSERT_EQ(set(ObjectKind::kGroup, "web", "PersistentState", "0").code(), 0u);
  EXPECT_EQ(persistent(), 0u);
  ASSERT_EQ(method("web", VmMethod::kTurnOff), Code::kOk);
  finish("web");
  ASSERT_EQ(method("web", VmMethod::kStartUp), Code::kOk);
  EXPECT_EQ(persistent(), 1u);
}

}  // namespace
}  // namespace failsim
