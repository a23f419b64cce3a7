#include "tools/windows/gateway/wsman/xpress.h"

#include <gtest/gtest.h>

#include "tests/tools/windows/xpress_sample.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kAmpleBytes = 1'000'000;

TEST(Xpress, DecodesCompressedAndUncompressedBlocksInOneStream) {
  EXPECT_EQ(from_xpress(xpress_sample() + to_xpress("|") + xpress_sample(), kAmpleBytes),
            xpress_sample_text() + "|" + xpress_sample_text());
}

TEST(Xpress, AHeaderHasEachSizeMinusOne) {
  EXPECT_EQ(to_xpress("abc"), std::string("\2\0\2\0abc", 7));
  EXPECT_EQ(to_xpress(""), "");
  const std::string full(65536, 'x');
  EXPECT_EQ(to_xpress(full + "y"), "\xff\xff\xff\xff" + full + std::string(4, '\0') + "y");
}

TEST(Xpress, RefusesAStreamThatIsCutShort) {
  const std::string stream = xpress_sample();
  for (std::size_t size = 1; size < stream.size(); ++size) {
    EXPECT_EQ(from_xpress(stream.substr(0, size), kAmpleBytes), std::nullopt) << size;
  }
}

TEST(Xpress, RefusesAMatchThatRunsPastTheEndOfItsBlock) {
  std::string stream = xpress_sample();
  --stream[1];  // The original size is now 256 bytes less.
  EXPECT_EQ(from_xpress(stream, kAmpleBytes), std::nullopt);
}

TEST(Xpress, RefusesAStreamThatExpandsPastTheLimit) {
  const std::string twice = xpress_sample() + xpress_sample();
  EXPECT_NE(from_xpress(twice, 2 * xpress_sample_text().size()), std::nullopt);
  EXPECT_EQ(from_xpress(twice, (2 * xpress_sample_text().size()) - 1), std::nullopt);
}

}  // namespace
}  // namespace failsim::remote
