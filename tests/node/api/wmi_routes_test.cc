// The routes below /v1/wmi. tests/node/model/ tests the classes behind them.
#include "node/api/governing_route.h"
#include "tests/node/api/asked_api.h"

namespace failsim::node {
namespace {

constexpr const char* kGroupWeb = R"("keys": {"Name": "WEB"})";

TEST_F(ApiTest, AWmiQueryReturnsValuesWithTheirTypes) {
  ASSERT_EQ(
      send("POST", "/v1/wmi/query",
           R"({"query": "select Name, FailbackWindowEnd, Fan from MSCluster_ResourceGroup"})"),
      200u);
  EXPECT_EQ(answer(), json::parse(R"({
      "instances": [{"namespace": "root/mscluster", "class": "MSCluster_ResourceGroup",
                     "path": "MSCluster_ResourceGroup.Name=\"web\"", "keys": {"Name": "web"},
                     "properties": {"Name": "web", "FailbackWindowEnd": -1}}],
      "types": {"MSCluster_ResourceGroup": {"Name": "string", "FailbackWindowEnd": "sint32"}},
      "unknown_properties": ["Fan"]})"));
  EXPECT_EQ(send("POST", "/v1/wmi/query", R"({"query": "select * from Win32_Fan"})"), 404u);
  EXPECT_EQ(send("POST", "/v1/wmi/query", R"({"query": "select"})"), 400u);
}

TEST_F(ApiTest, ANodeShowsOnlyItsOwnVmsExceptInTheNamespaceOfTheCluster) {
  const auto count_on_node_2 = [this](const std::string& space) {
    EXPECT_EQ(send("POST", "/v1/wmi/query",
                   R"({"query": "select * from Msvm_ComputerSystem where ElementName = 'web'",
                       "computer": "NODE-2", "namespace": ")" +
                       space + "\"}"),
              200u);
    return answer().at("instances").as_array().size();
  };
  EXPECT_EQ(count_on_node_2("root/virtualization/v2"), 0u);
  EXPECT_EQ(count_on_node_2("root/HyperVCluster/v2"), 1u);
}

TEST_F(ApiTest, AWmiMethodIsPendingUntilItsTaskEndsAndIsNotSentAgain) {
  pb::Task task;
  task.set_id(9);
  node_.cluster.put(task);
  const std::string target = "/v1/wmi/MSCluster_ResourceGroup/BringOnline";
  const std::string body = std::string("{") + kGroupWeb + R"(, "arguments": {"Reason": "x"})";
  ASSERT_EQ(send("POST", target, body + "}"), 0u);
  EXPECT_EQ(asked().online_group().group(), "web");
  node_.timers.back()();
  EXPECT_EQ(answer().at("pending"), json::parse(R"({"task": 9, "waited_ms": 100})"));

  ASSERT_EQ(send("POST", target + "/wait", body + R"(, "task": 9, "waited_ms": 100})"), 0u);
  task.set_complete(true);
  node_.cluster.put(task);
  api_.state_changed();
  EXPECT_EQ(answer(),
            json::parse(R"({"output": {}, "types": {}, "ignored": ["Reason"], "pending": null})"));
  EXPECT_EQ(node_.asked.size(), 1u);
}

TEST_F(ApiTest, AMalformedWmiCallSendsNothing) {
  const std::string body = std::string("{") + kGroupWeb + R"(, "arguments": {"NodeName": "x"}})";
  EXPECT_EQ(send("POST", "/v1/wmi/MSCluster_ResourceGroup/Explode", body), 404u);
  EXPECT_EQ(send("POST", "/v1/wmi/MSCluster_ResourceGroup/MoveToNewNode", body), 404u);
  EXPECT_EQ(error_name(), "ERROR_CLUSTER_NODE_NOT_FOUND");
  EXPECT_EQ(send("POST", "/v1/wmi/MSCluster_Node/Pause", body), 404u);
  EXPECT_EQ(send("POST", "/v1/wmi/MSCluster_Node/Pause", R"({"keys": 1})"), 400u);
  // The host shares its class with the VMs, but not their methods.
  EXPECT_EQ(send("POST", "/v1/wmi/Msvm_ComputerSystem/RequestStateChange",
                 R"({"keys": {"Name": "node-1"}, "arguments": {"RequestedState": 3}})"),
            404u);
  EXPECT_EQ(node_.asked.size(), 0u);
}

TEST_F(ApiTest, AWmiPutWritesEveryPropertyOnceOrNone) {
  const auto put = [this](const std::string& properties) {
    return send("PUT", "/v1/wmi/MSCluster_ResourceGroup",
                std::string("{") + kGroupWeb + R"(, "properties": {)" + properties + "}}", "me:1");
  };
  EXPECT_EQ(put(R"("Description": "a", "PreferredOwners": ["node-9"])"), 404u);
  EXPECT_EQ(node_.asked.size(), 0u);
  ASSERT_EQ(put(R"("Description": "a", "FailbackWindowEnd": -1, "Priority": 3000, "State": 1)"),
            200u);
  EXPECT_EQ(answer().at("ignored"), json::parse(R"(["State"])"));
  ASSERT_EQ(node_.asked.size(), 2u) << "FailbackWindowEnd is unchanged";
  EXPECT_NE(node_.asked[0].client(), node_.asked[1].client());
}

TEST(GoverningRoute, OfAWmiRequestIsTheRouteThatDoesTheSame) {
  const auto of = [](const char* method, const char* target, const char* body = "") {
    return governing_route(method, target, body)->operation;
  };
  EXPECT_EQ(of("POST", "/v1/wmi/query", R"({"query": "select * from mscluster_node"})"),
            "listNodes");
  EXPECT_EQ(of("POST", "/v1/wmi/query", "nonsense"), "queryWmi");
  EXPECT_EQ(of("PUT", "/v1/wmi/MSCluster_Node"), "setProperty");
  EXPECT_EQ(of("POST", "/v1/wmi/MSCluster_Node/Pause"), "pauseNode");
  EXPECT_EQ(of("POST", "/v1/wmi/MSCluster_Node/Pause/wait"), "getTask");
  EXPECT_EQ(of("GET", "/v1/vms"), "listVms");
}

}  // namespace
}  // namespace failsim::node
