// The conversion of clusters in difficult states. Each test builds its state with today's programs,
// and then relabels the stores as format 14. old_store_test.cc has the stores of real releases.
#include <map>

#include <rocksdb/db.h>

#include "cluster/raft/checksum.h"
#include "storage/proto/store.pb.h"
#include "storage/rocks_store.h"
#include "tests/e2e/running_cluster.h"
#include "tools/backend/birth.h"

namespace failsim::test {
namespace {

class Conversion : public QuickDetectionTest {
 protected:
  cli::fs::path store_of(NodeId member) const { return cluster().node(member) / "db"; }
  cli::fs::path place_aside(NodeId member) const { return base_ / node_name(member); }

  void relabel(NodeId member, std::uint32_t format) {
    rocksdb::DB* opened = nullptr;
    ASSERT_TRUE(rocksdb::DB::Open({}, store_of(member), &opened).ok());
    const std::unique_ptr<rocksdb::DB> database(opened);
    std::string bytes;
    pb::StoreRecord record;
    ASSERT_TRUE(database->Get({}, "meta/identity", &bytes).ok() && record.ParseFromString(bytes));
    record.set_format(format + 1);
    ASSERT_TRUE(database->Put({}, "meta/identity", record.SerializeAsString()).ok());
  }

  void stop_as_older_release() {
    ASSERT_EQ(run("down").exit, 0);
    for (NodeId member = 1; member <= kLastMember; ++member) {
      if (cli::fs::exists(store_of(member))) relabel(member, 14);
    }
  }

  void create(const std::string& name) { object("vm create " + name + " --memory 16MiB --start"); }
  void lose(NodeId member) { cli::fs::rename(store_of(member), place_aside(member)); }
  void kill_node(const std::string& node) {
    object("node kill " + node);
    wait_for_node(node, "Down");
  }

  void expect_running_and_writing(const std::string& name) {
    EXPECT_TRUE(until([&] { return enum_name_in(vm(name), "state") == "Running"; }));
    wait_for_counter_above(name, counter(name));
  }

  std::map<cli::fs::path, std::uint32_t> checksums() const {
    std::map<cli::fs::path, std::uint32_t> all;
    for (const cli::fs::path& path : cli::fs::recursive_directory_iterator(directory_)) {
      if (cli::fs::is_regular_file(path)) all[path] = raft::crc32c(0, cli::read_file(path).value());
    }
    all.erase(cluster().lock_file());  // It names the last process that has tried to start.
    return all;
  }

