#include "cluster/base/units.h"

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

TEST(Units, SizesAreNumbersWithAUnit) {
  EXPECT_EQ(parse_size("256MiB").value(), std::uint64_t{256} << 20);
  EXPECT_EQ(parse_size("4GiB").value(), std::uint64_t{4} << 30);
  EXPECT_EQ(parse_size("4 KiB").value(), 4096u);
  EXPECT_EQ(parse_size("12").value(), 12u);
  for (const char* text : {"512M", "512MB", "512mib", "0.5GiB", "0.5 gb"}) {
    EXPECT_EQ(parse_size(text).value(), std::uint64_t{512} << 20) << text;
  }
  EXPECT_EQ(parse_size("1.5GiB").value(), std::uint64_t{1536} << 20);
  EXPECT_EQ(parse_size("0").value(), 0u);
  EXPECT_EQ(parse_size("1024TiB").value(), kMaximumSize);
}

TEST(Units, RatesAreSizesASecond) {
  EXPECT_EQ(parse_rate("20MiB/s").value(), std::uint64_t{20} << 20);
  EXPECT_EQ(parse_rate("20MiB").value(), std::uint64_t{20} << 20);
  EXPECT_FALSE(parse_rate("20MiB/h"));
}

TEST(Units, DurationsNeedAUnit) {
  EXPECT_EQ(parse_duration("300ms").value(), 300 * kMillisecond);
  EXPECT_EQ(parse_duration("2s").value(), 2 * kSecond);
  EXPECT_EQ(parse_duration("5min").value(), 300 * kSecond);
  EXPECT_EQ(parse_duration("0").value(), 0);
  EXPECT_FALSE(parse_duration("300"));
}

TEST(Units, DurationsMayHavePartsFromLongToShort) {
  EXPECT_EQ(parse_duration("1h30m").value(), 5400 * kSecond);
  EXPECT_EQ(parse_duration("1min 2.5s").value(), 62'500 * kMillisecond);
  for (const char* text : {"30m1h", "1h1h", "1h30", "1h30m5", "1h-5m", "365d1s"}) {
    EXPECT_FALSE(parse_duration(text)) << text;
  }
}

TEST(Units, WhatIsWrittenReadsBackToTheSame) {
  Random random(11);
  for (int i = 0; i < 10'000; ++i) {
    const std::uint64_t bytes = random.next() % kMaximumSize >> random.below(50);
    EXPECT_EQ(parse_size(exact_size(bytes)).value(), bytes);
    EXPECT_EQ(parse_rate(exact_rate(bytes)).value(), bytes);
    const auto time = static_cast<Duration>(random.next() % kMaximumDuration >> random.below(50));
    EXPECT_EQ(parse_duration(exact_duration(time)).value(), time);
  }
}

TEST(Units, WhatIsNegativeAbsurdOrNoNumberIsRefusedWithASentence) {
  for (const char* text :
       {"-5MiB", "-1", "1025TiB", "99999999999999999999", "18446744073709551615", "", "MiB",
        "5 MiB MiB", "1,5GiB", ".5GiB", "5MiBB", "0x10", "1e9", "+5", "5\n"}) {
    const Result<std::uint64_t> size = parse_size(text);
    ASSERT_FALSE(size) << text;
    EXPECT_EQ(size.error().code, Code::kInvalidParameter) << text;
    EXPECT_EQ(size.error().message.back(), '.') << text;
    EXPECT_FALSE(size.error().next.empty()) << text;
  }
  EXPECT_FALSE(parse_duration("-2s"));
  EXPECT_FALSE(parse_duration("366d"));
}

TEST(Units, CountsLieInTheirRange) {
  EXPECT_EQ(parse_count("3", 1, 64).value(), 3u);
  for (const char* text : {"0", "65", "3x", "", "-3", "3.0", " 3"}) {
    EXPECT_FALSE(parse_count(text, 1, 64)) << text;
  }
}

TEST(Units, ShownAsAPersonReadsThem) {
  EXPECT_EQ(show_size(0), "0 B");
  EXPECT_EQ(show_size(1536), "1.5 KiB");
  EXPECT_EQ(show_size(std::uint64_t{256} << 20), "256 MiB");
  EXPECT_EQ(show_rate(std::uint64_t{1} << 30), "1 GiB/s");
  EXPECT_EQ(show_size(~std::uint64_t{0}), "16777215 TiB");
  EXPECT_EQ(show_duration_ms(45), "45 ms");
  EXPECT_EQ(show_duration_ms(2500), "2.5 s");
  EXPECT_EQ(show_duration_ms(5'400'000), "1.5 h");
}

TEST(Units, LongOrStrangeTextIsShortenedInMessages) {
  EXPECT_LT(shortened(std::string(10'000, 'x')).size(), 80u);
  EXPECT_EQ(shortened("a\nb\x1b[2J"), "a?b?[2J");
}

TEST(Nearest, FindsASlipOfTheFingerAndNothingFarAway) {
  constexpr std::string_view kWords[] = {"kill", "freeze", "link-delay"};
  EXPECT_EQ(nearest("kil", kWords), "kill");
  EXPECT_EQ(nearest("frezee", kWords), "freeze");
  EXPECT_EQ(nearest("Kill", kWords), "kill");
  EXPECT_EQ(nearest("linkdelay", kWords), "link-delay");
  EXPECT_EQ(nearest("something else", kWords), "");
  EXPECT_EQ(nearest(std::string(10'000, 'k'), kWords), "");
}

TEST(Units, ANameIsQuotedSoThatAShellLeavesItAlone) {
  EXPECT_EQ(quoted_name("a b"), "\"a b\"");
  EXPECT_EQ(quoted_name("hi!you"), "'hi!you'");
}

}  // namespace
}  // namespace failsim
