// The control endpoint and the command line, which must behave alike on both backends.
#include <boost/asio/io_context.hpp>
#include <boost/json/serialize.hpp>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class BothBackends : public ClusterTest, public testing::WithParamInterface<std::string> {
 protected:
  void start(const std::string& words = "") { up("--on " + GetParam() + " " + words); }
  void create_web() { object("vm create web --modelled --memory 64MiB --owner node-1 --start"); }

  cli::HttpAnswer send(const std::string& method, const std::string& target,
                       const json::object& body = {}, const std::string& request_id = "") {
    return cli::exchange({method, address_.empty() ? description().control_address() : address_,
                          cli::kApiPort, target, cluster().secret(), request_id,
                          body.empty() ? "" : json::serialize(body), std::chrono::seconds(90)});
  }
  json::value succeed(const std::string& method, const std::string& target,
                      const json::object& body = {}) {
    const cli::HttpAnswer answer = send(method, target, body);
    EXPECT_EQ(answer.status, 200U) << method << " " << target << ": " << answer.body;
    return cli::parse_json(answer.body).value_or(json::value());
  }
  void await(const std::string& condition) {
    succeed("POST", "/v1/wait", {{"condition", condition}, {"timeout_ms", 60'000}});
  }

  std::string address_;  // If it is empty, requests go to the control endpoint.
};

TEST_P(BothBackends, TheControlEndpointOutlivesEveryNodeAndAReset) {
  start();
  create_web();
  EXPECT_EQ(succeed("POST", "/v1/snapshots", {{"name", "start"}}).at("vms"), 1);
  succeed("POST", "/v1/nodes/node-1/kill");
  await("vm(web).owner != node-1 and vm(web).state == Running");
  EXPECT_NE(succeed("GET", "/v1/vms/web").at("owner_node"), "node-1");
  succeed("POST", "/v1/nodes/node-2/kill");
  succeed("POST", "/v1/nodes/node-3/kill");
  EXPECT_EQ(send("GET", "/v1/status").status, 503U);
  succeed("POST", "/v1/nodes/node-1/start", {{"no_wait", true}});
  EXPECT_EQ(succeed("GET", "/v1/status").at("quorum"), false);

  succeed("POST", "/v1/snapshots/start/restore");
  await("vm(web).owner == node-1 and vm(web).state == Running");
  EXPECT_EQ(succeed("POST", "/v1/reset").at("groups"), 1);
  EXPECT_EQ(succeed("GET", "/v1/vms"), json::array());
  succeed("DELETE", "/v1/snapshots/start");
  EXPECT_EQ(succeed("GET", "/v1/snapshots"), json::array());
}

TEST_P(BothBackends, TheControlEndpointAvoidsNodesThatClientsCannotUse) {
  missed_heartbeats_ = 8;
  start();
  for (const std::string kind : {"api-cut", "freeze", "isolate"}) {
    const std::string node = cli::plain(succeed("GET", "/v1/quorum").at("seen_by"));
    const json::value fault =
        succeed("POST", "/v1/faults",
                {{"order", std::string(kind).append(" ").append(node).append(" for=10m")}});
    EXPECT_EQ(fault.at("kind"), kind.c_str());
    if (kind != "api-cut") await("cluster.quorum and node(" + node + ").state == Down");
    EXPECT_TRUE(poll_until_true([&] {
      return succeed("GET", "/v1/quorum").at("seen_by") != node.c_str();
    })) << kind;
    succeed("DELETE", "/v1/faults/" + cli::plain(fault.at("id")));
    await("count(node(*).state == Up) == 3");
  }
}

TEST_P(BothBackends, ANodeTakesEveryFaultAndHealsWhatItHasTaken) {
  start();
  address_ = description().node_address(1);
  for (const char* order : {"answer listVms error=5", "disk-slow node-1 min=1ms",
                            "disk-slow node-2 min=1ms", "kill node-3"}) {
    succeed("POST", "/v1/faults", {{"order", order}});
  }
  EXPECT_EQ(send("GET", "/v1/vms").status, http_status(Code::kAccessDenied));
  EXPECT_EQ(succeed("GET", "/v1/faults").as_array().size(), 4U);
  EXPECT_EQ(succeed("DELETE", "/v1/faults").as_array().size(), 4U);
  EXPECT_EQ(array("fault list"), json::array());
}

TEST_P(BothBackends, ANodeTakesRequestsThatBreakAGuestAndCountsItsFaults) {
  start("-n 1");
  create_web();
  EXPECT_EQ(run("guest hang web").exit, 0);
  object("fault inject disk-slow node-1 min=1ms --for 10m");
  EXPECT_NE(send("GET", "/metrics").body.find("\nfailsim_faults_active 1\n"), std::string::npos);
}

TEST_P(BothBackends, ReadsAndWritesReportALostQuorum) {
  missed_heartbeats_ = 8;
  start("-n 2");
  object("node kill node-2");
  await("not cluster.quorum");
  expect_refused("vm create web", 106, Code::kNoQuorum);
  expect_refused("vm list", 106, Code::kNoQuorum);
}

TEST_P(BothBackends, ARepeatedControlRequestIsPerformedOnce) {
  start("-n 1");
  const json::object fault = {{"order", "answer listVms error=5"}};
  const std::string first = send("POST", "/v1/faults", fault, "test:1").body;
  EXPECT_EQ(send("POST", "/v1/faults", fault, "test:1").body, first);
  EXPECT_EQ(array("fault list").size(), 1U);
}

TEST_P(BothBackends, WaitsHaveALimitOfTheirOwnAndEndWithTheirClients) {
  start("-n 1");
  address_ = description().node_address(1);
  const cli::HttpRequest endless{"POST",
                                 address_,
                                 cli::kApiPort,
                                 "/v1/wait",
                                 cluster().secret(),
                                 "",
                                 R"({"condition": "not cluster.quorum", "timeout_ms": 3600000000})",
                                 std::chrono::seconds(90)};
  boost::asio::io_context io;
  std::vector<unsigned> statuses;
  std::vector<std::function<void()>> disconnects(65);
  for (auto& disconnect : disconnects) {
    disconnect = cli::begin_exchange(
        io, endless, [&](const cli::HttpAnswer& answer) { statuses.push_back(answer.status); });
  }
  while (statuses.empty()) io.run_one();
  EXPECT_EQ(statuses.front(), http_status(Code::kClusterBusy));
  succeed("GET", "/v1/snapshots");
  for (const auto& disconnect : disconnects) disconnect();
  EXPECT_TRUE(poll_until_true([this] {
    return send("POST", "/v1/wait", {{"condition", "cluster.quorum"}}).status == 200;
  }));
}

TEST_P(BothBackends, AForwardedActionOutlivesItsNode) {
  start();
  create_web();
  address_ = description().node_address(1);
  const json::array words = {"explain", "quorum"};
  EXPECT_EQ(succeed("POST", "/v1/commands", {{"words", words}}).at("exit"), 0);
  EXPECT_NE(send("GET", "/v1/scenario").body.find("web"), std::string::npos);
  EXPECT_EQ(send("GET", "/v1/snapshots?%").status, 400U);
  const json::value incarnation = object("node show node-1").at("incarnation");
  EXPECT_EQ(send("POST", "/v1/nodes/node-1/restart", {}, "test:1").transport,
            cli::Transport::kBroken);
  address_.clear();
  const cli::HttpAnswer repeated = send("POST", "/v1/nodes/node-1/restart", {}, "test:1");
  EXPECT_EQ(cli::parse_object(repeated.body).value().at("node"), "node-1") << repeated.body;
  EXPECT_NE(object("node show node-1").at("incarnation"), incarnation);
}

TEST_P(BothBackends, TheControlEndpointHasTheGuardsOfANode) {
  const cli::fs::path ready_file = base_ / "ready.json";
  start("-n 1 --no-faults --ready-file " + ready_file.string());
  const json::object ready = cli::parse_object(cli::read_file(ready_file).value()).value();
  const auto status_with = [&ready](const std::string& first, const std::string& second) {
    return run_program({"/usr/bin/env", "curl", "--silent", "--noproxy", "*", "--output",
                        "/dev/null", "--write-out", "%{http_code}", "-H", first, "-H", second,
                        cli::plain(ready.at("url")) + "/v1/vms"})
        .out;
  };
  const std::string token = "Authorization: Bearer " + cli::plain(ready.at("token"));
  EXPECT_EQ(status_with(token, "Accept: */*"), "200");
  EXPECT_EQ(status_with("Authorization: Bearer wrong", "Accept: */*"), "401");
  EXPECT_EQ(status_with(token, "Host: example.test"), "403");
  EXPECT_EQ(status_with(token, "Origin: http://example.test"), "403");

  for (const char* target : {"/v1/faults", "/v1/nodes/node-1/kill", "/v1/nodes/node-1/stop",
                             "/v1/snapshots/start/restore"}) {
    EXPECT_NE(send("POST", target).body.find("--no-faults"), std::string::npos) << target;
  }
  for (const std::string& address :
       {description().control_address(), description().node_address(1)}) {
    const Outcome forged = run_program({"/usr/bin/env", "curl", "--silent", "--noproxy", "*", "-H",
                                        token, "-d", R"({"node": "node-1", "instance": 1})",
                                        "http://" + address + ":7080/v1/evidence"});
    EXPECT_NE(forged.out.find("--no-faults"), std::string::npos) << address << forged.out;
  }
  succeed("POST", "/v1/reset");  // failsim's own programs still send internal requests.
  create_web();
  EXPECT_NE(run("guest hang web").err.find("--no-faults"), std::string::npos);
  EXPECT_EQ(send("POST", "/v1/commands", {{"words", json::array{"node", "kill", "node-1"}}}).status,
            http_status(Code::kAccessDenied));
  for (const json::object& body :
       {json::object(), json::object{{"name", "--help"}}, json::object{{"name", "../up"}},
        json::object{{"name", "a"}, {"nmae", "b"}}}) {
    EXPECT_EQ(send("POST", "/v1/snapshots", body).status, 400U) << body;
  }
  EXPECT_EQ(
      send("POST", "/v1/wait", {{"condition", "not cluster.quorum"}, {"timeout_ms", 50}}).status,
      http_status(Code::kTimeout));
}

TEST_P(BothBackends, AFaultStrikesInsideAMigration) {
  start();
  create_web();
  const Outcome outcome =
      run({"migrate", "web", "--to", "node-2", "--fault", "kill target", "--during", "transfer"});
  EXPECT_EQ(outcome.exit, cli::kExitOnSource) << outcome.err;
  EXPECT_EQ(cli::parse_object(outcome.out).value().at("fault").at("phase"), "Data Transfer");
  EXPECT_EQ(owner("web"), "node-1");
  EXPECT_TRUE(object("node show node-2").at("pid").is_null());
}

INSTANTIATE_TEST_SUITE_P(On, BothBackends, testing::Values("processes", "virtual"),
                         [](const auto& backend) { return backend.param; });

}  // namespace
}  // namespace failsim::test
