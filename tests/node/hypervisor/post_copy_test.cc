// A guest of two hypervisors goes on at its target while its pages follow.

#include <atomic>

#include <gtest/gtest.h>

#include "node/base/boottime.h"
#include "node/hypervisor/token_bucket.h"
#include "paced_world.h"
#include "world.h"

namespace failsim::node {
namespace {

using enum TransferRole;
using enum TransferStage;

// A network whose connections can all be broken, and the next ones refused, until it is healed.
class CutWorld final : public PacedWorld {
 public:
  void cut(bool is_cut) { is_cut_.store(is_cut); }

  std::unique_ptr<DataFaults> connection_to(NodeId) override {
    return std::make_unique<Connection>(*this);
  }
  bool forgets_page() override { return forgets_.exchange(false); }
  void forget_a_page() { forgets_.store(true); }

 private:
  class Connection final : public PacedConnection {
   public:
    explicit Connection(const CutWorld& world) : PacedConnection(world), is_cut_(world.is_cut_) {}
    bool is_broken() override {
      if (is_cut_.load()) was_cut_.store(true);
      return was_cut_.load();
    }

   private:
    const std::atomic<bool>& is_cut_;
    std::atomic<bool> was_cut_ = false;
  };

  std::atomic<bool> is_cut_ = false;
  std::atomic<bool> forgets_ = false;
};

class PostCopy : public testing::Test {
 protected:
  PostCopy() {
    vm.config.set_memory_bytes(16 * kMebibyte);
    vm.config.set_working_set_bytes(0);
    vm.config.set_dirty_bytes_per_second(std::uint64_t{1} << 30);
    vm.parameters.set_bandwidth_bytes_per_second(32 * kMebibyte);
    vm.parameters.set_max_rounds(1);
    vm.parameters.set_downtime_limit_ns(10 * kMillisecond);
    vm.parameters.set_on_no_convergence(pb::NO_CONVERGENCE_POST_COPY);
  }

  // Long enough to interfere, whatever else the machine does.
  void follow_slowly() { vm.parameters.set_bandwidth_bytes_per_second(6 * kMebibyte); }
  void stream_one_round() {
    one.lease(kHour);
    two.lease(kHour);
    start(one, vm);
    network.set_pacing(!vm.config.modelled());
    begin_stream(one, 1, two, 2, vm);
    EXPECT_TRUE(one.await(pb::TRANSFER_CONVERGED).post_copy);
    network.set_pacing(false);
  }
  void lift_following_limit() {
    vm.parameters.set_bandwidth_bytes_per_second(0);
    TransferOrder lifted = vm.transfer(kSource, kFinish, 2);
    lifted.post_copy = true;
    one.order(lifted);
  }
  // The guest executes at the target, the source serves.
  void come_to_post_copy() {
    stream_one_round();
    if (following_limit) vm.parameters.set_bandwidth_bytes_per_second(*following_limit);
    TransferOrder finish = vm.transfer(kSource, kFinish, 2);
    finish.post_copy = true;
    finish_ordered = boottime_now();
    one.order(finish);
    one.await(pb::TRANSFER_RELEASED);
    held = two.await(pb::TRANSFER_HOLDS_STATE);
    ++vm.epoch.counter;  // Complete
    two.order(vm.want(pb::GUEST_RUNNING, pb::ORIGIN_IMAGE));
    one.order(vm.want(pb::GUEST_ABSENT));
    two.await(pb::TRANSFER_RESUMED);
  }
  TransferReport end() {
    const TransferReport here = two.await(pb::TRANSFER_HOLDS_PAGES);
    one.order(vm.transfer(kSource, kDrop, 2));  // PagesComplete
    const TransferReport checked = two.await(pb::TRANSFER_VERIFIED);
    EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << checked.error;
    two.order(vm.transfer(kTarget, kDrop, 1));
    expect_alive(two);
    one.await_that([this] { return one.hypervisor().free_memory() == 64 * kMebibyte; });
    return here;
  }
  void expect_alive(TestNode& node) {
    const std::uint64_t at = node.hypervisor().live(vm.name).counter();
    node.await_that([&] { return node.hypervisor().live(vm.name).counter() >= at + 3; });
  }

