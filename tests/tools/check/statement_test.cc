// The checker of what people are told can fail: it is shown statements that stay untrue, and ones
// that are so or were so a moment ago.
#include "tools/check/invariants/statement.h"

#include "cluster/proto/state.pb.h"
#include "cluster/vm/vm_state.h"
#include "tests/tools/check/findings_story.h"

namespace failsim::invariants {
namespace {

constexpr std::uint32_t kRunning = static_cast<std::uint32_t>(VmState::kRunning);
constexpr std::uint32_t kOff = static_cast<std::uint32_t>(VmState::kTurnedOff);
constexpr Time kLong = 60 * kSecond;

class StatementStory : public FindingsStory {
 protected:
  StatementStory() {
    statements_.formed({1, 2, 3});
    statements_.times(1 * kSecond, 1 * kSecond);
    for (const NodeId node : {1U, 2U, 3U}) {
      statements_.runs(node, true);
      statements_.leased(node, kNever);
    }
    statements_.executes("web", 2, kNever);
  }

  // What is so while nothing is broken.
  static Statement truth() {
    return {true,
            1,
            {{1, pb::NODE_UP}, {2, pb::NODE_UP}, {3, pb::NODE_UP}},
            {{"web", kRunning, 2, false}, {"db", kOff, 3, false}}};
  }
  // Said again and again for so long.
  void say(const Statement& statement, Duration length) {
    for (const Time end = now_ + length; now_ < end; now_ += kSecond / 2) {
      statements_.told(statement, now_, findings_);
    }
  }

  Statements statements_;
  Time now_ = 0;
};

TEST_F(StatementStory, WhatIsSoMayBeSaid) {
  say(truth(), kLong);
  EXPECT_TRUE(clean());
  EXPECT_TRUE(was_tested("S25"));
}

TEST_F(StatementStory, ADeadNodeMayBeCalledUpForAMoment) {
  statements_.died(2);
  say(truth(), 5 * kSecond);
  EXPECT_TRUE(clean());
}

TEST_F(StatementStory, ADeadNodeThatStaysUpIsFound) {
  statements_.died(3);
  say(truth(), kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, AVmThatIsSaidToRunAndDoesNotIsFound) {
  statements_.stops("web", 2);
  say(truth(), kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, AVmThatIsSaidToStandStillMayDoSo) {
  statements_.stops("web", 2);
  Statement frozen = truth();
  frozen.vms.front().stands_still = true;
  say(frozen, kLong);
  EXPECT_TRUE(clean());
}

TEST_F(StatementStory, AVmThatRunsElsewhereIsFound) {
  statements_.stops("web", 2);
  statements_.executes("web", 3, kNever);
  say(truth(), kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, AVmThatIsSaidToBeOffAndRunsIsFound) {
  statements_.executes("db", 3, kNever);
  say(truth(), kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, NoQuorumWhileTheClusterWorksIsFound) {
  Statement wrong = truth();
  wrong.has_quorum = false;
  say(wrong, kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, AQuorumOfTheDeadIsFound) {
  statements_.died(2);
  statements_.died(3);
  Statement wrong = truth();
  wrong.nodes.clear();
  wrong.vms.clear();
  say(wrong, kLong);
  EXPECT_TRUE(found("S25"));
}

TEST_F(StatementStory, ASilenceIsNoStatement) {
  statements_.died(3);
  for (int i = 0; i < 10; ++i) {
    say(truth(), 5 * kSecond);
    now_ += 5 * kSecond;
  }
  EXPECT_TRUE(clean());
}

}  // namespace
}  // namespace failsim::invariants
