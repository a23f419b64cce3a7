// `vm show --stored` reads each node's own database.
#include <map>

#include "tests/e2e/running_cluster.h"
#include "tests/file_content.h"

namespace failsim::test {
namespace {

class StoredVm : public ClusterTest {
 protected:
  // Returns "OWNER STATE" for each node.
  static std::vector<std::string> copies_in(const json::array& rows) {
    std::vector<std::string> copies;
    for (const json::value& row : rows) {
      copies.push_back(cli::plain(row.at("owner_node")) + " " +
                       cli::plain(row.at("migration_state")));
    }
    return copies;
  }
  void await_copies(const std::vector<std::string>& expected) {
    std::vector<std::string> copies;
    poll_until_true(
        [&] { return (copies = copies_in(array("vm show WEB --stored"))) == expected; });
    EXPECT_EQ(copies, expected);
  }

  // node-3 dies before web moves, and then a migration back is canceled.
  void let_copies_differ(const std::string& backend) {
    up("--on " + backend);
    object("vm create web --modelled --memory 64MiB --owner node-1 --start");
    await_copies({3, "node-1 No Migration"});
    object("node kill node-3");
    object("migrate web --to node-2");
    object("vm create db --modelled");
    object("migrate web --to node-1 --bandwidth 1MiB/s --no-wait");
    EXPECT_EQ(run("migrate cancel web").exit, 0);
    await_copies({"node-2 Canceled", "node-2 Canceled", "node-1 No Migration"});

    const json::array rows = array("vm show db --stored");
    EXPECT_EQ(rows.at(0).at("is_running"), true);
    EXPECT_EQ(rows.at(2).at("is_running"), false);
    EXPECT_EQ(rows.at(2).at("migration_state"), nullptr);
    EXPECT_LT(rows.at(2).at("last_log_index").as_int64(),
              rows.at(0).at("applied_index").as_int64());
    expect_refused("vm show mail --stored", exit_code(Code::kGroupNotFound), Code::kGroupNotFound);
  }

  std::map<cli::fs::path, std::pair<cli::fs::file_time_type, std::string>> files_of_node(
      NodeId node) {
    std::map<cli::fs::path, std::pair<cli::fs::file_time_type, std::string>> files;
    for (const auto& entry : cli::fs::recursive_directory_iterator(cluster().node(node)))
      files[entry] = {entry.last_write_time(), entry.is_regular_file() ? content_of(entry) : ""};
    return files;
  }
};

TEST_F(StoredVm, IsReadFromLiveDeadAndStoppedNodes) {
  let_copies_differ("processes");
  object("fault inject freeze node-2 --for 1h");  // It keeps its database open.
  const auto while_open = files_of_node(2);
  await_copies({"node-2 Canceled", "node-2 Canceled", "node-1 No Migration"});
  EXPECT_TRUE(files_of_node(2) == while_open);
  array("fault heal --all");

  EXPECT_EQ(run("down").exit, 0);
  const auto before = files_of_node(3);
  await_copies({"node-2 Canceled", "node-2 Canceled", "node-1 No Migration"});
  EXPECT_TRUE(files_of_node(3) == before);

  set_content(cluster().node(1) / "db/CURRENT", "damaged");
  const Outcome text = run_text("vm show web --stored");
  EXPECT_EQ(text.exit, 1);
  EXPECT_NE(text.out.find("(unreadable)"), std::string::npos) << text.out;
  EXPECT_NE(text.out.find("4 (Canceled)"), std::string::npos) << text.out;
  EXPECT_NE(text.err.find("node-1/db is damaged"), std::string::npos) << text.err;

  cli::fs::remove_all(cluster().node(1) / "db");
  cli::fs::rename(cluster().node(3) / "db", cluster().node(1) / "db");
  const json::value rows = cli::parse_json(run("vm show web --stored").out).value();
  EXPECT_EQ(rows.at(0).at("error").at("name"), "ERROR_INVALID_DATA");
  EXPECT_EQ(rows.at(1).at("error"), nullptr);
  EXPECT_NE(rows.at(2).at("error"), nullptr);
}

TEST_F(StoredVm, IsReadFromTheSimulatedDisksWhileAVirtualClusterRuns) {
  let_copies_differ("virtual");
  EXPECT_EQ(run("down").exit, 0);
  expect_refused("vm show web --stored", exit_code(Code::kConnectionRefused),
                 Code::kConnectionRefused);
}

}  // namespace
}  // namespace failsim::test
