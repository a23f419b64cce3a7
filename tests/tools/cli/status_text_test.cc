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
                               {"assigned_memory_bytes", 0},
                               {"task", nullptr},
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
  EXPECT_TRUE(head[0].ends_with("501 problems.")) << head[0];
  EXPECT_TRUE(head[1].starts_with("! Node CORP-HV-10 is Down.")) << head[1];
}

// Returns what GET /v1/stream would return for the cluster with this status.
json::object snapshot_of(json::object status) {
  json::object snapshot{{"migrations", json::object()}};
  for (const char* table : {"nodes", "vms", "problems"}) {
    json::object rows;
    for (json::value& row : status.at(table).as_array()) {
      row.as_object()["memory_bytes"] = row.as_object()["memory_in_use_bytes"] = 0;
      rows[row.at(table == std::string("problems") ? "id" : "name").as_string()] = row;
    }
    snapshot[table] = std::move(rows);
  }
  const std::size_t votes = status.at("nodes").as_array().size();
  snapshot["cluster"] = {{"name", "lab"},
                         {"leader", status.at("leader")},
                         {"stage", nullptr},
                         {"quorum",
                          {{"quorum", status.at("quorum")},
                           {"votes", votes},
                           {"votes_present", 1},
                           {"seen_by", "CORP-HV-11"},
                           {"nodes", status.at("nodes")}}}};
  return snapshot;
}

json::object with_last_node_down(int node_count, int vm_count) {
  json::object status = healthy_status(node_count, vm_count);
  json::object& node = status["nodes"].as_array().back().as_object();
  node["state"] = enumeration(1, "Down");
  add_problem(status, {diagnosis::ReasonId::kNodeDown, plain(node["name"]), "It is off."});
  add_problem(status, {diagnosis::ReasonId::kVmStranded, "CORP-PRD-APP-199", "No node."});
  return snapshot_of(status);
}

watch::Frame frame_of(const json::object& snapshot, std::size_t chosen, std::size_t height = 24) {
  return watch::top_frame(snapshot, {watch::top_rows(snapshot), chosen, {"event"}, {"", "keys"}},
                          79, height);
}

TEST(Top, ShowsEveryNodeAndPutsProblemsFirst) {
  for (const int nodes : {3, 8, 20, 64}) {
    const std::vector<std::string> lines = frame_of(with_last_node_down(nodes, 200), 0).lines;
    ASSERT_EQ(lines.size(), 24U);
    EXPECT_EQ(lines[3],
              std::to_string(nodes) + " nodes: 1 Down, " + std::to_string(nodes - 1) + " Up");
    EXPECT_TRUE(lines[4].starts_with("! CORP-HV-" + std::to_string(9 + nodes) + "  Down"))
        << lines[4];
    std::string listed;
    std::size_t at = 4;
    while (!lines.at(at).starts_with("200 VMs: 199 Running, 1 stranded")) listed += lines[at++];
    for (int i = 0; i < nodes; ++i)
      EXPECT_NE(listed.find("CORP-HV-" + std::to_string(10 + i)), std::string::npos) << i;
    EXPECT_TRUE(lines[at + 1].starts_with("! CORP-PRD-APP-199  Running, stranded"))
        << lines[at + 1];
  }
}

TEST(Top, TheSelectedRowIsVisibleOnEveryScreen) {
  const json::object snapshot = with_last_node_down(64, 100);
  const std::vector<watch::TopRow> rows = watch::top_rows(snapshot);
  for (const std::size_t height : {10U, 13U, 24U, 90U}) {
    for (std::size_t chosen = 0; chosen < rows.size(); chosen += 3) {
      const watch::Frame frame = frame_of(snapshot, chosen, height);
      ASSERT_EQ(frame.lines.size(), height);
      const std::string marked =
          frame.lines.at(frame.marked_line).substr(frame.marked_from, frame.marked_bytes);
      ASSERT_NE(marked.find(rows[chosen].name), std::string::npos) << height << ": " << marked;
    }
  }
}

TEST(Top, ALongCellDoesNotTakeTheLineOfTheNextRow) {
  const std::string sentence = "migrating to a node with a long name, 99 %, Data Transfer";
  const watch::TopView view{{{true, "a", {"a", "Running, failing over", "CORP-HV-10", sentence}},
                             {true, "b", {"b", "Running", "CORP-HV-10", "1 GiB"}}},
                            1};
  const watch::Frame frame = watch::top_frame(snapshot_of(healthy_status(1, 0)), view, 79, 24);
  EXPECT_TRUE(frame.lines.at(frame.marked_line).starts_with("  b  Running"));
}

TEST(Top, FiltersByNameStateAndNode) {
  const json::object snapshot = with_last_node_down(8, 200);
  const auto count = [&](const char* filter) { return watch::top_rows(snapshot, filter).size(); };
  EXPECT_EQ(count(""), 208U);
  EXPECT_EQ(count("corp-hv-11"), 26U);
  EXPECT_EQ(count("app-19"), 10U);
  EXPECT_EQ(count(" app-19  STRANDED"), 1U);
  EXPECT_EQ(count("down"), 1U);
  EXPECT_EQ(count("nothing"), 0U);
  EXPECT_EQ(watch::top_frame(snapshot, {}, 79, 24).lines[4], "0 VMs");
}

TEST(Top, SaysThatStatesAreOldWithoutQuorum) {
  json::object status = healthy_status(3, 1);
  status["quorum"] = false;
  const std::vector<std::string> lines = frame_of(snapshot_of(status), 0).lines;
  EXPECT_EQ(lines[0], "Cluster lab has NO QUORUM: CORP-HV-11 reaches 1 of 3 votes.");
  EXPECT_EQ(lines[5], "Last known: 1 VM: 1 Running");
  EXPECT_NE(lines[6].find("Unknown (was Running)"), std::string::npos) << lines[6];
}

TEST(Top, EscapeSequencesNeverBecomeCommands) {
  using watch::Terminal;
  EXPECT_EQ(
      watch::keys_in("a\x1b[A\x1bOB\x1b[6~\x1b[1;5k\x1b"),
      (std::string{'a', Terminal::kUp, Terminal::kDown, Terminal::kPageDown, Terminal::kEscape}));
}

}  // namespace
}  // namespace failsim::cli
