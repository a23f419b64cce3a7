// Power failures, grey failures and disks that lose synced writes, on real processes.
#include <csignal>

#include "tests/e2e/running_cluster.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/store_content.h"

namespace failsim::test {
namespace {

class MachineFaults : public RunningCluster {
 protected:
  std::string inject(const std::string& words) {
    return std::to_string(number_in(object("fault inject " + words + " --for 10m"), "id"));
  }
  void heal(const std::string& id) { EXPECT_EQ(array("fault clear " + id).size(), 1u); }
  bool runs(const std::string& node) { return cli::process_of_node(cluster(), node).has_value(); }

  // These three concern node-3, which is the target of the faults.
  Recording database() { return cli::dump_store(cluster(), 3, cluster().node(3)); }
  bool has_logged_write(const std::string& name) {
    return std::ranges::any_of(database().recovered().entries, [&name](const EntryPtr& entry) {
      return entry->command().find(name) != std::string::npos;
    });
  }
  void write_and_replicate(const std::string& name) {
    object("vm create " + name + " --memory 16MiB");
    EXPECT_TRUE(poll_until_true([&] { return has_logged_write(name); }));
  }

  // Heals a fault, and waits until a new process of node-3 has joined the cluster.
  void heal_and_rejoin(const std::string& id) {
    wait_for_node("node-3", "Down");
    heal(id);
    wait_for_node("node-3", "Up");
  }
};

TEST_F(MachineFaults, AFrozenNodeLosesItsUnsyncedRowsButNoLogEntry) {
  write_and_replicate("acknowledged");
  // The rows of the last entry are written after the last sync.
  ASSERT_TRUE(poll_until_true([this] {
    const Recording now = database();
    return now.recovered().applied == now.recovered().entries.back()->index();
  }));
  ASSERT_EQ(::kill(cli::process_of_node(cluster(), "node-3")->pid, SIGSTOP), 0);
  const Index applied = database().recovered().applied;
  const std::string power = inject("power-off node-3");
  EXPECT_LT(database().recovered().applied, applied);
  EXPECT_TRUE(has_logged_write("acknowledged"));
  heal_and_rejoin(power);
}

TEST_F(MachineFaults, AFailpointCutsThePower) {
  object("vm create web --memory 16MiB --owner node-1 --start");
  inject("disk-lie node-3");
  write_and_replicate("forgotten");
  inject("failpoint target.transfer.after-persist terms=1*power-off");
  object("migrate web --to node-3 --no-wait");
  EXPECT_TRUE(poll_until_true([this] {
    return run("fault list").out.find("power-off node-3 evidence=silent") != std::string::npos;
  }));
  EXPECT_FALSE(runs("node-3"));
  EXPECT_FALSE(has_logged_write("forgotten"));
}

TEST_F(MachineFaults, AllMeansTheNodesThatRun) {
  inject("crash node-3");
  wait_for_node("node-3", "Down");
  expect_refused("fault inject power-off node-2,node-3", 1, Code::kNodeDown);
  heal(inject("power-off all"));
  EXPECT_TRUE(runs("node-1") && runs("node-2"));
  EXPECT_FALSE(runs("node-3"));
  EXPECT_EQ(array("fault clear").size(), 1u);
  EXPECT_TRUE(runs("node-3"));
}

TEST_F(MachineFaults, AGreyNodeAnswersNoClientAndStoresNothing) {
  const auto status = [this] { return client().ask(3, "/v1/status", std::chrono::seconds(20)); };
  const std::string grey = inject("grey node-3");
  EXPECT_NE(status().transport, cli::Transport::kAnswered);
  object("vm create delayed --memory 16MiB");
  EXPECT_FALSE(has_logged_write("delayed"));
  heal(grey);
  EXPECT_EQ(status().transport, cli::Transport::kAnswered);
  EXPECT_TRUE(poll_until_true([this] { return has_logged_write("delayed"); }));
}

TEST_F(MachineFaults, ALyingDiskLosesSyncedWritesUntilItIsHealed) {
  write_and_replicate("durable");
  const std::string lie = inject("disk-lie node-3");
  expect_refused("fault inject disk-lie node-2", 1, Code::kInvalidState);
  expect_refused("fault inject disk-replace node-3", 1, Code::kInvalidState);
  write_and_replicate("forgotten");
  const std::string power = inject("power-off node-3");
  EXPECT_TRUE(has_logged_write("durable"));
  EXPECT_FALSE(has_logged_write("forgotten"));
  heal(lie);
  EXPECT_TRUE(has_logged_write("forgotten"));
  EXPECT_FALSE(runs("node-3")) << "The power is still off.";
  heal_and_rejoin(power);
}

TEST_F(MachineFaults, ANodeStopsOnAnOlderCopyOfItsDatabase) {
  expect_refused("fault inject disk-restore node-3 age=2", 1, Code::kInvalidState);
  expect_refused("fault inject disk-restore all", 1, Code::kInvalidState);
  heal_and_rejoin(inject("kill node-3"));
  write_and_replicate("latest");
  const std::uint32_t first_process = database().recovered().starts.front().instance;
  const std::string restore = inject("disk-restore node-3 age=2");
  EXPECT_TRUE(poll_until_true(
      [this] { return database().recovered().starts.size() == 1 && !runs("node-3"); }));
  EXPECT_NE(database().recovered().starts.at(0).instance, first_process);
  heal_and_rejoin(restore);
  EXPECT_EQ(database().recovered().starts.at(0).instance, first_process);
}

TEST_F(MachineFaults, AReplacedDiskComesBackEvenIfTheSupervisorIsKilled) {
  const StoreId original = database().config().store_id;
  inject("disk-replace node-3");
  wait_for_node("node-3", "Down");
  EXPECT_NE(database().config().store_id, original);
  const cli::RunningProcesses running = cluster().processes().value();
  ASSERT_EQ(::kill(running.supervisor.pid, SIGKILL), 0);
  for (const cli::RunningChild& child : running.children) {
    ASSERT_TRUE(cli::wait_until_gone(child.process, std::chrono::minutes(1)));
  }
  object("up --detach");
  EXPECT_EQ(database().config().store_id, original);
  wait_for_node("node-3", "Up");
}

}  // namespace
}  // namespace failsim::test
