// What the link, its sharing and the limits of the phases do to a simulated migration. Each story
// runs with a guest that has pages and with a modelled one.
#include <gtest/gtest.h>

#include "cluster/migration/deadlines.h"
#include "cluster/migration/job.h"
#include "cluster/vm/task_result.h"
#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

// The VMs have 16 MiB, which cross the link in two seconds.
class MigrationOverALink : public Story, public testing::WithParamInterface<bool> {
 protected:
  static constexpr std::uint64_t kMemory = 16 * kMebibyte;

  void SetUp() override {
    WorldConfig config;
    config.nodes = 4;
    config.host.longest_preparation = 0;
    config.properties = {
        {"SameSubnetDelay", 1000}, {"SameSubnetThreshold", 20}, {"MaximumParallelMigrations", 3}};
    config.typed_properties = {{"MigrationLinkSpeed", Value::ularge_integer(8 * kMebibyte)}};
    begin(config);
  }

  static pb::VmConfig vm_writing(std::uint64_t bytes_per_second) {
    pb::VmConfig config;
    config.set_memory_bytes(kMemory);
    config.set_working_set_bytes(kMemory);
    config.set_dirty_bytes_per_second(bytes_per_second);
    config.set_modelled(GetParam());
    return config;
  }
  // The guest has dirtied all of its memory again when a round ends.
  void run_busy_vm(const std::string& name, NodeId owner) {
    run_vm(name, owner, vm_writing(512 * kMebibyte));
  }
  TaskId migrate_in_one_round(const std::string& name, NodeId target) {
    pb::MigrationParameters parameters;
    parameters.set_max_rounds(1);
    return migrate(name, target, parameters).task();
  }
  TaskId migrate_idle_vm() {
    run_vm("web", 1, vm_writing(0));
    return migrate("web", 2).task();
  }
  const pb::Task& ended(TaskId job) {
    wait(
        "the job ends", [&] { return state().task(job)->complete(); }, 100 * kSecond);
    return *state().task(job);
  }
  pb::PeerMessage::LiveReply live() { return world().process(1)->host().live("web", kNoNode); }
  void request(TaskId job, RequestedState wanted) {
    pb::Request request;
    request.mutable_request_state_change()->set_job(job);
    request.mutable_request_state_change()->set_requested_state(static_cast<std::uint32_t>(wanted));
    EXPECT_EQ(ask(request).code(), 0U);
  }
  RuleId hold_link(NodeId from, NodeId to) {
    return world().network().add(from, to, {.does = LinkRule::Does::kHold, .only = Traffic::kData});
  }
  static void expect_about(Duration time, Duration expected) {
    EXPECT_NEAR(static_cast<double>(time), static_cast<double>(expected), 0.1 * kSecond);
  }
};

TEST_P(MigrationOverALink, MakesNoProgressWhileEitherDirectionIsHeld) {
  const TaskId job = migrate_idle_vm();
  for (const auto& [from, to] : {std::pair(1U, 2U), std::pair(2U, 1U)}) {
    pass(500 * kMillisecond);
    const RuleId hold = hold_link(from, to);
    pass(10 * kMillisecond);
    const std::uint64_t sent = live().statistics().bytes_sent();
    pass(6 * kSecond);
    EXPECT_EQ(live().statistics().bytes_sent(), sent);
    EXPECT_EQ(migration_state("web"), MigrationState::kDataTransfer);
    EXPECT_TRUE(executes("web", 1));
    world().network().remove(hold);
  }
  EXPECT_EQ(ended(job).result(), number(VMTaskResult::kSuccess));
  EXPECT_LT(last_job("web").statistics().downtime_ns(), 20 * kMillisecond);
}

