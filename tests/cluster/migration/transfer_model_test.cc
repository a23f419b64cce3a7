#include "cluster/migration/transfer_model.h"

#include <gtest/gtest.h>

#include "cluster/base/units.h"
#include "cluster/migration/deadlines.h"
#include "cluster/migration/dirty_pieces.h"

namespace failsim {
namespace {

using Action = TransferModel::Action;

// The link carries 50 MiB/s, so a part has 1 MiB and the memory takes two seconds.
class SteppedTransfer : public testing::Test {
 protected:
  static constexpr std::uint64_t kRate = 50 * kMebibyte;
  static constexpr std::uint64_t kMemory = 100 * kMebibyte;

  SteppedTransfer() {
    model.set_rate(kRate, now);
    model.begin_round(TransferModel::Round::kPreCopy, memory, now);
  }

  // Steps the model until it does something other than send or wait, or until `limit`.
  TransferModel::Step run(Time limit = kNever) {
    for (;;) {
      const TransferModel::Step step = model.next(now, memory, may_send ? model.usual_part() : 0);
      if (step.action == Action::kSend) {
        if (is_acknowledged) model.acknowledge(step.bytes, now);
        continue;
      }
      if (step.action != Action::kWait) return step;
      now = std::min(step.until, limit);
      if (step.until > limit) return step;
    }
  }

  Time now = 0;
  bool is_acknowledged = true;
  bool may_send = true;
  DirtyPieces memory{DirtyHabit(), kMemory};
  TransferModel model;
};

TEST_F(SteppedTransfer, ARoundTakesAsLongAsItsBytesNeedOnTheLink) {
  const TransferModel::Step step = run();
  EXPECT_EQ(step.action, Action::kEndRound);
  EXPECT_EQ(step.round.bytes_sent, kMemory);
  EXPECT_EQ(step.round.duration, 2 * kSecond);
}

TEST_F(SteppedTransfer, NoByteLeavesAheadOfTheLink) {
  run(kPartTime - 1);
  EXPECT_EQ(model.sent_bytes(), 0U);
  EXPECT_EQ(model.unsent_bytes(memory), kMemory);
}

TEST_F(SteppedTransfer, ANewRateAppliesToThePartOnTheLink) {
  run(kSecond + kPartTime / 2);
  model.set_rate(kRate / 4, now);
  EXPECT_EQ(run().round.duration, 5 * kSecond - 3 * kPartTime / 2);
}

TEST_F(SteppedTransfer, WithoutAcknowledgementsItStopsAtItsWindowAndTimesOut) {
  is_acknowledged = false;
  EXPECT_EQ(run().action, Action::kTimeOut);
  EXPECT_EQ(now, kPartTime + kStreamSilenceLimit);
  EXPECT_EQ(model.sent_bytes(), 13 * kMebibyte);
  EXPECT_EQ(model.acknowledged_bytes(), 0U);
}

TEST_F(SteppedTransfer, OnlyTheLastAcknowledgementEndsARound) {
  run(2 * kSecond - 1);
  is_acknowledged = false;
  EXPECT_EQ(run(10 * kSecond).action, Action::kWait);
  EXPECT_EQ(model.sent_bytes(), kMemory);
  model.acknowledge(kMebibyte, now);
  EXPECT_EQ(run().round.duration, 10 * kSecond);
}

TEST_F(SteppedTransfer, ASourceThatWasFrozenDoesNotTimeOutAtOnce) {
  is_acknowledged = false;
  run(3 * kPartTime);
  now += 2 * kStreamSilenceLimit;
  const Time thawed_at = now;
  EXPECT_EQ(model.next(now, memory, kMebibyte).action, Action::kSend);
  EXPECT_EQ(model.next(now, memory, kMebibyte).until, thawed_at);
  EXPECT_EQ(run(thawed_at + kSecond).action, Action::kWait);
}

TEST_F(SteppedTransfer, TheLastRoundEndsWhenItsLastPartHasLeft) {
  model.begin_round(TransferModel::Round::kLast, memory, now);
  run(2 * kSecond - 1);
  is_acknowledged = false;
  EXPECT_EQ(run().action, Action::kEndRound);
  EXPECT_EQ(now, 2 * kSecond);
}

TEST_F(SteppedTransfer, ASuspensionIsNotPartOfTheRoundsDuration) {
  run(kSecond);
  may_send = false;
  EXPECT_EQ(run().action, Action::kStandBy);
  now += 7 * kSecond;
  may_send = true;
  const RoundEnd round = run().round;
  EXPECT_EQ(round.bytes_sent, kMemory);
  EXPECT_EQ(round.duration, 2 * kSecond);
  EXPECT_EQ(round.suspended, 7 * kSecond);
}

TEST(ModelledMemory, SendsItsWorkingSetLast) {
  DirtyPieces memory(DirtyHabit::even({kGibibyte, kMebibyte}), 9 * kMebibyte);
  memory.begin_round();
  EXPECT_EQ(memory.take(8 * kMebibyte), 8 * kMebibyte);
  memory.execute(kSecond);
  std::uint64_t rest = 0;
  while (const std::uint64_t bytes = memory.take(kMebibyte)) rest += bytes;
  EXPECT_EQ(rest, kMebibyte);
  EXPECT_EQ(memory.dirty_bytes(), 0U);
}

}  // namespace
}  // namespace failsim
