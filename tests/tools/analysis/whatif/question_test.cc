#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

constexpr const char* kFourNodes = R"(failsim-cluster: 1
witness: share
networks: [LAN, Storage, Cluster]
network-settings: {Storage: {Role: None}}
nodes: {A: {memory: 10GiB}, B: {memory: 10GiB}, C: {memory: 10GiB}, D: {memory: 10GiB}}
volumes: {Fast: {}}
vms:
  a: {owner: A, memory: 6GiB, volume: Fast}
  b: {owner: B, memory: 6GiB}
  c: {owner: C, memory: 6GiB}
)";

// Returns the title and the result of the one case that is asked about, or the error.
std::string verdict_for(const Question& question) {
  const Result<Answer> answer = result_for(kFourNodes, question);
  if (!answer) return answer.error().message;
  const Outcome outcome = answer.value().changed.value_or(answer.value().as_it_is).outcomes.at(0);
  return title_of(outcome.of) + ": " + result_of(outcome);
}

TEST(Question, LosesAnySetOfObjects) {
  EXPECT_EQ(verdict_for({.lose = {"witness"}}), "the witness is lost: everything runs");
  EXPECT_EQ(verdict_for({.lose = {"volume/fast"}}), "volume Fast is lost: 1 down: volume");
  EXPECT_EQ(verdict_for({.lose = {"d.corp.example", "A"}}), "A and D are lost: 1 down: memory");
  EXPECT_EQ(verdict_for({.lose = {"A,B,C"}}), "A, B and C are lost: no quorum: everything stops");
  EXPECT_EQ(verdict_for({.lose = {"witness", "A"}}), "A and witness are lost: everything runs");
  EXPECT_EQ(verdict_for({.lose = {"A", "Fast"}}), "A and Fast are lost: 1 down: volume");
  EXPECT_EQ(verdict_for({.lose = {"witness", "A", "D"}}),
            "A, D and witness are lost: no quorum: everything stops");
  EXPECT_EQ(verdict_for({.lose = {"LAN", "Cluster"}}),
            "Cluster and LAN are lost: no quorum: everything stops");
  EXPECT_EQ(verdict_for({.lose = {"A", "a"}}), "--lose names a twice.");
}

TEST(Question, LosesANodeDuringADrain) {
  EXPECT_EQ(verdict_for({.lose = {"B"}, .drain = "D"}),
            "B is lost while D is drained: 1 down: memory");
  EXPECT_EQ(verdict_for({.lose = {"D"}, .drain = "A"}),
            "D is lost while A is drained: 1 down: memory");
  const Answer answer = answer_for(kFourNodes, {.lose = {"A"}, .drain = "A"});
  EXPECT_EQ(answer.as_it_is.outcomes.at(0).groups.at(0).kind, GroupOutcome::Kind::kRestarts);
  EXPECT_EQ(answer_for(kFourNodes, {.only = {"drain-loss"}}).as_it_is.outcomes.size(), 12U);
}

TEST(Question, AddsRemovesAndGrowsNodesAndVms) {
  const auto with = [](const std::string& lost, const std::vector<std::string>& changes) {
    return verdict_for({.lose = {lost}, .changes = changes});
  };
  EXPECT_EQ(with("A,D", {"add node E"}), "A and D are lost: everything runs");
  EXPECT_EQ(with("A,D", {"add node/E memory 4GiB"}), "A and D are lost: 1 down: memory");
  EXPECT_EQ(with("E", {"add node/E", "vm/a owner E"}), "E is lost: everything runs");
  EXPECT_EQ(with("A", {"remove node/D"}), "A is lost: 1 down: memory");
  EXPECT_EQ(with("A", {"remove node/D", "remove vm/b"}), "A is lost: everything runs");
  EXPECT_EQ(with("A", {"add vm/d memory 5GiB"}), "A is lost: 1 down: memory");
  EXPECT_EQ(with("A", {"add vm/d memory 5GiB Priority Low"}), "A is lost: 1 down: Priority");
  EXPECT_EQ(with("A", {"add vm/d memory 4GiB", "vm/a memory +1GiB"}), "A is lost: 1 down: memory");
  EXPECT_NE(with("A", {"remove node/B", "remove node/C"}).find("cannot do without C, because c"),
            std::string::npos);
}

