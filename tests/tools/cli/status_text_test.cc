#include "tools/cli/status_text.h"

#include <sstream>

#include <gtest/gtest.h>

#include "cluster/base/unicode.h"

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
                               {"guest", json::object{{"executing", true}}}});
  }
  return {{"cluster", "lab"}, {"quorum", true}, {"leader", "CORP-HV-10"},
          {"volume_pid", 1},  {"nodes", nodes}, {"vms", vms}};
}

void kill_first_node(json::object& status) {
  status["nodes"].as_array()[0].as_object()["state"] = enumeration(1, "Down");
  for (json::value& vm : status["vms"].as_array()) {
    if (vm.at("owner_node") == "CORP-HV-10") vm.as_object()["guest"] = nullptr;
  }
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
  EXPECT_TRUE(text.starts_with("cluster lab is healthy")) << text;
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
      text.starts_with("cluster lab has 2 problems: quorum true, leader CORP-HV-10\n"
                       "  ! 1 node is Down: CORP-HV-10.\n"
                       "  ! 20 VMs are not responding: CORP-PRD-APP-100, "))
      << text;
  EXPECT_LE(lines_within_80_columns(text), 24U);
  EXPECT_NE(text.find("1280 VMs: 1260 Running, 20 not responding"), std::string::npos) << text;
  EXPECT_LT(status_line(status).size(), 300U);
}

TEST(StatusText, TheLossOfQuorumComesFirst) {
  json::object status = healthy_status(3, 0);
  kill_first_node(status);
  status["quorum"] = false;
  status["vms"] = nullptr;
  EXPECT_TRUE(status_problems(status).front().starts_with("The cluster has no quorum."));
}

TEST(StatusText, ReportsObjectsOtherThanNodesAndVms) {
  json::object status = healthy_status(3, 0);
  const auto one = [](const char* name, const char* state) {
    return json::array(1, json::object{{"name", name}, {"state", enumeration(0, state)}});
  };
  status["volumes"] = one("Volume1", "Paused");
  status["groups"] = one("shop", "Failed");
  status["networks"] = one("Storage", "Partitioned");
  status["witness"] = json::object{{"name", "share-witness"}, {"is_present", false}};
  status["faults"] = json::array(2, json::object{{"id", 1}, {"kind", "link-cut"}});
  EXPECT_EQ(status_problems(status),
            (std::vector<std::string>{"1 volume is Paused: Volume1.", "1 group is Failed: shop.",
                                      "1 network is Partitioned: Storage.",
                                      "The witness share-witness is unreachable.",
                                      "1 fault is active: link-cut. See: failsim fault list"}));
}

}  // namespace
}  // namespace failsim::cli
