#include "tools/check/invariants/resource.h"

#include <gtest/gtest.h>

#include "tests/tools/check/findings_story.h"
#include "tools/check/invariants/policy.h"

namespace failsim::invariants {
namespace {

class ResourceStory : public FindingsStory {
 protected:
  ResourceStory() {
    resources.added("disk");
    resources.added("site");
    resources.depends("site", "disk", false);
  }
  void becomes(const std::string& resource, const std::string& from, const std::string& to,
               std::int64_t at = 0) {
    resources.state(resource, "shop", from, to, at, findings_);
  }
  // Online, Failed and online again.
  void fails_once(std::int64_t at) {
    becomes("disk", "Online", "Failed", at);
    becomes("disk", "Failed", "OnlinePending", at + kSecond);
    becomes("disk", "OnlinePending", "Online", at + 2 * kSecond);
  }
  Resources resources;
};

TEST_F(ResourceStory, OnlineBeforeWhatItDependsOnIsFound) {
  becomes("site", "OnlinePending", "Online");
  EXPECT_EQ(found("S29"), 1u);
}

TEST_F(ResourceStory, OfflineAfterWhatItDependsOnIsFound) {
  becomes("disk", "OnlinePending", "Online");
  becomes("site", "OnlinePending", "Online");
  EXPECT_TRUE(clean());
  becomes("disk", "Online", "OfflinePending");
  EXPECT_EQ(found("S29"), 1u);
}

TEST_F(ResourceStory, ADependencyThatIsOverBindsNobody) {
  resources.depends("site", "disk", true);
  becomes("site", "OnlinePending", "Online");
  EXPECT_TRUE(clean());
}

TEST_F(ResourceStory, ALowerThresholdDoesNotRevokeAGrantedRestart) {
  becomes("disk", "Online", "Failed", kSecond);
  resources.property("disk", "RestartThreshold", "0");
  becomes("disk", "Failed", "OnlinePending", 2 * kSecond);
  EXPECT_TRUE(clean());
  fails_once(10 * kSecond);
  EXPECT_EQ(found("S30"), 1u);
}

TEST_F(ResourceStory, OneRestartMoreThanItsThresholdIsFound) {
  resources.property("disk", "RestartThreshold", "2");
  fails_once(10 * kSecond);
  fails_once(20 * kSecond);
  EXPECT_TRUE(clean());
  fails_once(30 * kSecond);
  EXPECT_EQ(found("S30"), 1u);
}

TEST_F(ResourceStory, RestartsCountAnewOnAnotherNodeAndAfterThePeriod) {
  resources.property("disk", "RestartThreshold", "1");
  fails_once(10 * kSecond);
  resources.moved("shop");
  fails_once(20 * kSecond);
  fails_once(20 * kSecond + kHour);
  EXPECT_TRUE(clean());
}

class PreemptionStory : public FindingsStory {
 protected:
  PreemptionStory() {
    policies.created("web", "node-1");
    policies.created("db", "node-2");
  }
  Policies policies;
};

TEST_F(PreemptionStory, AVmThatIsStoppedForOneOfNoHigherPriorityIsFound) {
  policies.property("group/db", "Priority", "1000");
  policies.preempted("db", "web", findings_);
  EXPECT_TRUE(clean());
  policies.preempted("web", "db", findings_);
  EXPECT_EQ(found("S31"), 1u);
}

}  // namespace
}  // namespace failsim::invariants
