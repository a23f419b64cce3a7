// What a shell offers when somebody presses Tab; without a cluster, for that is what is declared.
#include "tools/cli/complete.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/temporary_directory.h"

namespace failsim::cli {
namespace {

using Words = std::vector<std::string>;

bool offers(const Words& typed, const std::string& word) {
  const Words found = completions(typed);
  return std::find(found.begin(), found.end(), word) != found.end();
}

TEST(Completion, BeginsWithTheVerbs) {
  EXPECT_TRUE(offers({}, "migrate"));
  EXPECT_TRUE(offers({""}, "vm"));
  EXPECT_EQ(completions({"migr"}), Words{"migrate"});
  EXPECT_EQ(completions({"vm", "turn"}), Words{"turn-off"});
  EXPECT_TRUE(offers({"--output", "json", "vm", ""}, "create"));
}

TEST(Completion, KnowsTheOptionsAndTheirWords) {
  EXPECT_TRUE(offers({"migrate", "web", "--"}, "--bandwidth"));
  EXPECT_FALSE(offers({"vm", "list", "--"}, "--bandwidth"));
  EXPECT_TRUE(offers({"migrate", "web", "--on-no-convergence", ""}, "post-copy"));
  EXPECT_EQ(completions({"--output", "j"}), Words{"json"});
}

TEST(Completion, KnowsFaultsAndProperties) {
  EXPECT_TRUE(offers({"fault", "inject", "link-c"}, "link-cut"));
  EXPECT_TRUE(offers({"property", "get", "cluster", "Same"}, "SameSubnetDelay"));
  EXPECT_TRUE(offers({"property", "set", "vm/web", ""}, "OfflineAction"));
}

TEST(Completion, OffersNothingWhereNobodyAnswers) {
  const TemporaryDirectory empty;
  EXPECT_TRUE(completions({"--dir", empty.path(), "migrate", "web", "--to", ""}).empty());
}

}  // namespace
}  // namespace failsim::cli
