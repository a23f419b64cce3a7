// Conditions with types, bits, counts, events, and comparisons of two operands.
#include <map>
#include <random>

#include <gtest/gtest.h>

#include "tools/scenario/condition.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/quorum_latch.h"

namespace failsim::scenario {
namespace {

Result<Condition> parse_typed(std::string_view text) {
  return parse_condition(text);
}

bool is_true(std::string_view text) {
  static const std::map<std::string, std::string> kCluster = {
      {"vm(*).", "a\nb\nc d\n"},
      {"vm(a).owner", "node-1"},
      {"vm(b).owner", "node-1"},
      {"vm(c d).owner", "node-2"},
      {"node(*).", "node-1\nnode-2\n"},
      {"node(node-1).state", "Up"},
      {"node(node-1).status", "0"},
      {"node(node-2).state", "Down"},
      {"node(node-2).status", "9"},
      {"group(a).status", "3"},
      {"cluster().leader", "node-1"},
      {"answer().code", "ERROR_INVALID_STATE"},
      {"property(group/a/Priority).value", "3000"},
      {"property(group/b/Priority).value", "999"},
      {"property(group/c d/Priority).value", "1000"},
      {"property(group/a/StatusInformation).value", "3"},
      {"property(group/a/PreferredOwners).value", "node-1;node-2"}};
  const auto condition = parse_typed(text);
  EXPECT_TRUE(condition.ok()) << text << ": " << condition.error().message;
  return condition.ok() &&
         holds(condition.value(), [](const auto& subject, const auto& object, const auto& field) {
           const auto found = kCluster.find(subject + "(" + object + ")." + field);
           return found == kCluster.end() ? std::nullopt : std::optional(found->second);
         });
}

TEST(TypedConditions, ComparePropertiesByTheirType) {
  EXPECT_TRUE(is_true("property(group/b/Priority).value < 1000"));
  EXPECT_FALSE(is_true("property(group/b/Priority).value >= 1000"));
  EXPECT_TRUE(is_true("property(group/a/Priority).value == 0xBB8"));
  EXPECT_TRUE(is_true("property(group/a/PreferredOwners).value == 'node-1;node-2;'"));
  EXPECT_TRUE(is_true("answer.code == 5023"));
}

TEST(TypedConditions, TreatAnIsolatedNodeAsDownToo) {
  EXPECT_TRUE(is_true("node(node-2).state == Isolated and node(node-2).state == Down"));
  EXPECT_TRUE(is_true("node(node-2).state != Quarantined"));
  EXPECT_FALSE(is_true("node(node-1).state in [Isolated, Quarantined]"));
  EXPECT_FALSE(is_true("node(node-3).state != Isolated"));
  EXPECT_TRUE(is_possible(
      parse_typed("node(node-2).state == Isolated and node(node-2).state == Down").value()));
}

TEST(TypedConditions, TestBits) {
  EXPECT_TRUE(is_true("node(node-2).status has DrainCompleted"));
  EXPECT_FALSE(is_true("node(node-2).status has Quarantined"));
  EXPECT_TRUE(is_true("group(a).status has 0x3"));
  EXPECT_FALSE(is_true("group(a).status has 0x5"));
  EXPECT_TRUE(is_true("property(group/a/StatusInformation).value has Preempted"));
}

TEST(TypedConditions, CountObjects) {
  EXPECT_TRUE(is_true("count(vm(*).owner == node-1) == 2"));
  EXPECT_TRUE(is_true("count(node(*).state == Isolated) == 1"));
  EXPECT_TRUE(is_true("count(vm(*).owner == cluster.leader) > count(vm(*).owner == node-2)"));
  EXPECT_TRUE(
      is_true("count(vm(*).owner == node-1 and property(group/*/Priority).value >= 1000) == 1"));
  EXPECT_FALSE(is_true("count(resource(*).exists) == 0"));  // they cannot be listed
}

TEST(TypedConditions, CompareTwoOperands) {
  EXPECT_TRUE(is_true("vm(a).owner == vm(b).owner"));
  EXPECT_TRUE(is_true("vm(a).owner != vm('c d').owner"));
  EXPECT_TRUE(is_true("property(group/b/Priority).value < property(group/a/Priority).value"));
  EXPECT_FALSE(is_true("vm(a).owner != vm(gone).owner"));
}

TEST(TypedConditions, AreRejectedIfTheyCannotMakeSense) {
  const std::pair<const char*, const char*> cases[] = {
      {"property(group/a/StatusInformation).value != Locked", "test one bit with has"},
      {"property(group/a/Priority).value != Highest", "cannot have the value"},
      {"property(group/a/LockedFromMoving).value == 2", "0..1"},
      {"property(group/a/Prority).value == 1", "Did you mean \"Priority\""},
      {"property(a/Priority).value == 1", "property(group/a/Priority)"},
      {"property(cluster/Description).value > 1", "not a number"},
      {"answer.code != ERROR_NOTHING", "There is no error"},
      {"node(node-1).state == Isolate", "Did you mean \"Isolated\""},
      {"group(a).status has Isolated", "LOCKED_MODE"},
      {"vm(a).boot has 1", "no bits"},
      {"vm(a).owner == vm(b).state", "different types"},
      {"vm(a).state == group(a).state", "different types"},
      {"vm(*).executing", "only inside count()"},
      {"count(vm(a).executing) == 1", "needs *"},
      {"count(vm(*).executing and node(*).running) == 1", "one kind"},
      {"count(count(vm(*).executing) == 1) == 1", "another count"},
      {"count(vm(*).executing) == many", "whole number"},
      {"event(node-isolate).occurred", "Did you mean \"node-isolated\""},
      {"event(7).occurred", "no event with the ID 7"}};
  for (const auto& [text, part] : cases) {
    const auto condition = parse_typed(text);
    ASSERT_FALSE(condition.ok()) << text;
    const std::string message = condition.error().message + " " + condition.error().next;
    EXPECT_NE(message.find(part), std::string::npos) << text << ": " << message;
  }
}

// Seeded sequences of tokens: whatever is accepted is written as a text that reads back.
TEST(TypedConditions, ReadBackAsTheyAreWritten) {
  const std::vector<std::string> operands = {"vm(a).owner",
                                             "vm('a \")').owner",
                                             "cluster.leader",
                                             "node(node-1).state",
                                             "group(\"a'\").status",
                                             "count(not vm(*).executing)",
                                             "event(1135, node-1).count",
                                             "event(owner, 'a b').count",
                                             "property(cluster/Description).value",
                                             "count(property(group/*/Priority).value has 8)"};
  const std::vector<std::string> operators = {" == ", " != ", " >= ", " has "};
  const std::vector<std::string> values = {"1",        "0x10",      "none", "'a \"b\"'",
                                           "Isolated", "preempted", "''",   "'cluster.leader'"};
  std::mt19937_64 random(1);
  const auto any = [&random](const auto& list) { return list[random() % list.size()]; };
  int accepted = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string text = random() % 3 == 0 ? "not " : "";
    text += any(operands);
    text += any(operators);
    text += any(random() % 2 == 0 ? operands : values);
    const auto condition = parse_typed(text);
    if (!condition) continue;
    ++accepted;
    const auto again = parse_typed(to_text(condition.value()));
    ASSERT_TRUE(again.ok()) << text;
    ASSERT_TRUE(again.value() == condition.value()) << text;
  }
  EXPECT_GT(accepted, 300);
}

TEST(EventTally, CountsTheLossOfANodeOnce) {
  EventTally events;
  const auto is_up = [](const std::string& node) { return node != "node-4"; };
  const auto has_leader = [](const std::string&) { return false; };
  events.add_local(1135, "node-4", {"node-1"});
  events.add_local(1135, "node-1", {"node-3"});
  events.add_local(1135, "node-2", {"node-3"});
  events.count_lost_nodes(true, is_up, has_leader);
  EXPECT_EQ(events.look("1135", "count"), "0");
  events.count_lost_nodes(false, is_up, has_leader);
  EXPECT_EQ(events.look("1135, node-3", "count"), "1");
  events.add("node-state", {1135}, "node/node-3");
  EXPECT_EQ(events.look("1135", "count"), "1");
}

TEST(EventTally, CountsByKindIdAndObject) {
  EventTally events;
  EXPECT_EQ(events.look("1135", "occurred"), "false");
  events.add("node-state", {1135}, "node/node-1");
  events.add("node-state", {1062}, "node/node-11");
  EXPECT_EQ(events.look("1135", "occurred"), "true");
  EXPECT_EQ(events.look("node-state", "count"), "2");
  EXPECT_EQ(events.look("node-state, node-1", "count"), "1");
  EXPECT_EQ(events.look("1135, node/node-11", "count"), "0");
}

TEST(QuorumLatch, BridgesAnElectionButNothingElse) {
  QuorumLatch latch;
  latch.update(0, false, true);
  EXPECT_FALSE(latch.has_quorum());  // the cluster has not formed yet
  latch.update(kSecond, true, true);
  latch.update(2 * kSecond, false, true);
  EXPECT_TRUE(latch.has_quorum());
  latch.update(kSecond + QuorumLatch::kLongestElection, false, true);
  EXPECT_FALSE(latch.has_quorum());
  latch.update(40 * kSecond, true, true);
  latch.update(41 * kSecond, false, false);
  EXPECT_FALSE(latch.has_quorum());
}

}  // namespace
}  // namespace failsim::scenario
