// What entries do by the newer rules, and that those of older programs still do what they did.
#include <string>

#include "cluster/vm/lifecycle.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class ByRules : public SmallCluster {
 protected:
  void take_down(NodeId node) {
    pb::Command command;
    command.mutable_node_down()->set_node(node);
    command.mutable_node_down()->set_incarnation(state.node(node)->incarnation());
    command.mutable_node_down()->set_fenced(true);
    perform(command);
  }
  Applied put_off(const std::string& vm) {
    pb::Command command;
    pb::Command::OutOfRoom::Of& of = *command.mutable_out_of_room()->add_vms();
    of.set_vm(vm);
    *of.mutable_epoch() = state.vm(vm)->epoch();
    return perform(command);
  }
  Applied fail_over(const std::string& vm, NodeId to) {
    pb::Command command;
    pb::Command::Failover::Assignment& assignment = *command.mutable_failover()->add_assignments();
    assignment.set_vm(vm);
    *assignment.mutable_epoch() = state.vm(vm)->epoch();
    assignment.set_to(to);
    assignment.set_to_incarnation(state.node(to)->incarnation());
    return perform(command);
  }
  pb::Reply tell(const std::string& vm, VmMethod method) {
    pb::Request request;
    request.mutable_vm_method()->set_vm(vm);
    request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(method));
    return ask(request);
  }
  pb::Reply create(const std::string& name) {
    pb::Request request;
    request.mutable_create_vm()->set_name(name);
    request.mutable_create_vm()->mutable_config()->set_memory_bytes(kMebibyte);
    return ask(request);
  }
  VmState state_of_vm(const std::string& vm) { return *vm_state_of(state.vm(vm)->state()); }
};

TEST_F(ByRules, AVmThatNobodyHasRoomForIsOffUntilSomebodyHas) {
  run_vm("web", 1);
  EXPECT_TRUE(put_off("web").refused_by_guard) << "its node lives";
  take_down(1);
  EXPECT_FALSE(put_off("web").refused_by_guard);
  EXPECT_EQ(state_of_vm("web"), VmState::kTurnedOff);
  EXPECT_EQ(state.events().rbegin()->second->kind(), "vm-state");
  EXPECT_TRUE(put_off("web").refused_by_guard) << "it is off already";

  const pb::Reply reply = tell("web", VmMethod::kStartUp);
  EXPECT_EQ(static_cast<Code>(reply.code()), Code::kNoPossibleOwner);
  EXPECT_NE(reply.message().find("200 MiB"), std::string::npos) << reply.message();

  EXPECT_FALSE(fail_over("web", 2).refused_by_guard);
  EXPECT_EQ(state_of_vm("web"), VmState::kTurningOn);
  EXPECT_FALSE(state.vm("web")->waits_for_room());
}

TEST_F(ByRules, AVmThatWaitsForRoomCanBeToldToStayOff) {
  run_vm("web", 1);
  take_down(1);
  put_off("web");
  EXPECT_EQ(tell("web", VmMethod::kTurnOff).code(), 0u);
  EXPECT_FALSE(fail_over("web", 2).refused_by_guard);
  EXPECT_EQ(state_of_vm("web"), VmState::kTurnedOff);
}

TEST_F(ByRules, AStartThatSomebodyAskedForFailsWhenThereIsNoRoom) {
  pb::Request request;
  request.mutable_create_vm()->set_name("web");
  request.mutable_create_vm()->set_owner(1);
  request.mutable_create_vm()->set_start(true);
  request.mutable_create_vm()->mutable_config()->set_memory_bytes(kMebibyte);
  const TaskId start = ask(request).task();
  take_down(1);
  put_off("web");
  EXPECT_TRUE(state.task(start)->complete());
  EXPECT_EQ(*task_result_of(state.task(start)->result()), VMTaskResult::kOutOfMemoryError);
  EXPECT_FALSE(state.vm("web")->waits_for_room());
}

TEST_F(ByRules, AMigrationMayBeAskedForAsSoonAsMigrationStateIsZero) {
  run_vm("web", 1);
  const TaskId first = migrate("web", 2).task();
  begin_transfer(first);
  EXPECT_EQ(static_cast<Code>(migrate("web", 3).code()), Code::kClusterBusy);
  advance(first, MigrationState::kDataTransfer, MigrationState::kMove);
  pb::Command complete;
  complete.mutable_complete_migration()->set_vm("web");
  complete.mutable_complete_migration()->set_job(first);
  complete.mutable_complete_migration()->set_attempt(of(first).attempt());
  complete.mutable_complete_migration()->set_target_incarnation(2);
  ASSERT_FALSE(perform(complete).refused_by_guard);
  ASSERT_EQ(phase("web"), MigrationState::kNoMigration);

  const pb::Reply second = migrate("web", 3);
  ASSERT_EQ(second.code(), 0u) << second.message();
  EXPECT_EQ(job_state(second.task()), JobState::kNew) << "the first has not come to its end";

  pb::Command finish;
  finish.mutable_finish_migration()->set_vm("web");
  finish.mutable_finish_migration()->set_job(first);
  finish.mutable_finish_migration()->set_attempt(of(first).attempt());
  ASSERT_FALSE(perform(finish).refused_by_guard);
  EXPECT_EQ(job_state(second.task()), JobState::kStarting);
}

