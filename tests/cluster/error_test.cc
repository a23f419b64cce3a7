#include "cluster/base/error.h"

#include <gtest/gtest.h>

namespace failsim {
namespace {

TEST(Errors, AreDeclaredOnceByTheirNumbers) {
  std::int64_t last = -1;
  for (const DeclaredError& error : declared_errors()) {
    EXPECT_GT(static_cast<std::int64_t>(error.code), last) << error.name;
    last = static_cast<std::int64_t>(error.code);
    EXPECT_EQ(code_name(error.code), error.name);
    EXPECT_EQ(code_named(error.name), error.code);
    EXPECT_TRUE(error.meaning.ends_with('.')) << error.name;
  }
}

TEST(Errors, OfOtherNumbersHaveThoseAsTheirNames) {
  EXPECT_EQ(code_name(static_cast<Code>(5006)), "ERROR_5006");
  EXPECT_EQ(exit_code(static_cast<Code>(5006)), 1);
  EXPECT_EQ(http_status(static_cast<Code>(5006)), 409u);
}

TEST(Errors, AreFoundByName) {
  EXPECT_EQ(code_name(Code::kNodeNotAvailable), "ERROR_NODE_NOT_AVAILABLE");
  EXPECT_EQ(code_named("ERROR_NODE_NOT_AVAILABLE"), Code::kNodeNotAvailable);
  EXPECT_EQ(code_named("ERROR_NONSENSE"), std::nullopt);
}

}  // namespace
}  // namespace failsim
