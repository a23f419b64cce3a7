// The input of self_test.py.
#include <gtest/gtest.h>

TEST(Sample, Passes) {
  EXPECT_FALSE(IsSkipped());
}

TEST(Sample, Skips) {
  GTEST_SKIP() << "No <tape>\ndrive.";
}

TEST(Silent, Skips) {
  GTEST_SKIP();
}