TEST_F(ByRules, AVmThatIsBeingStartedIsMigratedWhenItRuns) {
  pb::Request request;
  request.mutable_create_vm()->set_name("web");
  request.mutable_create_vm()->set_owner(1);
  request.mutable_create_vm()->set_start(true);
  request.mutable_create_vm()->mutable_config()->set_memory_bytes(kMebibyte);
  ask(request);
  const pb::Reply reply = migrate("web", 2);
  ASSERT_EQ(reply.code(), 0u) << reply.message();
  EXPECT_EQ(job_state(reply.task()), JobState::kNew);
  pb::Command started;
  started.mutable_vm_step()->set_vm("web");
  *started.mutable_vm_step()->mutable_epoch() = state.vm("web")->epoch();
  started.mutable_vm_step()->set_boot_id(state.vm("web")->boot_id());
  ASSERT_FALSE(perform(started).refused_by_guard);
  EXPECT_EQ(job_state(reply.task()), JobState::kStarting);
}

TEST_F(ByRules, BootsAreCountedForEachVm) {
  run_vm("a", 1);
  run_vm("b", 1);
  EXPECT_EQ(state.vm("b")->boots(), 1u);
  EXPECT_EQ(tell("a", VmMethod::kTurnOff).code(), 0u);
  EXPECT_EQ(state.vm("a")->boots(), 1u);
}

TEST_F(ByRules, ANameIsOneWhateverTheCaseOfItsLetters) {
  EXPECT_EQ(create("Büro 1").code(), 0u);
  const pb::Reply again = create("BÜRO 1");
  EXPECT_EQ(static_cast<Code>(again.code()), Code::kAlreadyExists);
  EXPECT_NE(again.next().find("\"Büro 1\""), std::string::npos) << again.next();
  EXPECT_EQ(set(ObjectKind::kVm, "büro 1", "CheckHeartbeat", "1").code(), 0u);
  EXPECT_EQ(state.property(ObjectKind::kVm, "Büro 1", "CheckHeartbeat").number(), 1u);
  pb::Request request;
  request.mutable_delete_vm()->set_vm("BüRO 1");
  EXPECT_EQ(ask(request).code(), 0u);
  EXPECT_TRUE(state.vms().empty());
}

// A converted store may have both.
TEST_F(ByRules, NamesThatDifferInCaseAreEachReachedByTheirOwnSpelling) {
  EXPECT_EQ(create("web").code(), 0u);
  pb::Vm twin = *state.vm("web");
  twin.set_name("WEB");
  state.put(twin);
  pb::Request request;
  request.mutable_delete_vm()->set_vm("WEB");
  EXPECT_EQ(ask(request).code(), 0u);
  EXPECT_NE(state.vm("web"), nullptr);
  EXPECT_EQ(create("events").code(), 0u);
}

TEST_F(ByRules, EveryNameThatMakesTroubleIsRefusedWithTheReason) {
  const std::string many(101, 'x');
  for (const std::string& name :
       {std::string(), many, std::string("a/b"), std::string("a\nb"), std::string("-web"),
        std::string(" web"), std::string("$(ls)"), std::string("cancel"), std::string(".hidden")}) {
    const pb::Reply reply = create(name);
    EXPECT_EQ(static_cast<Code>(reply.code()), Code::kInvalidParameter) << name;
    EXPECT_FALSE(reply.next().empty());
  }
}

// Whatever was asked for, the rows it left can be read again.
TEST_F(ByRules, ATextThatIsCutLeavesRowsThatCanBeRead) {
  for (std::size_t letters = 70; letters < 90; ++letters) {
    const std::string name = std::string(letters, 'x') + "東京東京東京";
    pb::Request request;
    request.mutable_vm_method()->set_vm(name);
    ask(request);
    request.Clear();
    request.mutable_set_property()->set_kind("vm");
    request.mutable_set_property()->set_object(name);
    ask(request);
  }
  EXPECT_EQ(ClusterState::from_rows(state.rows()).hash(), state.hash());
}

}  // namespace
}  // namespace failsim