  VolumeInMemory volume;
  CutWorld network;
  TestVm vm;
  TestNode one{volume, 1, 64 * kMebibyte, nullptr, &network};
  TestNode two{volume, 2, 64 * kMebibyte, nullptr, &network};
  std::optional<std::uint64_t> following_limit;  // from the order to finish on
  Time finish_ordered = 0;
  TransferReport held;
};

TEST_F(PostCopy, TheGuestRunsWhileItsPagesFollowAndEveryPageIsAsItWas) {
  following_limit = 1024;  // A guest that waited for all pages would not resume in time.
  come_to_post_copy();
  EXPECT_GT(held.statistics.remaining_bytes(), kMebibyte);
  expect_alive(two);
  lift_following_limit();
  const TransferReport here = end();
  EXPECT_EQ(here.statistics.followed_pages(), held.statistics.remaining_bytes() / kPageBytes);
  EXPECT_GT(here.statistics.requested_pages(), 0u);
  EXPECT_GT(here.statistics.stalled_ns(), 0);
}

// The next migration sends the checksums that were computed when the pages followed.
TEST_F(PostCopy, AGuestWhosePagesHaveFollowedCanMigrateOn) {
  come_to_post_copy();
  end();
  TestNode three(volume, 3, 64 * kMebibyte);
  three.lease(kHour);
  ++vm.job;
  vm.parameters.Clear();
  const TransferReport checked = migrate(two, 2, three, 3, vm);
  EXPECT_EQ(checked.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << checked.error;
}

TEST_F(PostCopy, AModelledGuestSendsItsSizeOnly) {
  vm.config.set_modelled(true);
  come_to_post_copy();
  EXPECT_GT(end().statistics.followed_pages(), 100u);
}

TEST_F(PostCopy, PagesFollowAtTheLimitOfTheLatestOrder) {
  vm.config.set_modelled(true);  // nobody waits for a page, which would go beyond the limit
  following_limit = 8 * kMebibyte;
  come_to_post_copy();
  two.await(pb::TRANSFER_HOLDS_PAGES);
  const std::uint64_t limited =
      held.statistics.remaining_bytes() - kMebibyte;  // the last piece is free
  EXPECT_GT(limited, 4 * kMebibyte);
  EXPECT_GE(boottime_now() - finish_ordered,
            time_to_send(limited, 8 * kMebibyte) - SharedBucket::kModestWakeUp);
}

TEST_F(PostCopy, PagesFollowFasterAsSoonAsTheirLimitIsLifted) {
  vm.config.set_modelled(true);
  following_limit = 1024;  // which would take hours
  come_to_post_copy();
  lift_following_limit();
  end();
}

TEST_F(PostCopy, AConnectionThatBreaksIsReplacedByAnother) {
  follow_slowly();
  come_to_post_copy();
  network.cut(true);
  two.await_that([this] { return two.hypervisor().live(vm.name).has_guest(); });
  const Time until = boottime_now() + 50 * kMillisecond;
  one.await_that([&] { return boottime_now() >= until; });
  EXPECT_FALSE(two.has_reported(pb::TRANSFER_HOLDS_PAGES));
  network.cut(false);
  end();
}

TEST_F(PostCopy, AForgottenPageIsFound) {
  network.forget_a_page();
  come_to_post_copy();
  two.await(pb::TRANSFER_HOLDS_PAGES);
  EXPECT_EQ(two.await(pb::TRANSFER_VERIFIED).statistics.digest(),
            pb::MigrationStatistics::DIGEST_MISMATCH);
}

TEST_F(PostCopy, PagesThatAreGivenUpCostTheGuest) {
  follow_slowly();
  come_to_post_copy();
  one.die();
  TransferOrder drop = vm.transfer(kTarget, kDrop, 1);
  drop.post_copy = true;
  two.order(drop);
  const GuestReport lost = two.await(pb::CONDITION_IMAGE_LOST);
  EXPECT_NE(lost.error.find("will not come"), std::string::npos) << lost.error;
  two.await_that([this] { return two.hypervisor().free_memory() == 64 * kMebibyte; });
  EXPECT_FALSE(two.has_reported(pb::TRANSFER_HOLDS_PAGES));
  EXPECT_FALSE(two.hypervisor().live(vm.name).has_guest());
}

TEST_F(PostCopy, TheSourceNeverRunsItAgain) {
  come_to_post_copy();
  one.lease(kHour);
  EXPECT_FALSE(one.hypervisor().live(vm.name).executing());
  one.await_that([this] { return !one.hypervisor().live(vm.name).has_guest(); });
  end();
}

TEST_F(PostCopy, AnAbortBeforeTheChangeOfOwnerLetsTheSourceGoOn) {
  stream_one_round();
  TransferOrder finish = vm.transfer(kSource, kFinish, 2);
  finish.post_copy = true;
  one.order(finish);
  two.await(pb::TRANSFER_HOLDS_STATE);
  one.order(vm.transfer(kSource, kDrop, 2));
  one.order(vm.want(pb::GUEST_RUNNING));
  two.order(vm.transfer(kTarget, kDrop, 1));
  expect_alive(one);
  two.await_that([this] { return two.hypervisor().free_memory() == 64 * kMebibyte; });
}

TEST(PresenceMap, TellsTheGuestWhenItsPageOrTheLastOneCame) {
  PresenceMap map(70, {0b1010, 1});
  EXPECT_TRUE(map.has(0));
  EXPECT_FALSE(map.has(1));
  EXPECT_FALSE(map.has(64));
  EXPECT_EQ(map.missing(), (std::vector<std::uint64_t>{0b1010, 1}));
  int told = 0;
  int asked = 0;
  map.set_arrived([&] { ++told; });
  map.set_wanted([&] { ++asked; });
  map.want(3);
  EXPECT_EQ(asked, 1);
  EXPECT_EQ(map.wanted(), 3u);
  map.came(1);
  EXPECT_EQ(told, 0);
  map.came(3);
  EXPECT_EQ(told, 1);
  EXPECT_FALSE(map.wanted());
  map.came(64);
  EXPECT_EQ(told, 2);
  EXPECT_TRUE(map.is_complete());
  EXPECT_EQ(map.missing(), (std::vector<std::uint64_t>{0, 0}));
}

TEST(PresenceMap, KnowsWhatIsNoMapOfTheVm) {
  EXPECT_TRUE(PresenceMap::is_well_formed(64, {~std::uint64_t{0}}));
  EXPECT_TRUE(PresenceMap::is_well_formed(0, {}));
  EXPECT_FALSE(PresenceMap::is_well_formed(65, {0}));
  EXPECT_FALSE(PresenceMap::is_well_formed(65, {0, 2}));
}

}  // namespace
}  // namespace failsim::node
