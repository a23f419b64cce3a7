// Many live migrations on real processes, in a row and in parallel.
#include "storage/volume.h"
#include "storage/volume_files.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class DeepMigrationLoad : public ClusterTest {
 protected:
  void expect_parallel_migrations_to_succeed(int count, const std::string& vm_options) {
    up("--node-memory 1TiB --set MaximumParallelMigrations=64");
    std::string names;
    for (int number = 0; number < count; ++number) names += " vm-" + std::to_string(number);
    const Outcome created = run("vm create" + names + " --owner node-1 --start " + vm_options);
    ASSERT_EQ(created.exit, 0) << created.err;
    const std::string first_leader = leader();
    const std::uint64_t since = last_event();
    for (const std::string& name : split(names)) {
      client().write("POST", "/v1/vms/" + name + "/migrate",
                     {{"to", "node-2"}, {"downtime_limit_ms", 1000}});
    }
    for (const std::string& name : split(names)) {
      const Outcome watched = run("migrate watch " + name);
      ASSERT_EQ(watched.exit, 0) << name << ": " << watched.err;
      EXPECT_EQ(owner(name), "node-2");
    }
    EXPECT_EQ(leader(), first_leader);
    for (const json::object& event : events(since)) {
      EXPECT_NE(text_in(event, "kind"), "node-state") << event;
    }
  }
};

TEST_F(DeepMigrationLoad, TwoHundredModelledVmsMoveAtOnce) {
  expect_parallel_migrations_to_succeed(
      200, "--modelled --memory 64MiB --dirty-rate 1MiB/s --working-set 16MiB");
}

TEST_F(DeepMigrationLoad, EightRealVmsMoveAtOnce) {
  expect_parallel_migrations_to_succeed(8,
                                        "--memory 128MiB --dirty-rate 8MiB/s --working-set 16MiB");
}

TEST_F(DeepMigrationLoad, AGuestKeepsItsMemoryAndItsWritesInTwoHundredMoves) {
  constexpr int kMoves = 200;
  up();
  object(
      "vm create web --memory 32MiB --dirty-rate 20MiB/s --working-set 8MiB --owner node-1 "
      "--start");
  const std::uint64_t boot = boot_id("web");
  for (int move = 1; move <= kMoves; ++move) {
    const json::object moved = object("migrate web --to node-" + std::to_string((move % 3) + 1));
    ASSERT_TRUE(flag_in(moved, "digest_match")) << moved;
  }
  EXPECT_EQ(boot_id("web"), boot);
  wait_for_counter_above("web", counter("web"));
  ASSERT_EQ(run("down").exit, 0);

  const auto journals = VolumeFiles::read_journals(cluster().volume().string());
  ASSERT_TRUE(journals.ok()) << journals.error().message;
  const std::vector<pb::JournalRecord>& journal = journals.value().at("web");
  EXPECT_EQ(check_journal(journal), std::nullopt);
  // Each new owner registers with a record whose counter is 0.
  EXPECT_GT(std::ranges::count(journal, 0U, &pb::JournalRecord::counter), kMoves);
}

}  // namespace
}  // namespace failsim::test
