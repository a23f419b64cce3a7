#include "node/api/request_coalescer.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace failsim::node {
namespace {

class RequestCoalescerTest : public testing::Test {
 protected:
  void ask(const std::string& what) {
    answers_.ask(
        what, [this](Respond respond) { made_.push_back(std::move(respond)); },
        [this](const HttpResponse& answer) { got_.push_back(answer.body.text()); });
  }

  std::vector<Respond> made_;  // asked to be made, to be answered by the test
  std::vector<std::string> got_;
  RequestCoalescer answers_;
};

TEST_F(RequestCoalescerTest, WhoAsksWhileOneIsMadeGetsTheNextTogetherWithTheOthers) {
  for (int i = 0; i < 3; ++i) ask("vms");
  ASSERT_EQ(made_.size(), 1u);
  made_[0]({200, "old"});
  EXPECT_EQ(got_, std::vector<std::string>{"old"});
  ASSERT_EQ(made_.size(), 2u);
  made_[1]({200, "new"});
  EXPECT_EQ(got_, (std::vector<std::string>{"old", "new", "new"}));
  ask("vms");
  EXPECT_EQ(made_.size(), 3u) << "nothing is kept for those who come later";
}

TEST_F(RequestCoalescerTest, DifferentAnswersDoNotWaitForEachOther) {
  ask("vms");
  ask("tasks");
  ASSERT_EQ(made_.size(), 2u);
  made_[1]({200, "tasks"});
  EXPECT_EQ(got_, std::vector<std::string>{"tasks"});
}

}  // namespace
}  // namespace failsim::node
