#include "tools/guest/keeper_rules.h"

#include <gtest/gtest.h>

namespace failsim::cli::guest {
namespace {

using enum KeeperStep::Kind;
using enum ProgramRun::Ending;
using Standing = pb::VmStanding;
using Steps = std::vector<KeeperStep>;

constexpr bool kLoses = true;

class KeeperRulesTest : public testing::Test {
 protected:
  void begin(KeeperRules::Options options = {.is_detached = true}) {
    rules_.emplace(now_, options);
    boot(1);
    ASSERT_EQ(follow().front(), KeeperStep{kStart});
  }
  void boot(std::uint64_t id) {
    vm_.set_phase(Standing::BOOTED);
    vm_.set_boot_id(id);
    vm_.set_has_shut_down(false);
    sight_.has_lost_memory = false;
    sight_.guest.emplace().set_boot_id(id);
    sight_.guest->set_lease_until(kHour);
  }
  Steps follow(Duration later = kMillisecond) { return rules_->follow(now_ += later, sight_); }
  Steps turn_off() {
    sight_.guest.reset();
    vm_.set_phase(Standing::OFF);
    return follow();
  }

  Time now_ = kSecond;
  Standing vm_;
  Sight sight_{.vm = &vm_};
  std::optional<KeeperRules> rules_;
};

TEST_F(KeeperRulesTest, AnIdleProgramNeedsNoLookBeforeItsLeaseEnds) {
  begin();
  EXPECT_EQ(follow(), Steps());
  EXPECT_EQ(rules_->next_deadline(), kHour);
}

TEST_F(KeeperRulesTest, OnlyTheFirstPartOfABlackoutHoldsPackets) {
  begin();
  EXPECT_EQ(rules_->flow(), Flow::kOpen);
  const auto guest = std::exchange(sight_.guest, std::nullopt);
  follow();
  EXPECT_EQ(rules_->flow(), Flow::kSilent);
  sight_.guest = guest;
  vm_.set_is_migrating(true);
  follow();
  sight_.guest.reset();
  follow();
  vm_.set_is_migrating(false);
  follow();
  EXPECT_EQ(rules_->flow(), Flow::kHeld);
  follow(rules_->next_deadline() - now_);
  EXPECT_EQ(rules_->flow(), Flow::kSilent);
}

TEST_F(KeeperRulesTest, ABlackoutOnlyPauses) {
  begin();
  sight_.guest.reset();
  EXPECT_EQ(follow(), Steps{{kPause}});
  boot(1);
  EXPECT_EQ(follow(), Steps{{kResume}});
}

TEST_F(KeeperRulesTest, ADeadHostIsACrashAtOnceAndTheNextBootStartsTheProgram) {
  begin();
  sight_ = {.vm = &vm_, .has_lost_memory = true};
  EXPECT_EQ(follow(), (Steps{{kKill, kReboot, kLoses}}));
  EXPECT_EQ(follow(kHour), Steps());
  boot(2);
  EXPECT_EQ(follow(), Steps{{kStart}});
  EXPECT_EQ(rules_->uptime(now_), 0);
}

TEST_F(KeeperRulesTest, WithOnlySignalsTheProgramStaysPausedButAStopStillCountsTheCrash) {
  begin({.is_detached = true, .is_signals_only = true});
  sight_ = {.vm = &vm_, .has_lost_memory = true};
  EXPECT_EQ(follow(), Steps{{kPause}});
  rules_->ask_to_stop();
  EXPECT_EQ(follow(), (Steps{{kKill, kStopped, kLoses}}));
}

TEST_F(KeeperRulesTest, ATurnOffIsACrash) {
  begin();
  EXPECT_EQ(turn_off(), (Steps{{kKill, kTurnedOff, kLoses}}));
}

TEST_F(KeeperRulesTest, AnOrderlyShutdownLeavesTimeForTheSignalAndLosesNothing) {
  begin();
  vm_.set_phase(Standing::SHUTTING_DOWN);
  vm_.set_has_shut_down(true);
  EXPECT_EQ(follow(), Steps{{kTerminate}});
  vm_.set_has_shut_down(false);
  EXPECT_EQ(turn_off(), Steps());
  EXPECT_EQ(follow(rules_->next_deadline() - now_), (Steps{{kKill, kShutdown, !kLoses}}));
}

TEST_F(KeeperRulesTest, ATurnOffDuringAShutdownIsACrash) {
  begin();
  vm_.set_phase(Standing::SHUTTING_DOWN);
  EXPECT_EQ(follow(), Steps{{kTerminate}});
  EXPECT_EQ(turn_off(), (Steps{{kKill, kTurnedOff, kLoses}}));
}

TEST_F(KeeperRulesTest, TheResetOfTheClusterIsNoCrashUnlessItWasRefusedLongAgo) {
  begin();
  rules_->spare_disk(now_);
  EXPECT_EQ(turn_off(), (Steps{{kKill, kTurnedOff, !kLoses}}));
  boot(2);
  follow();
  rules_->spare_disk(now_);
  follow(60 * kSecond);
  EXPECT_EQ(turn_off(), (Steps{{kKill, kTurnedOff, kLoses}}));
}

TEST_F(KeeperRulesTest, TheEndOfTheClusterIsNoCrash) {
  begin();
  rules_->spare_disk(now_);
  sight_ = {.vm = &vm_, .has_lost_memory = true};
  EXPECT_EQ(follow(), Steps{{kPause}});
  rules_->note_cluster_end();
  EXPECT_EQ(follow(), (Steps{{kKill, kClusterStopped, !kLoses}}));
  EXPECT_EQ(rules_->result(), kClusterStopped);
}

TEST_F(KeeperRulesTest, AStoppedProgramRunsForItsGraceEvenIfItsGuestIsPaused) {
  begin();
  sight_.guest.reset();
  follow();
  rules_->ask_to_stop();
  EXPECT_EQ(follow(), Steps{{kResume}});
  EXPECT_EQ(follow(rules_->next_deadline() - now_), Steps{{kTerminate}});
  EXPECT_EQ(follow(kStopGrace), (Steps{{kKill, kStopped, !kLoses}}));
}

TEST_F(KeeperRulesTest, AFailureIsReportedUntilTheVmShowsItAndARecoveryStartsTheProgramAgain) {
  begin();
  EXPECT_EQ(rules_->note_exit(3), kExited);
  EXPECT_EQ(follow(), Steps{{kReportFailure}});
  EXPECT_EQ(follow(), Steps());
  EXPECT_EQ(follow(kSecond), Steps{{kReportFailure}});
  vm_.set_has_failed_application(true);
  EXPECT_EQ(follow(kSecond), Steps());
  vm_.set_has_failed_application(false);
  EXPECT_EQ(follow(), Steps{{kStart}});
  EXPECT_GT(rules_->uptime(now_), 2 * kSecond);
}

TEST_F(KeeperRulesTest, ANewProgramClearsTheFailureOfTheFormerOneAndIsNotRestartedByThat) {
  vm_.set_has_failed_application(true);
  begin({.is_detached = true, .follows_failed_program = true});
  EXPECT_EQ(follow(kSecond), Steps{{kReportRecovery}});
  rules_->note_exit(1);
  vm_.set_has_failed_application(false);
  EXPECT_EQ(follow(kSecond), Steps{{kReportFailure}});
}

TEST_F(KeeperRulesTest, ACrashAtASyncKillsAtOnceAndThenCrashesOnlyThatBoot) {
  begin();
  rules_->note_crash_at_sync();
  EXPECT_EQ(follow(), (Steps{{kKill, kReboot, kLoses}, {kCrashGuest}}));
  boot(2);
  EXPECT_EQ(follow(10 * kSecond), Steps{{kStart}});
}

}  // namespace
}  // namespace failsim::cli::guest
