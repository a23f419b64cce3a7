// The checkers of nodes in trouble can fail: each is shown a history that breaks its rule, and one
// that does not.

#include "tools/check/invariants/trouble.h"

#include "tests/tools/check/findings_story.h"

namespace failsim::invariants {
namespace {

class InTrouble : public FindingsStory {
 protected:
  void SetUp() override { troubles_.formed(4); }

  Troubles troubles_;
};

TEST_F(InTrouble, ANodeInQuarantineMayNotBeUp) {
  troubles_.quarantined("node-4", 3600, 0, findings_);
  troubles_.is_up("node-4", 100 * kSecond, findings_);
  EXPECT_EQ(found("S32"), 1u);
}

TEST_F(InTrouble, WhenTheTimeIsOverOrAClientLetsItItMay) {
  troubles_.quarantined("node-4", 3600, 0, findings_);
  troubles_.is_up("node-4", 3600 * kSecond, findings_);
  troubles_.quarantined("node-4", 0xFFFFFFFF, 3601 * kSecond, findings_);
  troubles_.cleared("node-4");
  troubles_.is_up("node-4", 3602 * kSecond, findings_);
  EXPECT_TRUE(clean());
  EXPECT_TRUE(was_tested("S32"));
}

TEST_F(InTrouble, OfFourNodesOneMayBeInQuarantine) {
  troubles_.quarantined("node-4", 3600, 0, findings_);
  EXPECT_TRUE(clean());
  troubles_.quarantined("node-3", 3600, kSecond, findings_);
  EXPECT_EQ(found("S32"), 1u);
}

TEST_F(InTrouble, NothingIsTakenFromAnIsolatedNode) {
  troubles_.isolated("node-4");
  troubles_.failed_over("VM web", "node-3", findings_);
  EXPECT_TRUE(clean());
  EXPECT_TRUE(was_tested("S33"));
  troubles_.failed_over("VM web", "node-4", findings_);
  EXPECT_EQ(found("S33"), 1u);
  troubles_.not_isolated("node-4");
  troubles_.failed_over("VM db", "node-4", findings_);
  EXPECT_EQ(found("S33"), 1u);
}

TEST_F(InTrouble, WhatAFormerProcessHasLeftMayBeTaken) {
  troubles_.owned("VM web");
  troubles_.joined("node-4");
  troubles_.owned("VM db");
  troubles_.isolated("node-4");
  troubles_.failed_over("VM web", "node-4", findings_);
  EXPECT_TRUE(clean());
  troubles_.failed_over("VM db", "node-4", findings_);
  EXPECT_EQ(found("S33"), 1u);
}

}  // namespace
}  // namespace failsim::invariants
