#include "tools/base/readable.h"

#include <gtest/gtest.h>

namespace failsim::cli {
namespace {

std::string readable_line(const std::string& key, const json::value& value) {
  return label_of(key) + ": " + readable(key, value);
}

TEST(Readable, TheNameOfAFieldDeclaresItsUnit) {
  EXPECT_EQ(readable_line("memory_in_use_bytes", 1 << 30), "memory in use: 1 GiB");
  EXPECT_EQ(readable_line("bytes_sent", 2048), "sent: 2 KiB");
  EXPECT_EQ(readable_line("dirty_bytes_per_second", 20 << 20), "dirty rate: 20 MiB/s");
  EXPECT_EQ(readable_line("downtime_ms", 2500), "downtime: 2.5 s");
  EXPECT_EQ(readable_line("percent_complete", 40), "complete: 40 %");
  EXPECT_EQ(readable_line("vms", 3), "vms: 3");
  EXPECT_EQ(readable_line("bytes", 1024), "bytes: 1 KiB");
}

TEST(Readable, FlagsTimesAndEmptyValuesAreWords) {
  EXPECT_EQ(readable("is_core", false), "no");
  EXPECT_EQ(readable("size_bytes", nullptr), "-");
  EXPECT_EQ(readable("switch", ""), "-");
  EXPECT_EQ(readable("epoch", "1.205"), "205 (recovery epoch 1)");
  EXPECT_EQ(readable("booted", "2026-12-22T00:30:09.123Z"), "2026-12-22 00:30:09 UTC");
  EXPECT_EQ(readable("elapsed_time", "00000000000002.500000:000"), "2.5 s");
  EXPECT_EQ(first_names({"a", "b", "c", "d"}, 2), "a, b and 2 more");
}

}  // namespace
}  // namespace failsim::cli