TEST_P(MigrationOverALink, TimesOutWithoutAPauseIfTheTargetStopsReceiving) {
  const TaskId job = migrate_idle_vm();
  pass(kSecond);
  hold_link(1, 2);
  EXPECT_EQ(ended(job).result(), number(VMTaskResult::kTimeOutError));
  expect_about(last_job("web").statistics().total_ns(), kSecond + kStreamSilenceLimit);
  EXPECT_EQ(last_job("web").move_index(), 0U);
  EXPECT_NEAR(ended(job).progress(), 48, 3);
}

TEST_P(MigrationOverALink, SendsItsLastPagesAtItsShareOfTheTargetsLink) {
  run_busy_vm("first", 1);
  run_busy_vm("second", 2);
  const TaskId first = migrate_in_one_round("first", 4);
  const TaskId second = migrate_in_one_round("second", 4);
  for (const TaskId job : {first, second}) {
    expect_about(ended(job).job().statistics().downtime_ns(), 4 * kSecond);
  }
}

TEST_P(MigrationOverALink, FailsAtTheLimitOfMoveAndSucceedsWithALongerOne) {
  set_dword("cluster", "", "MigrationMoveTimeout", 1500);
  run_busy_vm("web", 1);
  const pb::Task failed = ended(migrate_in_one_round("web", 2));
  EXPECT_EQ(failed.result(), number(VMTaskResult::kTimeOutError));
  EXPECT_TRUE(failed.error_message().ends_with("The limit is MigrationMoveTimeout."));
  expect_about(failed.job().statistics().total_ns(), 3500 * kMillisecond);
  expect_alive("web", 1);
  set_dword("cluster", "", "MigrationMoveTimeout", 2500);
  EXPECT_EQ(ended(migrate_in_one_round("web", 2)).result(), number(VMTaskResult::kSuccess));
}

TEST_P(MigrationOverALink, FailsAtTheLimitOfSetup) {
  set_dword("cluster", "", "MigrationSetupTimeout", 1500);
  const NodeId target = node_beside({1, leader()});
  run_vm("web", 1, vm_writing(0));
  world().network().add(leader(), target,
                        {.does = LinkRule::Does::kHold, .only = Traffic::kControl});
  const pb::Task failed = ended(migrate("web", target).task());
  EXPECT_TRUE(failed.error_message().ends_with("The limit is MigrationSetupTimeout."));
  expect_about(failed.job().statistics().total_ns(), 1500 * kMillisecond);
}

TEST_P(MigrationOverALink, CopiesTheMemoryThatTheGuestHasGrown) {
  run_vm("web", 1, vm_writing(0));
  pb::Request grow;
  grow.mutable_grow_guest()->set_vm("web");
  grow.mutable_grow_guest()->set_memory_bytes(3 * kMemory);
  ASSERT_EQ(ask(grow).code(), 0U);
  const pb::MigrationStatistics statistics = ended(migrate("web", 2).task()).job().statistics();
  EXPECT_EQ(statistics.bytes_sent(), 3 * kMemory);
  expect_about(statistics.total_ns(), 6 * kSecond);
}

TEST_P(MigrationOverALink, ShowsTheShareOfMemoryAndListsTheRoundThatWasSuspended) {
  const TaskId job = migrate_idle_vm();
  EXPECT_EQ(state().task(job)->progress(), 0U);
  pass(500 * kMillisecond);
  request(job, RequestedState::kSuspend);
  pass(5 * kSecond);
  EXPECT_NEAR(state().task(job)->progress(), 25, 2);
  request(job, RequestedState::kStart);
  const pb::MigrationJob row = ended(job).job();
  EXPECT_EQ(row.statistics().rounds(), 1U);
  ASSERT_EQ(row.rounds_size(), 1);
  EXPECT_EQ(row.rounds(0).sent_bytes(), kMemory);
  expect_about(row.rounds(0).duration_ns(), 2 * kSecond);
}

INSTANTIATE_TEST_SUITE_P(Guests, MigrationOverALink, testing::Bool(),
                         [](const auto& one) { return one.param ? "modelled" : "pages"; });

}  // namespace
}  // namespace failsim::sim
