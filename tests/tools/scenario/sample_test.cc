// How polled samples and events of real processes are interpreted.
#include "tools/scenario/processes/sample.h"

#include <gtest/gtest.h>

#include "cluster/vm/vm_state.h"
#include "tools/scenario/processes/past_values.h"

namespace failsim::cli {
namespace {

class PolledSample : public testing::Test {
 protected:
  PolledSample() {
    sample_.nodes[1] = {{true, true, true, 1}, true, true};
    sample_.nodes[2] = {{true, true, false, 1}, true, true};
    sample_.is_state_current = true;
    web_.set_name("web");
    web_.set_guest_name("former-name");
    web_.set_owner(2);
    web_.set_state(static_cast<std::uint32_t>(VmState::kRunning));
  }
  bool executes_after(Duration quiet_for, const GuestAssumption& assumption = {}) {
    sample_.last_executed_at["former-name"] = sample_.taken_at - quiet_for;
    return sample_.executes(web_, assumption);
  }

  Sample sample_;
  pb::Vm web_;
};

TEST_F(PolledSample, ALeaderNeedsQuorum) {
  EXPECT_EQ(sample_.leader(), 1u);
  sample_.nodes[1].has_quorum = false;
  EXPECT_EQ(sample_.leader(), kNoNode);
  sample_.nodes[2].status.claims_leadership = true;
  EXPECT_EQ(sample_.leader(), 2u);
}

TEST_F(PolledSample, OnlyACurrentReportOfTheOwnerCounts) {
  sample_.live["web"].emplace().set_has_guest(true);
  EXPECT_FALSE(executes_after(0));
  sample_.live["web"]->set_executing(true);
  EXPECT_TRUE(executes_after(2 * kSecond));
  sample_.is_state_current = false;
  EXPECT_FALSE(executes_after(2 * kSecond));
}

TEST_F(PolledSample, WithoutAReportTheJournalDecides) {
  EXPECT_FALSE(sample_.executes(web_, {}));
  EXPECT_TRUE(executes_after(20 * kMillisecond));
  EXPECT_FALSE(executes_after(500 * kMillisecond));
  EXPECT_TRUE(executes_after(500 * kMillisecond, {.executes = true}));
  EXPECT_FALSE(executes_after(1500 * kMillisecond, {.executes = true}));
}

TEST_F(PolledSample, NoGuestExecutesWithoutAProcess) {
  sample_.nodes[2].status.is_running = false;
  EXPECT_FALSE(executes_after(0));
}

TEST_F(PolledSample, AGuestDoesNotSurviveAQuickRestartOfItsNode) {
  auto state = std::make_shared<ClusterState>();
  state->put(web_);
  sample_.state = state;
  sample_.nodes[2].service = 1;
  sample_.live["web"].emplace().set_has_guest(true);
  sample_.live["web"]->set_executing(true);
  Sample::Node polled = sample_.node(2);
  sample_.set_node(2, polled);
  EXPECT_TRUE(executes_after(0));
  polled.service = 2;
  sample_.set_node(2, polled);
  EXPECT_FALSE(sample_.executes(web_, {.executes = true}));
}

TEST_F(PolledSample, ASavedGuestDoesNotExecute) {
  web_.set_state(static_cast<std::uint32_t>(VmState::kSaved));
  EXPECT_FALSE(executes_after(0));
}

pb::EventRecord change_of_web(const char* kind, const char* from, const char* to,
                              pb::Reason::Code reason = pb::Reason::OTHER) {
  pb::EventRecord event;
  event.set_kind(kind);
  event.set_object("vm/web");
  event.mutable_context()->mutable_reason()->set_code(reason);
  for (const auto& [name, text] : {std::pair("from", from), {"to", to}}) {
    pb::EventRecord::Field& field = *event.add_fields();
    field.set_name(name);
    field.set_text(text);
  }
  return event;
}

TEST(PastValuesTest, FollowEventsInBothDirections) {
  const pb::EventRecord event = change_of_web("migration-state", "Setup", "Data Transfer");
  PastValues past;
  EXPECT_EQ(past.look("migration", "web", "state"), std::nullopt);
  past.undo(event);
  EXPECT_EQ(past.look("migration", "web", "state"), "Setup");
  EXPECT_TRUE(past.apply(event));
  EXPECT_EQ(past.look("migration", "web", "state"), "DataTransfer");
  EXPECT_FALSE(past.apply(change_of_web("task", "", "x")));
}

TEST(PastValuesTest, AGuestExecutesNowhereDuringAFailover) {
  PastValues past;
  EXPECT_FALSE(
      past.enter_failover(change_of_web("owner", "node-1", "node-2", pb::Reason::LIVE_MIGRATION)));
  const pb::EventRecord failover =
      change_of_web("owner", "node-1", "node-2", pb::Reason::OWNER_GONE);
  EXPECT_TRUE(past.enter_failover(failover));
  EXPECT_EQ(past.look("vm", "web", "owner"), "node-1");
  EXPECT_EQ(past.look("vm", "web", "executing"), "false");
  past.apply(failover);
  EXPECT_EQ(past.look("vm", "web", "owner"), "node-2");
  EXPECT_EQ(past.look("vm", "web", "executes_on"), "none");
  past.apply(change_of_web("vm-state", "Starting", "Running"));
  EXPECT_EQ(past.look("vm", "web", "executing"), std::nullopt);
}

}  // namespace
}  // namespace failsim::cli
