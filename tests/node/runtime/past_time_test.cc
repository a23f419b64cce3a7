#include "node/base/past_time.h"

#include <random>

#include <gtest/gtest.h>

#include "cluster/base/time.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

std::string past_time_at_noon(const std::string& text) {
  const Result<std::int64_t> time = parse_past_time(text, 1'767'268'800 * kSecond);
  return time ? rfc3339_utc(time.value()) : "refused";
}

TEST(PastTime, IsADurationATimeOfDayOrADate) {
  EXPECT_EQ(past_time_at_noon("10m"), "2026-01-01T11:50:00.000Z");
  EXPECT_EQ(past_time_at_noon("9:02:10.5"), "2026-01-01T09:02:10.500Z");
  EXPECT_EQ(past_time_at_noon("23:59"), "2025-12-31T23:59:00.000Z");
  EXPECT_EQ(past_time_at_noon("05:00-06:00"), "2026-01-01T11:00:00.000Z");
  EXPECT_EQ(past_time_at_noon("2024-02-29"), "2024-02-29T00:00:00.000Z");
  EXPECT_EQ(past_time_at_noon("2026-01-01 00:30+01:00"), "2025-12-31T23:30:00.000Z");
  for (const char* text :
       {"", "soon", "-5m", "24:00", "12:00:", "12:00x", "2025-02-29", "9999-01-01"})
    EXPECT_EQ(past_time_at_noon(text), "refused") << text;
}

TEST(PastTime, ReadsTheTimeOfAnyEvent) {
  std::mt19937_64 random(1);
  for (int i = 0; i < 1000; ++i) {
    const std::string text = rfc3339_utc(static_cast<std::int64_t>(random() >> 2));
    EXPECT_EQ(past_time_at_noon(text), text);
  }
}

}  // namespace
}  // namespace failsim::node
