#include "tools/cli/status_text.h"

#include <sstream>

#include <gtest/gtest.h>

#include "cluster/base/unicode.h"
#include "cluster/diagnosis/diagnosis.h"
#include "node/api/model_json.h"
#include "node/model/classes.h"
#include "tools/analysis/watch/top_screen.h"

namespace failsim::cli {
namespace {

json::object healthy_status(int node_count, int vm_count) {
  json::array nodes;
  json::array vms;
  const auto node_called = [](int number) { return "CORP-HV-" + std::to_string(10 + number); };
  for (int i = 0; i < node_count; ++i) {
    nodes.push_back(json::object{{"name", node_called(i)}, {"state", enumeration(0, "Up")}});
  }
  for (int i = 0; i < vm_count; ++i) {
    vms.push_back(json::object{{"name", "CORP-PRD-APP-" + std::to_string(100 + i)},
                               {"state", enumeration(5, "Running")},
                               {"owner_node", node_called(i % node_count)},
                               {"memory_bytes", 0},
                               {"status_information", nullptr},
                               {"migration_state", nullptr},
                               {"job_id", nullptr},
                               {"guest", json::object{{"executing", true}}}});
  }
  return {{"cluster", "lab"}, {"quorum", true}, {"leader", "CORP-HV-10"},   {"volume_pid", 1},
          {"nodes", nodes},   {"vms", vms},     {"problems", json::array()}};
}

void add_problem(json::object& status, diagnosis::Problem problem) {
  status.at("problems")
      .as_array()
      .push_back(node::json_of(model::problem_object(std::move(problem))));
}

void kill_first_node(json::object& status) {
  status["nodes"].as_array()[0].as_object()["state"] = enumeration(1, "Down");
  for (json::value& vm : status["vms"].as_array()) {
    if (vm.at("owner_node") == "CORP-HV-10")
      add_problem(status, {diagnosis::ReasonId::kVmStranded, plain(vm.at("name")), "No node."});
  }
  add_problem(status, {diagnosis::ReasonId::kNodeDown, "CORP-HV-10", "It is off."});
}

std::size_t lines_within_80_columns(const std::string& text) {
  std::istringstream lines(text);
  std::size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count)
    EXPECT_LE(columns_of(line), 80U) << line;
  return count;
}

TEST(StatusText, ASmallClusterIsListedInFull) {
  const std::string text = status_text(healthy_status(3, 6), false, 80);
  EXPECT_TRUE(
      text.starts_with("Cluster lab is healthy. It has quorum, and CORP-HV-10 is the leader.\n"))
      << text;
  EXPECT_NE(text.find("CORP-PRD-APP-105"), std::string::npos) << text;
}

TEST(StatusText, ALargeClusterIsSummarizedUnlessAllIsAskedFor) {
  const json::object status = healthy_status(16, 300);
  const std::string text = status_text(status, false, 80);
  EXPECT_NE(text.find("300 VMs: 300 Running"), std::string::npos) << text;
  EXPECT_LE(lines_within_80_columns(text), 24U);
  EXPECT_GT(lines_within_80_columns(status_text(status, true, 80)), 316U);
}

TEST(StatusText, BeginsWithWhatIsWrong) {
  json::object status = healthy_status(64, 1280);
  kill_first_node(status);
  const std::string text = status_text(status, false, 80);
  EXPECT_TRUE(
      text.starts_with("Cluster lab has 21 problems. It has quorum, and CORP-HV-10 is the leader.\n"
                       "  ! Node CORP-HV-10 is Down. It is off. See: failsim explain incident\n"
                       "  ! 20 VMs are stranded: CORP-PRD-APP-100, "))
      << text;
  EXPECT_LE(lines_within_80_columns(text), 24U);
  EXPECT_NE(text.find("1280 VMs: 1260 Running, 20 stranded"), std::string::npos) << text;
  EXPECT_LT(status_line(status).size(), 400U);
}

TEST(StatusText, TheLossOfQuorumComesFirst) {
  json::object status = healthy_status(3, 0);
  kill_first_node(status);
  status["vms"] = nullptr;
  add_problem(status, {diagnosis::ReasonId::kNoQuorum, "lab", "It lacks votes."});
  const std::string text = status_text(status, false, 80);
  EXPECT_TRUE(text.starts_with("Cluster lab has no quorum. It has 2 problems.\n")) << text;
  EXPECT_EQ(text.find("\n  ! The cluster has no quorum."), text.find('\n')) << text;
}

TEST(StatusText, ManyDifferentCausesTakeFewLines) {
  json::object status = healthy_status(3, 0);
  for (int i = 0; i < 1000; ++i) {
    const std::string number = std::to_string(i);
    add_problem(status, {diagnosis::ReasonId::kVmFailed, "vm" + number, "Cause " + number + "."});
  }
  const std::string text = status_text(status, false, 80);
  EXPECT_NE(text.find("! VM vm1 has failed. Cause 1."), std::string::npos) << text;
  EXPECT_NE(text.find("! 998 VMs have failed: vm2, vm3, vm4 and 995 more."), std::string::npos)
      << text;
  EXPECT_EQ(text.find("Cause 2."), std::string::npos) << text;
}

TEST(StatusText, AFaultOnTwoNodesCountsOnce) {
  json::object status = healthy_status(3, 0);
  status["faults"] = json::array(2, json::object{{"id", 1}, {"kind", "link-cut"}});
  const std::string text = status_text(status, false, 80);
  EXPECT_TRUE(text.starts_with("Cluster lab has 1 active fault.")) << text;
  EXPECT_NE(text.find("! 1 fault is active: link-cut."), std::string::npos) << text;
}

TEST(StatusText, ACommandIsNotSplitAcrossLines) {
  json::object status = healthy_status(3, 0);
  add_problem(status,
              {diagnosis::ReasonId::kNodeDown, "CORP-HV-10", "Its computer has lost power."});
  const std::string text = status_text(status, false, 80);
  EXPECT_NE(text.find("power.\n      See: failsim explain incident\n"), std::string::npos) << text;
}

TEST(StatusText, GivesNoAdviceOnProfiles) {
  json::object status = healthy_status(3, 1);
  const std::string text = status_text(status, false, 80);
  status["profile"] = "fast";
  EXPECT_EQ(status_text(status, false, 80), text);
}

TEST(Top, ADeadNodeIsOnTheSmallestScreenHoweverManyVmsHaveProblems) {
  json::object status = healthy_status(1, 500);
  kill_first_node(status);
  json::object problems;
  for (const json::value& row : status.at("problems").as_array())
    problems[row.at("id").as_string()] = row;
  const std::vector<std::string> head =
      watch::top_head({{"cluster", nullptr}, {"problems", problems}}, 2);
  ASSERT_EQ(head.size(), 2U);
  EXPECT_TRUE(head[0].ends_with("501 problems")) << head[0];
  EXPECT_TRUE(head[1].starts_with("! Node CORP-HV-10 is Down.")) << head[1];
}

}  // namespace
}  // namespace failsim::cli
