// What a node writes to its log, and how much of it is kept.
#include <fstream>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class NodeLog : public ClusterTest {
 protected:
  // A node says that it leaves, as information.
  std::string log_after_stop() {
    EXPECT_EQ(run("node stop node-1 --force").exit, 0);
    return cli::read_file(cluster().node_log(1)).value_or("");
  }
  void fill_to_4_mib() {
    std::ofstream(cluster().node_log(1), std::ios::app) << std::string(4 << 20, 'x') << "\n";
  }
};

TEST_F(NodeLog, AsUsualItHasEverything) {
  up("-n 1 --set DrainOnShutdown=0");
  fill_to_4_mib();
  const std::string log = log_after_stop();
  EXPECT_GT(log.size(), 4u << 20);
  EXPECT_NE(log.find("was asked to stop"), std::string::npos);
}

TEST_F(NodeLog, OfLevel2ItHasNoInformation) {
  up("-n 1 --set DrainOnShutdown=0");
  object("property set cluster ClusterLogLevel 2");
  EXPECT_EQ(log_after_stop().find("was asked to stop"), std::string::npos);
}

TEST_F(NodeLog, ItsOlderHalfIsPutAsideAndItSaysSo) {
  up("-n 1 --set DrainOnShutdown=0");
  object("property set cluster ClusterLogSize 8");
  fill_to_4_mib();
  const std::string log = log_after_stop();
  ASSERT_LT(log.size(), 1u << 20);
  EXPECT_NE(log.find("(ClusterLogSize)"), std::string::npos) << log;
  EXPECT_NE(log.find("was asked to stop"), std::string::npos) << log;
  EXPECT_GT(cli::fs::file_size(cluster().node_log(1).string() + ".older"), 4u << 20);
}

}  // namespace
}  // namespace failsim::test
