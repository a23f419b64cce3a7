#include "cluster/migration/forecast.h"

#include <cstdlib>

#include <gtest/gtest.h>

#include "cluster/base/units.h"
#include "cluster/migration/told_habit.h"
#include "tests/cluster/migration/random_migrations.h"
#include "tests/cluster/migration/simulated_precopy.h"
#include "tests/cluster/migration/watched_guest.h"

namespace failsim {
namespace {

constexpr int kCases = 300;

bool within_percent(Duration told, Duration real, Duration percent) {
  return std::abs(told - real) <= real / 100 * percent;
}

// Of 300 migrations, how often what was told came true.
struct Score {
  int verdicts = 0;
  int totals = 0;     // within 15 %
  int downtimes = 0;  // within 25 %
  int converged = 0;
};

// Forecasts are held against a guest that writes page by page, and a policy that knows only what it
// measures. `tell(drawn, seed)` knows no more than it takes from the guest of that seed.
template <typename Tell>
Score score(pb::DirtyPattern pattern, Tell&& tell) {
  Random random(1);
  Score score;
  for (int i = 0; i < kCases; ++i) {
    DrawnMigration drawn = draw_migration(random);
    drawn.config.set_pattern(pattern);
    // Nine writes of ten go to a tenth: what stays dirty is much less.
    if (pattern == pb::PATTERN_HOT_SET) drawn.settings.downtime_limit /= 5;
    const std::uint64_t seed = random.next();
    const MigrationForecast told = tell(drawn, seed);
    SimulatedPrecopy real(drawn.config, drawn.link_bytes_per_second, seed);
    PrecopyPolicy policy(drawn.settings, drawn.config.memory_bytes());
    const PrecopyDecision ended = real.run(policy);
    real.await_move();
    const Duration downtime = real.last_pages_time() + kHandoverTime;
    score.converged += ended == PrecopyDecision::kSwitch;
    score.verdicts += told.ends_with == ended;
    score.totals += within_percent(told.total, kCoordinationTime + real.elapsed() + downtime, 15);
    score.downtimes += within_percent(told.downtime, downtime, 25);
  }
  ::testing::Test::RecordProperty("converged", score.converged);
  ::testing::Test::RecordProperty("verdicts", score.verdicts);
  ::testing::Test::RecordProperty("totals", score.totals);
  ::testing::Test::RecordProperty("downtimes", score.downtimes);
  EXPECT_GE(score.converged, kCases / 4) << "of the cases that were drawn";
  EXPECT_LE(score.converged, kCases * 3 / 4);
  return score;
}

void expect_right(const Score& score) {
  EXPECT_GE(score.verdicts, kCases * 95 / 100);
  EXPECT_GE(score.totals, kCases * 95 / 100) << "within 15 %";
  EXPECT_GE(score.downtimes, kCases * 95 / 100) << "within 25 %";
}

MigrationForecast of_configuration(const DrawnMigration& drawn, std::uint64_t) {
  return forecast({habit_of(drawn.config),
                   drawn.config.memory_bytes(),
                   {drawn.link_bytes_per_second},
                   drawn.settings});
}

// As `migrate --dry-run` has it: what its owner tells of a guest that was watched for some seconds.
MigrationForecast of_watched_guest(const DrawnMigration& drawn, std::uint64_t seed) {
  pb::PeerMessage::LiveReply reply;
  tell_habit(WatchedGuest(drawn.config, seed).habit(), reply);
  const std::uint64_t memory = drawn.config.memory_bytes();
  return forecast({habit_told(reply, memory).value_or(DirtyHabit()),
                   memory,
                   {drawn.link_bytes_per_second},
                   drawn.settings});
}

TEST(Forecast, IsRightOfAGuestThatWritesEvenly) {
  expect_right(score(pb::PATTERN_UNIFORM, of_configuration));
}

TEST(DeepForecast, IsRightOfAWatchedGuestThatWritesEvenly) {
  expect_right(score(pb::PATTERN_UNIFORM, of_watched_guest));
}

TEST(DeepForecast, IsRightOfAWatchedGuestWithAHotSet) {
  expect_right(score(pb::PATTERN_HOT_SET, of_watched_guest));
}

// It begins at this moment: whether a round happens to end with little left depends on the place
// where the guest writes.
TEST(DeepForecast, IsRightOfAWatchedGuestThatSweeps) {
  expect_right(score(pb::PATTERN_SEQUENTIAL, of_watched_guest));
}

// 256 MiB, which an idle guest sends in one second.
MigrationPlan idle_plan(NodeId source = 1, NodeId target = 2) {
  return {.guest = {},
          .memory_bytes = 256 * kMebibyte,
          .link = {256 * kMebibyte},
          .times = {0, 30 * kSecond, 10 * kSecond},
          .source = source,
          .target = target};
}

// The guest dirties almost all of its 64 MiB in each round, which takes one second.
MigrationPlan busy_plan(pb::OnNoConvergence action) {
  MigrationPlan plan = idle_plan();
  plan.guest = DirtyHabit::even({256 * kMebibyte, 64 * kMebibyte});
  plan.link = {64 * kMebibyte};
  plan.settings.on_no_convergence = action;
  return plan;
}

constexpr Duration kFixedTime = kCoordinationTime + kHandoverTime;

// The time of each part is rounded up to a nanosecond.
Duration rounded(Duration time) {
  return time / kMicrosecond * kMicrosecond;
}

Duration total_beside(const MigrationPlan& other, const MigrationPlan& plan, Time start = 0) {
  MigrationTimeline others;
  others.add(1, other, 0);
  return rounded(forecast(plan, others, start).total) - kFixedTime;
}

TEST(Forecast, OfAnIdleGuestIsOneRoundAndTheFixedPart) {
  const MigrationForecast told = forecast(idle_plan());
  EXPECT_EQ(told.ends_with, PrecopyDecision::kSwitch);
  EXPECT_EQ(told.rounds, 1U);
  EXPECT_EQ(told.sent_bytes, 256 * kMebibyte);
  EXPECT_EQ(told.downtime, kHandoverTime);
  EXPECT_EQ(rounded(told.total), kSecond + kFixedTime);
  EXPECT_TRUE(close_limits(idle_plan()).empty());
}

TEST(Forecast, OfAMigrationThatMustConvergeAndWillNotHasNoDowntime) {
  const MigrationForecast told = forecast(busy_plan(pb::NO_CONVERGENCE_FAIL));
  EXPECT_EQ(told.ends_with, PrecopyDecision::kFail);
  EXPECT_FALSE(told.succeeds());
  EXPECT_EQ(told.rounds, 3U);
  EXPECT_EQ(told.downtime, 0);
  EXPECT_NE(told.not_converging, "");
}

TEST(Forecast, OfAGuestThatWillBeSlowedDownSaysByHowMuch) {
  const MigrationPlan plan = busy_plan(pb::NO_CONVERGENCE_THROTTLE);
  const MigrationForecast told = forecast(plan);
  EXPECT_EQ(told.ends_with, PrecopyDecision::kSwitch);
  EXPECT_GE(told.throttle_percent, 20U);
  EXPECT_LT(told.throttle_percent, 99U);
  EXPECT_LE(told.downtime, plan.settings.downtime_limit);
}

TEST(Forecast, NoLinkIsFasterThanTheBandwidthLimit) {
  MigrationPlan plan = idle_plan();
  plan.settings.bandwidth_bytes_per_second = 64 * kMebibyte;
  EXPECT_EQ(rounded(forecast(plan).total), 4 * kSecond + kFixedTime);
}

TEST(Forecast, FailsAtTheLimitOfMoveAfterPausingTheGuestThatLong) {
  MigrationPlan plan = busy_plan(pb::NO_CONVERGENCE_SWITCH);
  plan.times.move_timeout = 500 * kMillisecond;
  const MigrationForecast told = forecast(plan);
  EXPECT_EQ(told.failure.find("it exceeds MigrationMoveTimeout in Move, where"), 0U)
      << told.failure;
  EXPECT_EQ(told.downtime, 500 * kMillisecond);
  plan.settings.on_no_convergence = pb::NO_CONVERGENCE_POST_COPY;
  EXPECT_TRUE(forecast(plan).succeeds()) << "The pages of post-copy follow after the handover.";
}

TEST(Forecast, FailsAtItsOwnTimeoutInAnyPhase) {
  MigrationPlan plan = idle_plan();
  plan.settings.timeout = 600 * kMillisecond;
  EXPECT_EQ(forecast(plan).failure, "it exceeds --timeout in Data Transfer");
  EXPECT_EQ(forecast(plan).total, 600 * kMillisecond);
  EXPECT_EQ(forecast(plan).downtime, 0);
  plan.times.setup_time = kSecond;
  EXPECT_EQ(forecast(plan).failure, "it exceeds --timeout in Setup");
}

TEST(Forecast, NamesTheLimitThatItIsCloseTo) {
  MigrationPlan plan = idle_plan();
  for (const Duration timeout : {1000 * kMillisecond, 1050 * kMillisecond}) {
    plan.settings.timeout = timeout;
    EXPECT_EQ(close_limits(plan), std::vector<std::string_view>{"--timeout"});
  }
}

TEST(Forecast, SharesTheLinkAtBothEndsAndInEachDirectionSeparately) {
  EXPECT_EQ(total_beside(idle_plan(1, 3), idle_plan(1, 2)), 2 * kSecond);
  EXPECT_EQ(total_beside(idle_plan(3, 2), idle_plan(1, 2)), 2 * kSecond);
  EXPECT_EQ(total_beside(idle_plan(2, 1), idle_plan(1, 2)), kSecond);
}

TEST(Forecast, GetsTheWholeLinkWhenTheOtherMigrationHasEnded) {
  const Duration total = total_beside(idle_plan(), idle_plan(), kSecond / 2);
  EXPECT_GE(total, 1500 * kMillisecond);
  EXPECT_LE(total, 1500 * kMillisecond + kFixedTime);
}

}  // namespace
}  // namespace failsim
