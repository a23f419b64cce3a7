// Prometheus as Debian has it, configured as the page says, with our rules and the queries of our
// board.
#include "tests/e2e/running_cluster.h"
#include "tools/backend/client/nodes.h"

namespace failsim::test {
namespace {

class Prometheus : public QuickDetectionTest {
 protected:
  static std::string shipped(const std::string& name) {
    return cli::read_file(cli::fs::path(FAILSIM_SOURCE_DIR) / name).value();
  }
  // Of the cluster's own addresses one that nobody has.
  std::string server() const { return description().subnet + ".252:7080"; }
  std::string configure() {
    const std::string page = shipped("docs/how-to/monitoring.md");
    const std::size_t begin = page.find("rule_files");
    std::string text = page.substr(begin, page.find("```", begin) - begin);
    const auto put = [&text](const std::string& word, const std::string& value) {
      text.replace(text.find(word), word.size(), value);
    };
    put("/usr/share/failsim/monitoring/", "");
    put("DIRECTORY", directory_.string());
    put("ADDRESS", description().node_address(1));
    cli::replace_file(base_ / "alerts.yml", shipped("tools/windows/monitoring/alerts.yml"));
    cli::replace_file(base_ / "prometheus.yml", text + "global: {evaluation_interval: 500ms}\n");
    return (base_ / "prometheus.yml").string();
  }
  bool finds(const std::string& query) {
    return poll_until_true([&] {
      const Outcome answer = run_program({kTool, "query", "instant", "http://" + server(), query},
                                         {{"NO_PROXY", "*"}});
      return answer.exit == 0 && answer.out.find("=>") != std::string::npos;
    });
  }

  static constexpr const char* kTool = "/usr/bin/promtool";
};

TEST_F(Prometheus, SeesAMigrationAFailoverAndTheEndOfTheQuorum) {
  if (!cli::fs::exists("/usr/bin/prometheus"))
    GTEST_SKIP() << "Debian's prometheus is not installed.";
  ASSERT_EQ(run("up --detach").exit, 0);
  const std::string configuration = configure();
  const Outcome checked = run_program({kTool, "check", "config", configuration});
  ASSERT_EQ(checked.exit, 0) << checked.err;
  const Program prometheus({"/usr/bin/prometheus", "--config.file=" + configuration,
                            "--log.level=error", "--storage.tsdb.path=" + (base_ / "data").string(),
                            "--web.listen-address=" + server()});
  object("vm create web --memory 16MiB --owner node-1 --start");
  ASSERT_EQ(run("migrate web --to node-2").exit, 0);
  ASSERT_TRUE(
      finds(R"(windows_mscluster_resourcegroup_owner_node{name="web",node_name="node-2"} == 1)"));

  const json::object board =
      cli::parse_object(shipped("tools/windows/monitoring/grafana.json")).value();
  for (const json::value& panel : board.at("panels").as_array()) {
    const std::string query = text_in(panel.at("targets").at(0).as_object(), "expr");
    ASSERT_TRUE(finds(query)) << query;
  }

  ASSERT_EQ(run("node kill node-2").exit, 0);
  ASSERT_TRUE(finds(R"(ALERTS{alertname="ClusterNodeDown",name="node-2",alertstate="firing"})"));
  ASSERT_TRUE(finds(R"(ALERTS{alertname="ClusterProblem",name="node-2",reason="node-down"})"));
  ASSERT_TRUE(finds("failsim_failovers_total == 1"));
  ASSERT_EQ(run("node kill node-3").exit, 0);
  EXPECT_TRUE(finds(R"(ALERTS{alertname="ClusterServiceStopped"})"));
}

}  // namespace
}  // namespace failsim::test
