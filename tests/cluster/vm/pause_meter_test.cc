#include "cluster/vm/pause_meter.h"

#include <gtest/gtest.h>

#include "cluster/vm/storage_watch.h"

namespace failsim {
namespace {

constexpr Duration kMs = kMillisecond;

class Pauses : public testing::Test {
 protected:
  Pauses() { meter.execute(0); }

  void write(Time from, Time to) {
    meter.begin_write(from);
    meter.end_write(to);
  }
  // Returns the ended pauses in milliseconds.
  std::vector<std::tuple<pb::Outage::Cause, Time, Time>> ended() const {
    std::vector<std::tuple<pb::Outage::Cause, Time, Time>> found;
    for (const pb::Outage& one : reported) {
      if (one.end_ns() != 0)
        found.emplace_back(one.cause(), one.start_ns() / kMs, one.end_ns() / kMs);
    }
    return found;
  }
  using Ended = std::vector<std::tuple<pb::Outage::Cause, Time, Time>>;

  PauseRules rules{.wait_threshold = 2000 * kMs};
  std::vector<pb::Outage> reported;
  PauseMeter meter{rules, [this](const pb::Outage& pause) { reported.push_back(pause); }};
};

TEST_F(Pauses, AWaitBelowTheThresholdIsNone) {
  for (Time at = 0; at < 20'000 * kMs; at += 2000 * kMs) write(at, at + 1999 * kMs);
  EXPECT_TRUE(reported.empty());
}

TEST_F(Pauses, AGuestIsShortOfPagesWhileItWaitsForThemMostOfTheTime) {
  Time now = 0;
  const auto run_for_10_s = [&](Duration wait) {
    for (const Time end = now + 10'000 * kMs; now < end; now += 100 * kMs) {
      meter.begin_page_wait(now);
      meter.end_page_wait(now + wait);
      write(now + 99 * kMs, now + 99 * kMs);
    }
  };
  run_for_10_s(40 * kMs);
  EXPECT_FALSE(meter.is_short_of_pages(now));
  run_for_10_s(90 * kMs);
  EXPECT_TRUE(meter.is_short_of_pages(now));
  EXPECT_FALSE(meter.is_short_of_pages(now + 3000 * kMs));
  EXPECT_TRUE(reported.empty());
}

TEST_F(Pauses, OnlyAnOperatorsStopChangesSinceWhenTheGuestRuns) {
  meter.begin_service(10 * kMs);
  meter.stop(pb::Outage::STORAGE, 20 * kMs);
  meter.begin_service(30 * kMs);
  EXPECT_EQ(meter.running_ns(), 10 * kMs);
  meter.excuse(40 * kMs);
  EXPECT_EQ(meter.running_ns(), 0);
  meter.begin_service(50 * kMs);
  EXPECT_EQ(meter.running_ns(), 50 * kMs);
}

TEST_F(Pauses, ALongWaitIsReportedWhileItLastsAndCountsFromItsBeginning) {
  meter.begin_write(100 * kMs);
  meter.execute(2100 * kMs);
  ASSERT_EQ(reported.size(), 1U);
  EXPECT_TRUE(reported[0].is_wait());
  meter.end_write(5000 * kMs);
  write(5010 * kMs, 5011 * kMs);
  EXPECT_EQ(ended(), Ended({{pb::Outage::STORAGE, 100, 5000}}));
}

TEST_F(Pauses, ASlowDiskIsOnePause) {
  for (Time at = 1000 * kMs; at < 10'000 * kMs; at += 3000 * kMs) write(at, at + 2990 * kMs);
  write(10'000 * kMs, 10'001 * kMs);
  EXPECT_EQ(ended(), Ended({{pb::Outage::STORAGE, 1000, 9990}}));
}

TEST_F(Pauses, WaitsForPagesAddUpUntilAWriteCompletes) {
  for (Time at = 100 * kMs; at < 3100 * kMs; at += 1000 * kMs) {
    meter.begin_page_wait(at);
    meter.end_page_wait(at + 900 * kMs);
  }
  write(3000 * kMs, 3001 * kMs);
  write(3010 * kMs, 3011 * kMs);
  EXPECT_EQ(ended(), Ended({{pb::Outage::PAGE_WAIT, 100, 3001}}));
}

TEST_F(Pauses, AFrozenHostDoesNotBlameItsDisk) {
  meter.begin_write(100 * kMs);
  meter.stop(pb::Outage::HOST_FROZEN, 101 * kMs);
  meter.execute(9000 * kMs);
  meter.end_write(9001 * kMs);
  EXPECT_EQ(ended(), Ended({{pb::Outage::HOST_FROZEN, 101, 9000}}));
}

TEST_F(Pauses, TheJournalGetsAPauseUntilAWriteWithItHasCompleted) {
  meter.stop(pb::Outage::LEASE_EXPIRED, 100 * kMs);
  meter.execute(200 * kMs);
  meter.begin_write(200 * kMs);
  EXPECT_EQ(meter.progress(1, 200 * kMs, kMs).pauses_size(), 1);
  EXPECT_EQ(meter.progress(1, 300 * kMs, kMs).pauses_size(), 1);
  meter.end_write(301 * kMs);
  EXPECT_EQ(meter.progress(1, 400 * kMs, kMs).pauses_size(), 0);
}

TEST_F(Pauses, ANodeReportsSilenceAfterTheThresholdUnlessItWasFrozen) {
  std::vector<std::int64_t> silences;
  StorageWatch watch(rules, [&](const StorageSilence& one) { silences.push_back(one.since_ns); });
  ASSERT_TRUE(watch.look(100 * kMs));
  watch.froze(101 * kMs);
  watch.probed(true, 9000 * kMs);
  EXPECT_TRUE(silences.empty());
  ASSERT_TRUE(watch.look(10'000 * kMs));
  EXPECT_FALSE(watch.look(12'000 * kMs));
  EXPECT_EQ(silences, std::vector<std::int64_t>{10'000 * kMs});
}

}  // namespace
}  // namespace failsim