  void expect_refused_unchanged(const std::string& words, const std::string& cause) {
    const auto before = checksums();
    const Outcome outcome = run_text("up --detach" + words);
    EXPECT_NE(outcome.exit, 0);
    EXPECT_NE(outcome.err.find(cause), std::string::npos) << outcome.err;
    EXPECT_EQ(checksums(), before);
  }
};

TEST_F(Conversion, KeepsTheWritesThatALaggingNodeLacks) {
  up();
  create("web");
  kill_node("node-1");
  create("late");
  const std::uint64_t written = counter("late");
  stop_as_older_release();
  lose(3);
  ASSERT_EQ(run("up --detach --without node-3").exit, 0);
  expect_running_and_writing("late");
  EXPECT_GE(counter("late"), written);
  EXPECT_FALSE(cli::fs::exists(store_of(3)));

  ASSERT_EQ(run("down").exit, 0);
  cli::fs::rename(place_aside(3), store_of(3));
  ASSERT_EQ(run("up --detach").exit, 0) << "The missing store is converted when it returns.";
  wait_for_node("node-3", "Up");
  expect_running_and_writing("web");
  EXPECT_EQ(run("down --purge").exit, 0);
  EXPECT_FALSE(cli::fs::exists(cluster().node(1))) << "The old stores are purged, too.";
}

TEST_F(Conversion, NeedsAQuorumOfCopiesUnlessOneIsForced) {
  up();
  create("web");
  stop_as_older_release();
  lose(2);
  lose(3);
  expect_refused_unchanged("", "--without node-2");
  const std::string without = " --without node-2 --without node-3";
  expect_refused_unchanged(without, "missing, damaged or stale: node-2, node-3.");
  EXPECT_NE(run_text("export").out.find("web"), std::string::npos) << "A reader needs no quorum.";
  ASSERT_EQ(run("up --detach --force-quorum node-1" + without).exit, 0);
  expect_running_and_writing("web");
  ASSERT_EQ(run("down").exit, 0);
  expect_refused_unchanged(without + " --force-quorum node-1", "applies only to the conversion");
}

TEST_F(Conversion, RefusesADamagedOrNewerStore) {
  up();
  create("web");
  stop_as_older_release();
  relabel(3, kStoreFormat + 1);
  expect_refused_unchanged("", "has disk format " + std::to_string(kStoreFormat + 1));
  cli::replace_file(store_of(3) / "CURRENT", "nonsense");
  expect_refused_unchanged("", "is damaged");
  ASSERT_EQ(run("up --detach --without node-3").exit, 0);
  expect_running_and_writing("web");
}

TEST_F(Conversion, ChangesNothingIfItCannotWriteTheNewStores) {
  up();
  create("web");
  stop_as_older_release();
  const auto before = checksums();
  const Outcome outcome = run_program({"/usr/bin/env", "prlimit", "--fsize=2048", FAILSIM_PROGRAM,
                                       "--dir", directory_, "up", "--detach"},
                                      {{"XDG_STATE_HOME", base_}});
  EXPECT_NE(outcome.err.find("was not converted, and is unchanged"), std::string::npos)
      << outcome.err;
  EXPECT_EQ(checksums(), before);
  ASSERT_EQ(run("up --detach").exit, 0);
  expect_running_and_writing("web");
}

TEST_F(Conversion, TakesTheForcedSideOfAFork) {
  up();
  create("web");
  kill_node("node-1");
  create("discarded");
  object("node kill node-2");
  object("node kill node-3");
  object("node start node-1 --force-quorum");
  create("kept");
  stop_as_older_release();
  lose(1);
  expect_refused_unchanged(" --without node-1",
                           "Quorum was forced on a node whose copy is missing");
  cli::fs::rename(place_aside(1), store_of(1));
  ASSERT_EQ(run("up --detach").exit, 0);
  expect_running_and_writing("kept");
  EXPECT_EQ(array("vm list").size(), 2u);
  EXPECT_NE(run("vm show discarded").exit, 0);
}

TEST_F(Conversion, NeedsOnlyTheLastNodeOfADynamicQuorum) {
  up("--set DynamicQuorum=1");
  create("web");
  object("node stop node-3");
  object("node evict node-3");
  object("node stop node-2");
  stop_as_older_release();
  lose(2);
  ASSERT_EQ(run("up --detach --without node-2").exit, 0);
  expect_running_and_writing("web");
  EXPECT_EQ(array("node list").size(), 2u);
}

class ConversionWithWitness : public Conversion, public testing::WithParamInterface<const char*> {
 protected:
  // Only node-1 and the witness know the VM "late".
  void stop_with_lagging_node() {
    up("--nodes 2");
    object(std::string("quorum set --witness ") + GetParam());
    create("web");
    kill_node("node-2");
    create("late");
    stop_as_older_release();
  }
};

TEST_P(ConversionWithWitness, CountsTheWitness) {
  stop_with_lagging_node();
  lose(2);
  ASSERT_EQ(run("up --detach --without node-2").exit, 0);
  expect_running_and_writing("late");
}

TEST_P(ConversionWithWitness, NeverTakesTheLaggingCopy) {
  stop_with_lagging_node();
  lose(1);
  if (GetParam() != std::string("disk"))
    return expect_refused_unchanged(" --without node-1", "without a quorum");
  EXPECT_NE(run_text("export").out.find("late"), std::string::npos);
  ASSERT_EQ(run("up --detach --without node-1").exit, 0);
  expect_running_and_writing("late");
}

INSTANTIATE_TEST_SUITE_P(Kinds, ConversionWithWitness, testing::Values("disk", "share", "cloud"),
                         [](const auto& kind) { return kind.param; });

TEST_F(Conversion, CanBeKilledAtEveryStep) {
  up("--nodes 2");
  create("web");
  stop_as_older_release();
  const cli::fs::path original = base_ / "original";
  cli::fs::copy(directory_, original, cli::fs::copy_options::recursive);
  const std::string cluster_id = std::to_string(cli::bootstrap_in(cluster()).cluster_id());
  const auto convert = [&](int fatal_step) {
    return run_program({"/usr/bin/env", std::string("LD_PRELOAD=") + KILL_AT_STEP_LIBRARY,
                        "ASAN_OPTIONS=verify_asan_link_order=0",
                        "KILL_AT_STEP=" + std::to_string(fatal_step), FAILSIM_NODE_PROGRAM,
                        "convert", "--dir", directory_, "--cluster-id", cluster_id});
  };
  int step = 1;
  for (; convert(step).exit != 0; ++step) {
    SCOPED_TRACE("killed at step " + std::to_string(step));
    ASSERT_NE(run_text("export").out.find("web"), std::string::npos);
    ASSERT_EQ(convert(0).exit, 0);
    for (const NodeId node : {1u, 2u}) {
      const StoreContent store = RocksStore::look(store_of(node)).take();
      ASSERT_EQ(store.identity.format, kStoreFormat);
      ASSERT_EQ(ClusterState::from_rows(store.recovered.rows).cluster().recovery_epoch(), 2u);
      ASSERT_EQ(RocksStore::identify(cluster().node(node) / "db.before-format-15").value().format,
                14u);
    }
    ASSERT_EQ(cli::read_file(cluster().volume() / "recovery_epoch"), "2\n");
    cli::fs::remove_all(directory_);
    cli::fs::copy(original, directory_, cli::fs::copy_options::recursive);
  }
  EXPECT_GT(step, 20);
  ASSERT_EQ(run("up --detach").exit, 0);
  expect_running_and_writing("web");
}

}  // namespace
}  // namespace failsim::test
