#include "cluster/migration/transfer_rate.h"

#include <gtest/gtest.h>

#include "cluster/base/units.h"

namespace failsim {
namespace {

TEST(Rate, IsBytesPerSecondAndNothingWithoutTime) {
  EXPECT_EQ(rate_of(kGibibyte, kSecond), kGibibyte);
  EXPECT_EQ(rate_of(kGibibyte, 500 * kMillisecond), 2 * kGibibyte);
  EXPECT_EQ(rate_of(kGibibyte, 0), 0u);
  EXPECT_EQ(rate_of(~std::uint64_t{0}, 1), ~std::uint64_t{0});
}

TEST(TimeToSend, RoundsUpAndKnowsNoRate) {
  EXPECT_EQ(time_to_send(0, 0), 0);
  EXPECT_EQ(time_to_send(1, 0), kNever);
  EXPECT_EQ(time_to_send(1, 3), 333'333'334);
  EXPECT_EQ(time_to_send(64 * kMebibyte, 128 * kMebibyte), 500 * kMillisecond);
}

TEST(BytesIn, IsTheOtherWayRoundAndDoesNotOverflow) {
  EXPECT_EQ(bytes_in(500 * kMillisecond, 128 * kMebibyte), 64 * kMebibyte);
  EXPECT_EQ(bytes_in(-1, kGibibyte), 0u);
  EXPECT_EQ(bytes_in(kNever, ~std::uint64_t{0}), ~std::uint64_t{0});
}

TEST(Add, StopsAtNever) {
  EXPECT_EQ(add(1, 2), 3);
  EXPECT_EQ(add(kNever, kSecond), kNever);
  EXPECT_EQ(add(kNever - 1, 2), kNever);
}

}  // namespace
}  // namespace failsim
