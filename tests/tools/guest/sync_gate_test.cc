#include "tools/guest/sync_gate.h"

#include <gtest/gtest.h>

namespace failsim::cli::guest {
namespace {

class SyncGateTest : public testing::Test {
 protected:
  SyncGateTest() { faults_.set_place(1, {1, 2, 3}); }

  void inject(const std::string& line) {
    ASSERT_TRUE(faults_.inject(++last_fault_, fault::parse_order(line).value(), ""));
  }
  std::optional<SyncGate::Strike> sync() {
    return gate_.hold([this](int error) { answers_.push_back(error); }, access_);
  }

  Time now_ = kSecond;
  node::Switchboard faults_{[this] { return now_; }, 1};
  std::uint64_t last_fault_ = 0;
  VolumeAccess access_{1, &faults_, true, "db"};
  SyncGate gate_;
  std::vector<int> answers_;
};

TEST_F(SyncGateTest, IsNotNeededForFaultsElsewhere) {
  inject("link-cut node-1->node-2");
  inject("crash-at-sync web");
  EXPECT_FALSE(SyncGate::is_needed(access_));
}

TEST_F(SyncGateTest, TheDelaysOfBothDirectionsAddUp) {
  inject("volume-slow min=300ms");
  inject("link-delay volume->node-1 min=50ms");
  ASSERT_TRUE(SyncGate::is_needed(access_));
  EXPECT_TRUE(SyncGate::lets_writes_pass(access_));
  sync();
  EXPECT_EQ(gate_.release(access_), now_ + 350 * kMillisecond);
  EXPECT_TRUE(answers_.empty());
  now_ += 350 * kMillisecond;
  gate_.release(access_);
  EXPECT_EQ(answers_, std::vector{0});
}

TEST_F(SyncGateTest, ACutOrAHoldLastsUntilItIsHealed) {
  for (const char* line : {"link-cut volume->node-1", "link-hold node-1->volume", "grey node-1"}) {
    inject(line);
    answers_.clear();
    sync();
    gate_.release(access_);
    now_ += 30 * kSecond;
    gate_.release(access_);
    EXPECT_TRUE(answers_.empty()) << line;
    EXPECT_FALSE(SyncGate::lets_writes_pass(access_)) << line;
    faults_.heal(last_fault_);
    gate_.release(access_);
    EXPECT_EQ(answers_, std::vector{0}) << line;
  }
}

TEST_F(SyncGateTest, AFailingVolumeAnswersWithAnErrorUntilTheVmPauses) {
  inject("volume-fail");
  sync();
  gate_.release(access_);
  access_.is_open = false;
  sync();
  gate_.release(access_);
  EXPECT_EQ(answers_, std::vector{EIO});
}

TEST_F(SyncGateTest, TheChosenSyncIsNeverAnswered) {
  inject("crash-at-sync db sync=2");
  ASSERT_TRUE(SyncGate::is_needed(access_));
  EXPECT_FALSE(sync());
  EXPECT_TRUE(sync());
  EXPECT_FALSE(sync());
  gate_.release(access_);
  EXPECT_EQ(answers_, (std::vector{0, 0}));
}

}  // namespace
}  // namespace failsim::cli::guest
