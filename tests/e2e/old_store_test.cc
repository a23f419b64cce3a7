// What older programs have stored opens whole. stores/format-N.tar.gz is the directory of a cluster
// that a program of that format made: three nodes; db was migrated and saved, web runs, another is
// off. In format 9, the VM that is off has the hardware that the cmdlets stored as JSON.
// Format 13 was written by the build from conda-forge, whose RocksDB is newer than Debian 12's.
#include "cluster/state/functional_level.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class OldStores : public ClusterTest, public testing::WithParamInterface<int> {};

TEST_P(OldStores, OpenWholeAndGoOn) {
  cli::make_directories(directory_);
  const std::string archive =
      std::string(OLD_STORES) + "/format-" + std::to_string(GetParam()) + ".tar.gz";
  ASSERT_EQ(run_program({"/usr/bin/env", "tar", "-xzf", archive, "-C", directory_.string()}).exit,
            0);
  // As a copy it gets addresses that are free here.
  cli::ClusterDescription description = *cluster().description();
  description.place = 1;
  cluster().write_description(description);

  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 3u);
  const std::string format = std::to_string(GetParam());
  EXPECT_EQ(text_in(object("property get cluster Description"), "value"),
            "a cluster of format " + format);
  EXPECT_EQ(enum_name_in(vm("db"), "state"), "Saved");
  // The first format had two names that differ in their case alone.
  const std::string off = GetParam() == 1 ? "WEB" : "off";
  EXPECT_EQ(enum_name_in(vm(off), "state"), "TurnedOff") << "by its own spelling, beside web";
  EXPECT_TRUE(until([this] { return enum_name_in(vm("web"), "state") == "Running"; }));
  EXPECT_EQ(owner("web"), "node-1");
  EXPECT_EQ(array("migrate list").size(), 1u);

  EXPECT_EQ(number_in(object("upgrade"), "functional_level"), kProgramLevel);
  EXPECT_EQ(array("group list --all").size(), array("group list").size() + 2)
      << "The upgrade creates the core groups.";
  if (GetParam() == 9) {
    const json::object hardware = object("object show hardware off");
    EXPECT_EQ(number_in(hardware, "processor_count"), 4u);
    EXPECT_EQ(text_in(hardware, "current_checkpoint_name"), "before");
    EXPECT_EQ(number_in(object("object show adapter off/1"), "vlan"), 7u);
    expect_refused("disk delete data.vhdx", 1, Code::kSharingViolation);
  }
  object("vm start db");
  EXPECT_EQ(run("migrate db --to node-3").exit, 0);
  EXPECT_EQ(run("vm delete " + off).exit, 0);
  ASSERT_EQ(run("down").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 2u);
}

INSTANTIATE_TEST_SUITE_P(Formats, OldStores, testing::Range<int>(1, kProgramLevel + 1),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::test