TEST(Question, ComparesClustersThatHaveDifferentNodes) {
  const Answer answer =
      answer_for(kFourNodes, {.only = {"node"}, .changes = {"add node/E", "remove node/A"}});
  std::ostringstream out;
  write_json(answer, out);
  const boost::json::value all = cli::parse_json(out.str()).value_or(nullptr);
  EXPECT_TRUE(all.at("cases").at(0).at("changed").is_null());
  EXPECT_EQ(all.at("cases").at(1).at("changed").at("groups").at(0).at("owner_node"), "E");
  EXPECT_EQ(all.at("added_cases").at(0).at("of").at(0), "E");
  EXPECT_NE(as_text(answer).find("E is lost  -"), std::string::npos) << as_text(answer);
  EXPECT_NE(as_page(answer).find("<td>E is lost</td>"), std::string::npos);
}

TEST(Question, TheDifferenceSaysWhereAGroupIsWithTheChange) {
  const auto difference = [](const std::string& change) {
    const Answer answer = answer_for(kFourNodes, {.only = {"node"}, .changes = {change}});
    return differences_of(answer.as_it_is, answer.changed.value()).at(0).back();
  };
  EXPECT_EQ(difference("vm/a memory 1GiB owner C"), "a on C");
  EXPECT_EQ(difference("remove vm/a"), "a removed");
}

TEST(Question, ARequirementIsAboutItsOwnCasesWithTheChanges) {
  const auto failed = [](const Question& question) {
    return answer_for(kFourNodes, question).requirement.value().failed.size();
  };
  EXPECT_EQ(failed({.require = {"single"}}), 0U);
  EXPECT_EQ(failed({.only = {"node"}, .require = {"pair"}}), 6U);
  EXPECT_EQ(failed({.require = {"node"}, .changes = {"remove node/D"}}), 3U);
  EXPECT_EQ(verdict_for({.require = {"site"}}), "--require: this cluster has no such case.");
  EXPECT_EQ(verdict_for({.require = {"node,Site"}}),
            "--require: this cluster has no case of the kind site.");
  EXPECT_EQ(verdict_for({.require = {"node", "witness"}, .changes = {"cluster witness none"}}),
            "--require: this cluster has no case of the kind witness.");
  EXPECT_EQ(verdict_for({.require = {""}}), "--require: there are no cases of \"\".");
  EXPECT_EQ(verdict_for({.lose = {"A,B"}, .require = {"node"}}),
            "--require: the case that is named is of the kind pair.");
}

TEST(Question, HeadroomKeepsTheMemoryThatAFailoverNeeds) {
  const Headroom headroom =
      answer_for(three_nodes(""), {.headroom_bytes = 2 * kGibibyte}).headroom.value().second;
  EXPECT_EQ(headroom.fitting, 15U);
  EXPECT_EQ(headroom.survived, 10U);
  const Question too_much{.only = {"pair"}, .headroom_bytes = kGibibyte};
  EXPECT_FALSE(answer_for(kFourNodes, too_much).headroom.value().second.is_survived_now);
}

TEST(Question, ANewVmHasAVersionThatTheNodesSupport) {
  const std::string old_nodes =
      replaced(three_nodes(""), "10GiB", "10GiB, ConfigurationVersionMaximum: 8");
  const Question question{.only = {"node"}, .headroom_bytes = 2 * kGibibyte};
  EXPECT_EQ(answer_for(old_nodes, question).headroom.value().second.survived, 10U);
}

TEST(Question, WarnsOfAGroupThatTheChangesStop) {
  const Answer answer = answer_for(
      kFourNodes,
      {.only = {"node"}, .changes = {"volume/Fast UnreachableFrom A;B;C;D", "remove vm/b"}});
  ASSERT_EQ(answer.warnings.size(), 1U);
  EXPECT_EQ(answer.warnings.front(),
            "The changes stop a before anything fails. No case counts it as down.");
}

TEST(Question, WarningsStandBesideTheVerdictAsText) {
  const ClusterFile file = cluster_of(kFourNodes);
  const Answer answer = answer_to({}, {file.state, file.names, {"<i>\x1B"}}).take();
  EXPECT_LT(as_text(answer).find("Warning: <i>?\n"), as_text(answer).find("VOTES LEFT"));
  EXPECT_NE(as_page(answer).find("Warning: &#60;i&#62;"), std::string::npos);
}

}  // namespace
}  // namespace failsim::whatif
