#include "tools/backend/client/registry.h"

#include <fstream>
#include <functional>

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>
#include <unistd.h>

#include "tests/temporary_directory.h"
#include "tools/backend/client/client.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {
namespace {

class RegistryTest : public testing::Test {
 protected:
  std::size_t files() const {
    std::size_t count = 0;
    for (const auto& file : fs::directory_iterator(state_ / ".running")) {
      if (file.is_regular_file()) ++count;
    }
    return count;
  }

  const TemporaryDirectory directory_;
  const fs::path state_{directory_.path()};
};

TEST_F(RegistryTest, ARunningClusterIsListedUntilItIsForgotten) {
  const Registry registry(state_);
  EXPECT_TRUE(registry.running().empty());
  registry.note({"lab", "/x/lab", 3, mark_of(::getpid()).value()});
  registry.note({"alpha", "/x/alpha", 5, mark_of(::getpid()).value()});
  const std::vector<RunningCluster> running = registry.running();
  ASSERT_EQ(running.size(), 2u);
  EXPECT_EQ(running[0].name, "alpha");
  EXPECT_EQ(running[1].directory, "/x/lab");
  registry.forget("/x/lab");
  registry.forget("/x/lab");
  EXPECT_EQ(registry.running().size(), 1u);
}

TEST_F(RegistryTest, StaleAndDamagedEntriesAreHealed) {
  const Registry registry(state_);
  ProcessMark gone = mark_of(::getpid()).value();
  gone.start_ticks += 1;
  registry.note({"stale", "/x/stale", 3, gone});
  std::ofstream(state_ / ".running" / "damaged.json") << "{\"name\":";
  EXPECT_EQ(files(), 2u);
  EXPECT_TRUE(registry.running().empty());
  EXPECT_EQ(files(), 0u);
}

TEST_F(RegistryTest, TheDirectoryOfAClusterKeepsWhatIsWrittenThere) {
  const ClusterDirectory directory(state_);
  EXPECT_FALSE(directory.description().has_value());
  directory.write_description({"lab", "127.70.1", 3, kDefaultNodeMemory});
  const ClusterDescription read = directory.description().value();
  EXPECT_EQ(read.node_address(2), "127.70.1.2");
  EXPECT_EQ(read.volume_address(), "127.70.1.254");
  EXPECT_EQ(directory.member_named("node-3"), 3u);
  EXPECT_FALSE(directory.member_named("node-4").has_value());
  EXPECT_FALSE(directory.member_named("node-03").has_value());

  RunningProcesses running;
  running.supervisor = mark_of(::getpid()).value();
  running.children.push_back({"node-1", running.supervisor, 77});
  directory.write_processes(running);
  EXPECT_EQ(directory.supervised()->find("node-1")->instance, 77u);
  running.supervisor.start_ticks += 1;
  directory.write_processes(running);
  EXPECT_FALSE(directory.supervised().has_value());
}

TEST(OtherFormats, AClusterIsRefusedUntilItsSupervisorHasEnded) {
  const TemporaryDirectory temporary;
  const ClusterDirectory directory(temporary.path());
  const ClusterDescription description{"lab", "127.70.1", 3, kDefaultNodeMemory};
  directory.write_description(description);
  const auto refusal = [&](const std::function<void()>& use) {
    try {
      use();
    } catch (const Failure& failure) {
      return failure.error.next;
    }
    return std::string();
  };
  const auto connect = [&] { const Client client(directory, description, {}); };
  const auto publish = [&](const ProcessMark& supervisor) {
    const json::object processes = {{"supervisor", to_json(supervisor)},
                                    {"children", json::array()}};
    replace_file(directory.processes_file(), json::serialize(processes));
  };
  ProcessMark supervisor = mark_of(::getpid()).value();
  directory.write_processes({supervisor, {}});
  EXPECT_EQ(refusal(connect), "");

  publish(supervisor);
  EXPECT_EQ(directory.processes().value().supervisor, supervisor);
  const std::string advice = refusal(connect);
  EXPECT_TRUE(advice.starts_with("Stop it and start it again: failsim down")) << advice;
  EXPECT_EQ(refusal([&] { command_supervisor(directory, {{"command", "time"}}); }), advice);
  EXPECT_NE(refusal([&] { command_supervisor(directory, {{"command", "down"}}); }), advice);

  supervisor.start_ticks += 1;
  publish(supervisor);
  EXPECT_EQ(refusal(connect), "");
}

// The disk of a VM puts the device into the high bits, unless it is that of the root directory.
TEST(ClusterDirectory, IsNotTakenForACopyInAVm) {
  const TemporaryDirectory folder;
  const ClusterDirectory directory(folder.path());
  const auto is_own_file = [&directory](std::uint64_t place) {
    const json::object processes = {
        {"place", place}, {"supervisor", to_json(ProcessMark())}, {"children", json::array()}};
    replace_file(directory.processes_file(), json::serialize(processes));
    return directory.processes().has_value();
  };
  EXPECT_TRUE(is_own_file(directory.place() ^ (std::uint64_t{0xfe21} << 40)));
  EXPECT_FALSE(is_own_file(directory.place() + 1));
}

}  // namespace
}  // namespace failsim::cli
