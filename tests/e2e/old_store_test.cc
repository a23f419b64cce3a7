// What the releases have stored opens whole. stores/README.md describes the files.
#include "cluster/property/property_table.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class OldStores : public ClusterTest, public testing::WithParamInterface<int> {
 protected:
  void unpack(const std::string& name) {
    cli::make_directories(directory_);
    const std::string archive =
        std::string(OLD_STORES) + "/" + name + "-" + std::to_string(GetParam()) + ".tar.gz";
    ASSERT_EQ(run_program({"/usr/bin/env", "tar", "-xzf", archive, "-C", directory_}).exit, 0);
    // As a copy it gets addresses that are free here.
    cli::ClusterDescription description = *cluster().description();
    description.place = 1;
    cluster().write_description(description);
  }

  bool starts_running(const std::string& name) {
    return until([&] { return enum_name_in(vm(name), "state") == "Running"; });
  }
};

TEST_P(OldStores, OpenWholeAndGoOn) {
  unpack("format");
  const std::string description = "a cluster of format " + std::to_string(GetParam());
  EXPECT_NE(run_text("export").out.find(description), std::string::npos);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 3u);
  EXPECT_EQ(text_in(object("property get cluster Description"), "value"), description);
  EXPECT_EQ(enum_name_in(vm("db"), "state"), "Saved");
  // The first format had two names that differ in their case alone.
  const std::string off = GetParam() == 1 ? "WEB" : "off";
  EXPECT_EQ(enum_name_in(vm(off), "state"), "TurnedOff") << "by its own spelling, beside web";
  EXPECT_TRUE(starts_running("web"));
  EXPECT_EQ(owner("web"), "node-1");
  EXPECT_EQ(array("migrate list").size(), 1u);

  EXPECT_EQ(number_in(object("upgrade"), "functional_level"), kFunctionalLevel);
  EXPECT_EQ(array("group list --all").size(), array("group list").size() + 2)
      << "The cluster has its core groups.";
  object("vm start db");
  EXPECT_EQ(run("migrate db --to node-3").exit, 0);
  EXPECT_EQ(run("vm delete " + off).exit, 0);
  ASSERT_EQ(run("down").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 2u);
}

INSTANTIATE_TEST_SUITE_P(Formats, OldStores, testing::Values(1, 7, 12, 13, 14),
                         testing::PrintToStringParamName());

class OldCopies : public OldStores {
 protected:
  void expect_earlier_state() {
    EXPECT_TRUE(starts_running("web"));
    wait_for_counter_above("web", counter("web"));
    EXPECT_EQ(enum_name_in(vm("db"), "state"), "Saved");
    EXPECT_EQ(array("vm list").size(), 2u);
    EXPECT_EQ(text_in(object("property get group/web PreferredOwners"), "value"), "node-2;node-3");
  }
};

TEST_P(OldCopies, AreRestoredAndImported) {
  unpack("copies");
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_EQ(array("vm list").size(), 3u);
  object("restore " + (directory_ / "before.backup").string());
  expect_earlier_state();
  if (GetParam() >= 12) {
    object("vm create later --memory 16MiB");
    object("reset --to before");
    EXPECT_EQ(owner("web"), "node-3") << "It is not placed again.";
    expect_earlier_state();
  }
  ASSERT_EQ(run("down").exit, 0);
  ASSERT_EQ(run("up --detach --fresh --import " + (directory_ / "before.yaml").string()).exit, 0);
  EXPECT_EQ(array("vm list").size(), 2u);
  EXPECT_TRUE(starts_running("web"));
}

INSTANTIATE_TEST_SUITE_P(Formats, OldCopies, testing::Values(7, 12, 13, 14),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::test
