// What one client does to the machines while another one saves or restores a snapshot.
#include <thread>

#include "storage/posix_file.h"
#include "tests/e2e/running_cluster.h"
#include "tools/backend/client/control.h"

namespace failsim::test {
namespace {

class SecondClient : public QuickDetectionTest, public testing::WithParamInterface<std::string> {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    up("--on " + GetParam());
    object("vm create web --modelled");
    object("snapshot save start");
    supervisor_ = cluster().processes().value().supervisor;
  }

  void expect_whole_cluster() {
    ASSERT_TRUE(cli::is_alive(supervisor_));
    object("reset --to start");
    EXPECT_EQ(array("vm list").size(), 1U);
    for (const json::value& node : array("node list"))
      EXPECT_EQ(enum_name_in(node.as_object(), "state"), "Up");
  }

  cli::ProcessMark supervisor_;
};

TEST_P(SecondClient, DoesNotEndTheClusterDuringARestore) {
  for (const char* command : {"node kill node-2", "fault inject kill node-3 --for 1s",
                              "fault inject volume-restart", "cluster stop"}) {
    const std::jthread other([&](const std::stop_token& stop) {
      while (!stop.stop_requested()) run(std::string("--time-limit 2s ") + command);
    });
    run("--time-limit 2s reset --to start");  // Either client may be refused.
    ASSERT_TRUE(cli::is_alive(supervisor_)) << command;
  }
  expect_whole_cluster();
}

TEST_P(SecondClient, DoesNotGetAFaultIntoASnapshot) {
  object("fault inject freeze node-3 --for 10m");
  // This is the command of a client whose own check has preceded the fault.
  EXPECT_THROW(cli::command_supervisor(cluster(), {{"command", "snapshot-save"}, {"name", "late"}}),
               cli::Failure);
  expect_whole_cluster();
}

TEST_P(SecondClient, AddsANodeEitherBeforeOrAfterARestore) {
  const std::unique_ptr<Program> other = begin("--time-limit 5s node add");
  object("reset --to start");
  other->wait();  // It may be refused.
  EXPECT_LE(cluster().nodes().size(), array("node list").size());
  expect_whole_cluster();
}

INSTANTIATE_TEST_SUITE_P(On, SecondClient, testing::Values("processes", "virtual"),
                         [](const auto& backend) { return backend.param; });

using FailedRestore = QuickDetectionTest;

TEST_F(FailedRestore, LeavesTheOtherNodesRunningIfOneCannotStart) {
  up();
  object("snapshot save start");
  object("node kill node-2");
  {
    const auto lock = failsim::lock_directory(cluster().node(2), "a node");
    ASSERT_TRUE(lock.ok());
    expect_refused("reset --to start", exit_code(Code::kNodeNotAvailable), Code::kNodeNotAvailable);
    object("vm create web --modelled");
  }
  object("node start node-2");
  EXPECT_EQ(enum_name_in(object("node show node-2"), "state"), "Up");
}

TEST_F(FailedRestore, IsRepeatedUntilItsFilesCanBeWritten) {
  up();
  object("snapshot save start");
  object("vm create web --modelled");
  const cli::fs::path obstacle = directory_ / "failpoints";
  cli::remove_file(obstacle);
  cli::make_directories(obstacle);
  expect_refused("reset --to start", 1, Code::kWriteFault);
  expect_refused("node start node-1", exit_code(Code::kNotReady), Code::kNotReady);
  cli::fs::remove(obstacle);
  ASSERT_TRUE(poll_until_true([this] { return cli::fs::exists(cluster().endpoints_file()); }));
  EXPECT_TRUE(array("vm list").empty());
}

}  // namespace
}  // namespace failsim::test
