// `explain incident`, `explain migration` and `events` find their evidence in every state of a
// cluster.
#include <csignal>

#include <boost/json/serialize.hpp>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class IncidentSources : public ClusterTest {
 protected:
  void succeed(const std::string& words) {
    const Outcome outcome = run(words);
    EXPECT_EQ(outcome.exit, 0) << words << ": " << outcome.err;
  }
  void start(const std::string& backend) {
    up("--on " + backend);
    succeed("vm create web --modelled --memory 16MiB --owner node-2 --start");
  }
  cli::HttpAnswer ask_control_endpoint(const std::string& target) {
    return cli::exchange({"GET", description().control_address(), cli::kApiPort, target,
                          cluster().secret(), "", "", std::chrono::seconds(90)});
  }
  // Returns the kind and the object of the first cause, as in "fault node/node-2".
  static std::string first_cause(const json::value& account) {
    const json::value& cause = account.at("incidents").at(0).at("cause");
    return cli::plain(cause.at("kind")) + " " + cli::plain(cause.at("object"));
  }
  void expect_explained(const char* condition) {
    const json::object account = object("explain incident");
    EXPECT_EQ(account.at("condition"), condition);
    EXPECT_EQ(account.at("all_clear"), false);
    EXPECT_EQ(first_cause(account), "operator node/node-2") << account;
    const Outcome events = run("events --kind node-state --since 1h");
    EXPECT_NE(events.out.find("Down"), std::string::npos) << events.err;
    if (account.at("condition") == "running") return;
    EXPECT_TRUE(cli::parse_object(events.err).value().contains("warning"));
  }
  void lose_one_node() {
    succeed("node kill node-2");
    wait_for_restart_elsewhere("web", "node-2");
    expect_explained("running");
    EXPECT_EQ(first_cause(client().get("/v1/incidents?since=1h")), "operator node/node-2");
  }
  void kill_supervisor() {
    const cli::ProcessMark supervisor = cluster().supervised().value().supervisor;
    ASSERT_TRUE(cli::send_signal(supervisor, SIGKILL));
    ASSERT_TRUE(cli::wait_until_gone(supervisor, std::chrono::seconds(60)));
  }
};

TEST_F(IncidentSources, AFailedMigrationIsShownInWordsAndNotInCodes) {
  start("virtual");
  EXPECT_NE(run({"migrate", "web", "--to", "node-1", "--fault", "kill target"}).exit, 0);
  for (const char* words :
       {"object show vm web", "object show task 2", "object show job 2", "job show 2"}) {
    const Outcome shown = run_text(words);
    EXPECT_NE(shown.out.find("Failure"), std::string::npos) << words << shown.err;
    for (const char* code : {"E_FAIL", "Exception", "5050", "hresult"})
      EXPECT_EQ(shown.out.find(code), std::string::npos) << shown.out;
  }
}

TEST_F(IncidentSources, RealProcessesAreExplainedWhileNoneAnswersAndAfterTheirSupervisorDied) {
  start("processes");
  lose_one_node();
  succeed("fault inject freeze node-1,node-3 --for 1h");
  expect_explained("no-quorum");
  kill_supervisor();
  expect_explained("stopped");
}

TEST_F(IncidentSources, AVirtualClusterIsExplainedWithoutQuorumWithoutNodesAndAfterDown) {
  start("virtual");
  lose_one_node();
  succeed("node kill node-3");
  succeed("time run 1m");
  expect_explained("no-quorum");
  EXPECT_EQ(client().get("/v1/incidents").at("condition"), "no-quorum");
  succeed("node kill node-1");
  EXPECT_EQ(
      first_cause(cli::parse_json(ask_control_endpoint("/v1/incidents?since=1h").body).value()),
      "operator node/node-2");
  EXPECT_EQ(ask_control_endpoint("/v1/incidents?since=soon").status, 400U);
  EXPECT_EQ(ask_control_endpoint("/v1/incidents?page=x").status, 400U);
  succeed("down");
  expect_explained("stopped");
}

TEST_F(IncidentSources, ARestoreForgetsWhatFollowedTheSnapshot) {
  start("virtual");
  succeed("snapshot save before");
  succeed("fault inject power-off node-2 --for 1h");
  EXPECT_EQ(first_cause(object("explain incident")), "fault node/node-2");
  succeed("reset --to before");
  EXPECT_EQ(json::serialize(object("explain incident")).find("power-off"), std::string::npos);
}

TEST_F(IncidentSources, AFailedMigrationPointsToItsAccount) {
  start("virtual");
  const Outcome failed =
      run({"migrate", "web", "--to", "node-1", "--fault", "kill target", "--during", "transfer"});
  EXPECT_NE(failed.err.find("failsim explain migration"), std::string::npos) << failed.err;
  const json::object account = object("explain migration web");
  EXPECT_EQ(account.at("cause").at("kind"), "fault");
  EXPECT_EQ(
      client().get("/v1/migrations/" + cli::plain(account.at("job")) + "/explanation").at("cause"),
      account.at("cause"));
}

TEST_F(IncidentSources, ARunKeepsItsEvidence) {
  const std::string scenario = FAILSIM_SOURCE_DIR "/tests/scenarios/link-cut-in-move";
  const cli::fs::path latest = base_ / "runs/latest";
  succeed("scenario run " + scenario + " --report " + latest.parent_path().string());
  const json::object account = object("explain incident " + latest.string());
  EXPECT_NE(json::serialize(account).find("\"kind\":\"fault\""), std::string::npos) << account;
  EXPECT_EQ(object("explain incident " + scenario), account);
  cli::remove_file(latest / "evidence.json");
  expect_refused("explain incident " + latest.string(), 105, Code::kNotFound);
}

}  // namespace
}  // namespace failsim::test
