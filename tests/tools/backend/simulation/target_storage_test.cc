// What becomes of a move when its target node cannot reach the Cluster Shared Volume.

#include "cluster/leader/target_storage.h"

#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "cluster/vm/task_result.h"
#include "tests/tools/backend/simulation/story.h"
#include "tools/backend/simulation/injector.h"

namespace failsim::sim {
namespace {

class MoveWithoutStorage : public Story {
 protected:
  void SetUp() override {
    begin();
    injector_ = std::make_unique<Injector>(world(), 5);
    third_ = leader();
    source_ = node_beside({third_});
    target_ = node_beside({third_, source_});
    pb::VmConfig config = small_vm();
    config.set_working_set_bytes(3 * kMebibyte);
    config.set_dirty_bytes_per_second(kMebibyte);
    run_vm("web", source_, config);
    boot_ = state().vm("web")->boot_id();
  }

  // In `line`, the word TARGET stands for the target node.
  void inject(std::string line) {
    const std::string word = "TARGET";
    if (const auto at = line.find(word); at != std::string::npos) {
      line.replace(at, word.size(), node_name(target_));
    }
    const Result<fault::Order> order = fault::parse_order(line);
    ASSERT_TRUE(order.ok()) << order.error().message;
    const Result<FaultId> id = injector_->inject(order.value());
    ASSERT_TRUE(id.ok()) << id.error().message;
  }
  void cut_off(NodeId node) { inject("link-cut " + node_name(node) + "<->volume for=1h"); }

  void migrate_until(MigrationState phase, const pb::MigrationParameters& parameters = slow()) {
    task_ = migrate("web", target_, parameters).task();
    wait("the phase begins", [this, phase] { return migration_state("web") == phase; });
  }
  void migrate_until_the_owner_changes() {
    migrate_until(MigrationState::kMove);
    wait("the owner changes", [this] { return owner("web") == target_; });
  }
  void migrate_until_pages_follow() {
    pb::MigrationParameters parameters = slow();
    parameters.set_bandwidth_bytes_per_second(kMebibyte / 2);
    parameters.set_on_no_convergence(pb::NO_CONVERGENCE_POST_COPY);
    task_ = migrate("web", target_, parameters).task();
    wait(
        "the guest resumes", [this] { return executes("web", target_); }, 60 * kSecond);
    ASSERT_EQ(migration_state("web"), MigrationState::kMove);
  }
  void migrate_quickly() {
    pb::Request request;
    request.mutable_migrate()->set_vm("web");
    request.mutable_migrate()->set_target(target_);
    request.mutable_migrate()->set_type(pb::MOVE_QUICK);
    task_ = ask(request).task();
  }

  void expect_result(VMTaskResult result) {
    wait_for_task(task_);
    EXPECT_EQ(state().task(task_)->result(), number(result))
        << state().task(task_)->error_message();
  }
  void expect_same_guest_on(NodeId node) {
    EXPECT_EQ(owner("web"), node);
    EXPECT_EQ(state().vm("web")->boot_id(), boot_);
    expect_alive("web", node);
  }
  void expect_refusal() {
    expect_result(VMTaskResult::kDiskRelatedError);
    EXPECT_EQ(migration_state("web"), MigrationState::kFailure);
    EXPECT_FALSE(last_job("web").restarted_elsewhere());
    injector_->heal_all();
    pass(2 * kSecond);
    expect_same_guest_on(source_);
  }
  void expect_success() {
    expect_result(VMTaskResult::kSuccess);
    pass(5 * kSecond);
    expect_same_guest_on(target_);
  }
  void expect_failover() {
    expect_result(VMTaskResult::kDiskRelatedError);
    EXPECT_EQ(migration_state("web"), MigrationState::kFailure);
    EXPECT_TRUE(last_job("web").restarted_elsewhere());
    wait(
        "the VM fails over", [this] { return owner("web") != target_; }, kSecond);
    EXPECT_GT(state().vm("web")->boot_id(), boot_);
    const NodeId successor = owner("web");
    expect_alive("web", successor);
    // The requests that the target node has sent meanwhile must not disturb the new guest.
    injector_->heal_all();
    pass(2 * kSecond);
    expect_alive("web", successor);
    EXPECT_EQ(world().process(target_)->host().holdings().memory_bytes, 0u);
  }

