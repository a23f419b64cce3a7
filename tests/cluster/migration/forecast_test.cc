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
    const Duration downtime = real.downtime(drawn.settings);
    score.converged += ended == PrecopyDecision::kSwitch;
    score.verdicts += told.ends_with == ended;
    score.totals += within_percent(told.total, real.elapsed() + downtime, 15);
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
  return forecast(drawn.settings, drawn.config.memory_bytes(), habit_of(drawn.config),
                  drawn.link_bytes_per_second);
}

// As `migrate --dry-run` has it: what its owner tells of a guest that was watched for some seconds.
MigrationForecast of_watched_guest(const DrawnMigration& drawn, std::uint64_t seed) {
  pb::PeerMessage::LiveReply reply;
  tell_habit(WatchedGuest(drawn.config, seed).habit(), reply);
  const std::uint64_t memory = drawn.config.memory_bytes();
  return forecast(drawn.settings, memory, habit_told(reply, memory).value_or(DirtyHabit()),
                  drawn.link_bytes_per_second);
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

TEST(Forecast, OfAnIdleGuestIsOneRoundAndTheFixedPart) {
  const MigrationForecast told = forecast({}, 256 * kMebibyte, DirtyHabit(), 256 * kMebibyte);
  EXPECT_EQ(told.ends_with, PrecopyDecision::kSwitch);
  EXPECT_EQ(told.rounds, 1u);
  EXPECT_EQ(told.sent_bytes, 256 * kMebibyte);
  EXPECT_EQ(told.downtime, 20 * kMillisecond);
  EXPECT_EQ(told.total, kSecond + 20 * kMillisecond);
}

TEST(Forecast, OfAMigrationThatMustConvergeAndWillNotHasNoDowntime) {
  PrecopySettings settings;
  settings.on_no_convergence = pb::NO_CONVERGENCE_FAIL;
  const MigrationForecast told =
      forecast(settings, 256 * kMebibyte, DirtyHabit::even({256 * kMebibyte, 64 * kMebibyte}),
               64 * kMebibyte);
  EXPECT_EQ(told.ends_with, PrecopyDecision::kFail);
  EXPECT_EQ(told.rounds, 3u);
  EXPECT_EQ(told.downtime, 0);
  EXPECT_NE(told.not_converging, "");
}

TEST(Forecast, OfAGuestThatWillBeSlowedDownSaysByHowMuch) {
  PrecopySettings settings;
  settings.on_no_convergence = pb::NO_CONVERGENCE_THROTTLE;
  const MigrationForecast told =
      forecast(settings, 256 * kMebibyte, DirtyHabit::even({256 * kMebibyte, 64 * kMebibyte}),
               64 * kMebibyte);
  EXPECT_EQ(told.ends_with, PrecopyDecision::kSwitch);
  EXPECT_GE(told.throttle_percent, 20u);
  EXPECT_LT(told.throttle_percent, 99u);
  EXPECT_LE(told.downtime, settings.downtime_limit);
}

TEST(Forecast, NoLinkIsFasterThanTheBandwidthLimit) {
  PrecopySettings settings;
  settings.bandwidth_bytes_per_second = 64 * kMebibyte;
  const MigrationForecast told = forecast(settings, 256 * kMebibyte, DirtyHabit(), 256 * kMebibyte);
  EXPECT_EQ(told.total, 4 * kSecond + 20 * kMillisecond);
}

}  // namespace
}  // namespace failsim
