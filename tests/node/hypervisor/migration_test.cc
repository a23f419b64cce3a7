#include <gtest/gtest.h>

#include "node/base/boottime.h"
#include "node/hypervisor/page_stamp.h"
#include "paced_world.h"
#include "world.h"

namespace failsim::node {
namespace {

class Migration : public testing::Test {
 protected:
  void SetUp() override {
    one.lease(kHour);
    two.lease(kHour);
  }
  void start() { node::start(one, vm); }
  void await_counter(TestNode& node, std::uint64_t at_least) {
    node.await_that([&] { return node.hypervisor().live(vm.name).counter() >= at_least; });
  }
  void expect_whole_journal() {
    std::uint64_t last = 0;
    for (const pb::JournalRecord& record : volume.journal(vm.name)) {
      if (record.counter() == 0) continue;
      EXPECT_EQ(record.counter(), ++last);
    }
  }

  VolumeInMemory volume;
  TestNode one{volume, 1, 256 * kMebibyte};
  TestNode two{volume, 2, 256 * kMebibyte};
  TestVm vm;
};

TEST_F(Migration, TwentyInARowKeepEveryPageAndTheCounter) {
  start();
  for (int i = 0; i < 10; ++i) {
    const TransferReport there = migrate(one, 1, two, 2, vm);
    EXPECT_EQ(there.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << there.error;
    const TransferReport back = migrate(two, 2, one, 1, vm);
    EXPECT_EQ(back.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << back.error;
    EXPECT_GE(back.statistics.bytes_sent(), 64 * kMebibyte);
    EXPECT_GE(back.statistics.rounds(), 1u);
  }
  expect_whole_journal();
  two.await_that([&] { return two.hypervisor().free_memory() == 256 * kMebibyte; });
}

class FullSpeedDirtier : public testing::Test {
 protected:
  void stream() {
    vm.config.set_dirty_bytes_per_second(std::uint64_t{4} << 30);
    vm.config.set_working_set_bytes(0);
    vm.config.set_memory_bytes(16 * kMebibyte);
    vm.parameters.set_bandwidth_bytes_per_second(64 * kMebibyte);
    vm.parameters.set_downtime_limit_ns(10 * kMillisecond);  // 640 KiB at this bandwidth
    one.lease(kHour);
    two.lease(kHour);
    start(one, vm);
    network.set_pacing(true);
    begin_stream(one, 1, two, 2, vm);
  }

  VolumeInMemory volume;
  PacedWorld network;
  TestNode one{volume, 1, 256 * kMebibyte, nullptr, &network};
  TestNode two{volume, 2, 256 * kMebibyte};
  TestVm vm;
};

TEST_F(FullSpeedDirtier, IsForcedOverAndStillWhole) {
  vm.parameters.set_max_rounds(3);
  stream();
  one.await(pb::TRANSFER_CONVERGED);
  network.set_pacing(false);
  const TransferReport checked = switch_over(one, 1, two, 2, vm);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << checked.error;
  EXPECT_TRUE(checked.statistics.forced_switch());
  EXPECT_NE(checked.statistics.downtime_cause(), "");
}

TEST_F(FullSpeedDirtier, ThatMustConvergeIsGivenUpAndRunsOn) {
  vm.parameters.set_on_no_convergence(pb::NO_CONVERGENCE_FAIL);
  stream();
  const TransferReport failed = one.await(pb::TRANSFER_FAILED);
  EXPECT_EQ(failed.task_result, static_cast<std::uint32_t>(VMTaskResult::kTimeOutError));
  EXPECT_NE(failed.error.find("would converge"), std::string::npos) << failed.error;
  EXPECT_EQ(failed.statistics.rounds(), 3u);
  EXPECT_TRUE(one.hypervisor().live(vm.name).executing());
}

// ---- Throttling

class Throttle : public Migration {
 protected:
  // A guest that writes all of its memory eight times a second, and a link on which it takes a
  // quarter of a second.
  void SetUp() override {
    Migration::SetUp();
    vm.config.set_dirty_bytes_per_second(64 * kMebibyte);
    vm.config.set_working_set_bytes(0);
    vm.config.set_memory_bytes(8 * kMebibyte);
    vm.parameters.set_bandwidth_bytes_per_second(32 * kMebibyte);
    vm.parameters.set_downtime_limit_ns(100 * kMillisecond);
    vm.parameters.set_on_no_convergence(pb::NO_CONVERGENCE_THROTTLE);
  }
  // The VM is modelled, so that its dirty pages follow from the elapsed time. On a busy machine, a
  // real guest can write so slowly that the migration converges without a throttle.
  void stream_until_throttled() {
    vm.config.set_modelled(true);
    vm.parameters.set_throttle_first_percent(99);
    start();
    begin_stream(one, 1, two, 2, vm);
    one.await_that(
        [&] { return one.hypervisor().live(vm.name).statistics().throttle_percent() == 99; });
  }
  // A guest that is left with one percent of its time takes a second for each count: twenty seconds
  // at least.
  void expect_full_speed(TestNode& node) {
    const Time before = boottime_now();
    await_counter(node, node.hypervisor().live(vm.name).counter() + 20);
    EXPECT_LT(boottime_now() - before, 19 * kSecond);
  }
};

TEST_F(Throttle, MakesABusyGuestFit) {
  start();
  TransferReport converged;
  const TransferReport checked = migrate(one, 1, two, 2, vm, &converged);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << checked.error;
  EXPECT_FALSE(checked.statistics.forced_switch());
  // On a machine so busy that the guest is slow by itself it may fit at once.
  EXPECT_TRUE(converged.rounds.size() <= 3 || checked.statistics.throttle_percent() >= 20);
  expect_full_speed(two);
}

TEST_F(Throttle, EndsWithTheTransferThatIsCanceled) {
  stream_until_throttled();
  const Time before = boottime_now();
  one.order(vm.transfer(TransferRole::kSource, TransferStage::kDrop, 2));
  one.await_that([&] { return !one.hypervisor().live(vm.name).has_transfer(); });
  EXPECT_LT(boottime_now() - before, 5 * kSecond) << "whatever the guest is doing";
  expect_full_speed(one);
}

TEST_F(Throttle, EndsWithTheTransferThatFails) {
  stream_until_throttled();
  two.die();
  one.await(pb::TRANSFER_FAILED);
  expect_full_speed(one);
}

TEST_F(Migration, ZeroPagesAreNotSent) {
  vm.config.set_fill(pb::FILL_ZERO);
  vm.config.set_dirty_bytes_per_second(kMebibyte / 4);  // however long a busy machine takes
  start();
  const TransferReport checked = migrate(one, 1, two, 2, vm);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << checked.error;
  EXPECT_LT(checked.statistics.bytes_sent(), 24 * kMebibyte);
}

TEST_F(Migration, CheckedBeforeTheResume) {
  vm.parameters.set_verify(pb::VERIFY_BEFORE_RESUME);
  start();
  EXPECT_EQ(migrate(one, 1, two, 2, vm).statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH);
}

TEST_F(Migration, AModelledVmMovesWithoutPages) {
  vm.config.set_modelled(true);
  vm.config.set_memory_bytes(128 * kMebibyte);
  start();
  await_counter(one, 2);
  const TransferReport checked = migrate(one, 1, two, 2, vm);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH);
  EXPECT_GE(checked.statistics.bytes_sent(), 128 * kMebibyte);
  const std::uint64_t at = two.hypervisor().live(vm.name).counter();
  await_counter(two, at + 2);
  expect_whole_journal();
}

TEST_F(Migration, TheBandwidthLimitHolds) {
  vm.parameters.set_bandwidth_bytes_per_second(128 * kMebibyte);
  start();
  const Time before = boottime_now();
  migrate(one, 1, two, 2, vm);
  EXPECT_GE(boottime_now() - before, 450 * kMillisecond);
}

TEST_F(Migration, ProgressNeverFallsAndTheSourceRunsOn) {
  vm.parameters.set_bandwidth_bytes_per_second(128 * kMebibyte);
  start();
  begin_stream(one, 1, two, 2, vm);
  std::uint32_t percent = 0;
  one.await_that([&] {
    const auto live = one.hypervisor().live(vm.name);
    EXPECT_GE(live.migration_progress(), percent);
    EXPECT_LT(live.migration_progress(), 100u);
    EXPECT_TRUE(live.executing());
    percent = live.migration_progress();
    return percent > 50;
  });
}

// A page forgotten at the source arrives in an older version: the check must find it, whichever
// mode.
class ForgottenPage : public testing::TestWithParam<pb::VerifyMode> {};

TEST_P(ForgottenPage, IsFound) {
  VolumeInMemory volume;
  TestVm vm;
  const auto spoil = [&](GuestMemory& memory) {
    stamp_page(memory.page(777), vm.boot_id, 777, 999'999);
  };
  TestNode one(volume, 1, 256 * kMebibyte);
  TestNode two(volume, 2, 256 * kMebibyte, spoil);
  one.lease(kHour);
  two.lease(kHour);
  vm.parameters.set_verify(GetParam());
  one.order(vm.want(pb::GUEST_RUNNING));
  one.await(pb::CONDITION_RUNNING);
  const TransferReport checked = migrate(one, 1, two, 2, vm);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MISMATCH);
  EXPECT_NE(checked.error.find("page 777"), std::string::npos) << checked.error;
}

INSTANTIATE_TEST_SUITE_P(Modes, ForgottenPage,
                         testing::Values(pb::VERIFY_BACKGROUND, pb::VERIFY_BEFORE_RESUME));

}  // namespace
}  // namespace failsim::node