  std::unique_ptr<Injector> injector_;
  NodeId source_ = kNoNode;
  NodeId target_ = kNoNode;
  NodeId third_ = kNoNode;  // This node is the leader.
  TaskId task_ = 0;
  std::uint64_t boot_ = 0;
};

class MoveWithVolumeFault : public MoveWithoutStorage,
                            public testing::WithParamInterface<std::string> {};

INSTANTIATE_TEST_SUITE_P(EachKind, MoveWithVolumeFault,
                         testing::Values("link-cut TARGET->volume", "link-cut volume->TARGET",
                                         "volume-stall", "volume-fail"));

TEST_P(MoveWithVolumeFault, FailsInSetup) {
  inject(GetParam() + " for=1h");
  migrate_until(MigrationState::kSetup);
  expect_refusal();
  EXPECT_EQ(changes("migration-state", "web"), (std::vector<std::string>{"Setup", "Failure"}));
}

TEST_P(MoveWithVolumeFault, FailsBeforeTheBlackout) {
  migrate_until(MigrationState::kDataTransfer);
  inject(GetParam() + " for=1h");
  expect_refusal();
  EXPECT_EQ(changes("migration-state", "web"),
            (std::vector<std::string>{"Setup", "Data Transfer", "Failure"}));
}

TEST_P(MoveWithVolumeFault, WaitsForAShortFaultInSetup) {
  inject(GetParam() + " for=8s");
  migrate_until(MigrationState::kSetup);
  expect_success();
}

TEST_P(MoveWithVolumeFault, WaitsForAShortFaultOutsideTheBlackout) {
  migrate_until(MigrationState::kDataTransfer);
  inject(GetParam() + " for=8s");
  expect_success();
  // A pause for storage is an outage of its own, which is no part of the blackout.
  EXPECT_LT(last_job("web").statistics().downtime_ns(), 500 * kMillisecond);
}

TEST_P(MoveWithVolumeFault, KeepsTheMemoryThroughAShortFaultAfterTheOwnerHasChanged) {
  migrate_until_the_owner_changes();
  inject(GetParam() + " for=18s");
  expect_success();
}

TEST_F(MoveWithoutStorage, FailsOverIfAccessIsLostInAShortBlackout) {
  migrate_until(MigrationState::kMove);
  cut_off(target_);
  expect_failover();
}

TEST_F(MoveWithoutStorage, ResumesOnTheSourceIfAccessIsLostInALongBlackout) {
  pb::MigrationParameters parameters = slow();
  parameters.set_bandwidth_bytes_per_second(kMebibyte / 2);
  parameters.set_max_rounds(1);
  parameters.set_on_no_convergence(pb::NO_CONVERGENCE_SWITCH);
  migrate_until(MigrationState::kMove, parameters);
  cut_off(target_);
  expect_refusal();
}

TEST_F(MoveWithoutStorage, FailsOverIfAccessIsLostInPostCopy) {
  migrate_until_pages_follow();
  cut_off(target_);
  expect_failover();
}

TEST_F(MoveWithoutStorage, FailsOverToTheSourceIfOnlyTheSourceHasStorage) {
  migrate_until_the_owner_changes();
  cut_off(target_);
  cut_off(third_);
  expect_failover();
  EXPECT_EQ(owner("web"), source_);
}

TEST_F(MoveWithoutStorage, FailsOverToAThirdNodeIfOnlyThatNodeHasStorage) {
  migrate_until_the_owner_changes();
  cut_off(target_);
  cut_off(source_);
  expect_failover();
  EXPECT_EQ(owner("web"), third_);
}

TEST_F(MoveWithoutStorage, FailsOverUnderANewLeader) {
  migrate_until_the_owner_changes();
  cut_off(target_);
  pass(kNewOwnerStorageLimit / 2);
  world().kill(third_, World::Evidence::kReported);
  expect_failover();
}

TEST_F(MoveWithoutStorage, KeepsTheMemoryWhileNoNodeHasStorage) {
  migrate_until_the_owner_changes();
  inject("volume-stall for=60s");
  pass(59 * kSecond);
  EXPECT_FALSE(state().task(task_)->complete());
  expect_success();
}

TEST_F(MoveWithoutStorage, AQuickMigrationRestoresTheVmOnItsSource) {
  cut_off(target_);
  migrate_quickly();
  expect_result(VMTaskResult::kDiskRelatedError);
  EXPECT_EQ(changes("owner", "web"), std::vector<std::string>{});
  expect_alive("web", source_);
  EXPECT_EQ(state().vm("web")->origin(), pb::ORIGIN_SAVED_STATE);
}

TEST_F(MoveWithoutStorage, AQuickMigrationWaitsForAShortFault) {
  inject("link-cut TARGET<->volume for=5s");
  migrate_quickly();
  expect_result(VMTaskResult::kSuccess);
  expect_alive("web", target_);
}

}  // namespace
}  // namespace failsim::sim
