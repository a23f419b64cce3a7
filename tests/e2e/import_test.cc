// A cluster from its file, and what `whatif` says of it while it runs.
#include <fstream>

#include "tests/e2e/running_cluster.h"
#include "tests/file_content.h"

namespace failsim::test {
namespace {

constexpr const char* kEveryKey =
    FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/cluster_file_fuzz/everything.yaml";

TEST_F(ClusterTest, AClusterThatIsImportedIsExportedAsItsFileAndFailsOverAsForetold) {
  const Outcome imported = run({"up", "--detach", "--import", kEveryKey});
  ASSERT_EQ(imported.exit, 0) << imported.err;
  EXPECT_EQ(run_text("export").out, content_of(kEveryKey));
  EXPECT_EQ(number_in(object("node show node-3"), "memory_bytes"), std::uint64_t{96} << 30);

  const json::value web = object("whatif --lose hv02").at("cases").at(0).at("groups").at(1);
  EXPECT_EQ(web.at("name"), "web");
  EXPECT_EQ(web.at("owner_node"), "HV01");
  ASSERT_EQ(run("node kill node-3").exit, 0);
  EXPECT_EQ(wait_for_restart_elsewhere("web", "node-3"), "node-1");
  EXPECT_NE(run_text("whatif --only node").out.find("HV02 is Down"), std::string::npos);
  EXPECT_EQ(run({"up", "--detach", "--import", kEveryKey}).exit, kExitExists);
}

TEST_F(ClusterTest, AFileWithAMistakeStartsNothing) {
  const std::string file = (base_ / "wrong.yaml").string();
  std::ofstream(file) << "failsim-cluster: 1\nnodes:\n  A: {memory: lots}\n";
  const Outcome refused = run({"up", "--detach", "--import", file});
  EXPECT_EQ(refused.exit, kExitUsage);
  EXPECT_NE(refused.err.find("wrong.yaml:3:7: memory: "), std::string::npos) << refused.err;
  EXPECT_FALSE(cluster().description().has_value());
}

}  // namespace
}  // namespace failsim::test
