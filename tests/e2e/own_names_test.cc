// Clusters of real processes whose nodes, sites and networks have their own names.
#include <boost/json/serialize.hpp>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class OwnNames : public ClusterTest {
 protected:
  // Returns what the command prints, after checking that it has no default name.
  std::string printed(const std::string& words) {
    const Outcome outcome = run(words);
    const std::string text = outcome.out + outcome.err;
    for (const char* name : {"node-1", "node-2", "node-3", "site-1", "network-1"}) {
      EXPECT_EQ(text.find(name), std::string::npos) << words << " printed " << text;
    }
    return text;
  }
};

TEST_F(OwnNames, EveryCommandAcceptsAndShowsThem) {
  up("--nodes HV01,HV02,HV03 --sites East,West --networks Management,Storage");
  object("vm create web --memory 16MiB --owner hv01 --start");
  EXPECT_EQ(text_in(object("migrate web --to node-2"), "to"), "HV02");
  EXPECT_EQ(run("migrate web --to hv02").exit, 0) << "It is already there.";
  EXPECT_EQ(run("group move web --to node-2").exit, 0);
  object("group owners web --preferred hv03;node-1");
  EXPECT_EQ(text_in(object("property get group/web PreferredOwners"), "value"), "HV03;HV01");
  EXPECT_EQ(text_in(object("fault inject link-delay hv01->west min=1ms"), "order"),
            "link-delay HV01->West min=1ms");
  object("fault inject freeze node-3 for=60s");
  EXPECT_NE(printed("fault list").find("freeze HV03"), std::string::npos);
  printed("fault heal --all");
  EXPECT_EQ(text_in(object("node kill hv02"), "node"), "HV02");
  EXPECT_EQ(wait_for_restart_elsewhere("web", "HV02"), "HV03");
  EXPECT_NE(printed("node kill HV02").find("HV02 is not running"), std::string::npos);
  const json::object explained = object("explain group web");
  EXPECT_EQ(explained.at("needs").at(0).at("object"), "node/HV03");
  EXPECT_EQ(explained.at("losses").at(0).at("fate"), "down");
  object("node start node-2");
  for (const char* words : {"status", "node list", "node show node-1", "quorum show", "events",
                            "network list", "migrate list", "task list", "volume list", "export",
                            "explain placement web", "explain group web", "whatif", "reset"}) {
    EXPECT_FALSE(printed(words).empty()) << words;
  }
  const std::string metrics = client().ask(1, "/metrics", std::chrono::seconds(30)).body;
  EXPECT_NE(metrics.find("node=\"HV03\",site=\"East\""), std::string::npos);
  EXPECT_EQ(metrics.find("node-1"), std::string::npos);

  ASSERT_EQ(run("down").exit, 0);
  EXPECT_EQ(run("up --detach --nodes A1,A2,A3").exit, kExitUsage);
  ASSERT_EQ(run("up --detach --nodes HV01,HV02,HV03 --without hv03").exit, 0);
  EXPECT_TRUE(is_null_in(object("node show HV03"), "pid"));
}

TEST_F(OwnNames, ANameIsUsedAgainForALargerNode) {
  up("--nodes HV01,HV02,HV03 --node-memory 64MiB");
  object("property set node/HV02 Description old");
  object("node evict HV02");
  expect_refused("node add hv01", exit_code(Code::kNodeExists), Code::kNodeExists);
  EXPECT_EQ(number_in(object("node add HV02 --memory 256MiB"), "id"), 2u);
  EXPECT_EQ(text_in(object("property get node/HV02 Description"), "value"), "");
  object("vm create big --memory 128MiB --start");
  EXPECT_EQ(owner("big"), "HV02");
  ASSERT_EQ(run("down").exit, 0);
  ASSERT_EQ(run("up --detach").exit, 0);
  EXPECT_TRUE(until([this] { return enum_name_in(vm("big"), "state") == "Running"; }));
}

TEST_F(OwnNames, RenamedObjectsAreFoundByFaultsAndShownWithTheirHardware) {
  up("--networks 2");
  object("vm create web --memory 16MiB --owner node-1 --start");
  object("disk create data.vhdx --size 2GiB");
  object("drive add web --path data.vhdx");
  object("vm rename web --to shop");
  object("network rename network-2 --to Live");
  EXPECT_EQ(run("vm set shop").exit, kExitUsage);
  EXPECT_NE(run_text("disk list").out.find("2 GiB"), std::string::npos);
  EXPECT_NE(run_text("object show hardware shop").out.find("drives:\n"), std::string::npos);
  EXPECT_EQ(text_in(object("fault inject link-delay all<->all min=1ms network=live"), "order"),
            "link-delay all<->all min=1ms network=2");
  const std::uint64_t boot = boot_id("shop");
  EXPECT_EQ(text_in(object("migrate shop --to node-2"), "to"), "node-2");
  EXPECT_EQ(boot_id("shop"), boot);
  object("fault inject guest-crash shop");
  EXPECT_TRUE(until([&] { return boot_id("shop") != boot; }));
}

TEST_F(OwnNames, NodesAddedOverHttpAreKnownByName) {
  up("--nodes HV01,HV02,HV03 --sites East,West");
  client().write("POST", "/v1/nodes", {{"name", "HV04"}, {"site", "East"}});
  client().write("POST", "/v1/nodes", {{"name", "HV05"}});
  object("node start hv04");
  EXPECT_EQ(text_in(object("node show HV04"), "site"), "East");
  object("node evict hv05");
  EXPECT_NE(json::serialize(object("fault inject link-delay West->East min=1ms")).find("HV04"),
            std::string::npos);
}

TEST_F(OwnNames, InvalidNamesCreateNoCluster) {
  for (const char* words :
       {"--nodes HV01,hv01", "--nodes HV01,,HV02", "--nodes leader", "--nodes node-2,node-1",
        "--nodes A,B --sites A,C", "--nodes A --sites B,C", "--nodes failsim", "--networks a;b"}) {
    EXPECT_EQ(run(std::string("up --detach ") + words).exit, kExitUsage) << words;
    EXPECT_FALSE(cluster().description().has_value()) << words;
  }
}

}  // namespace
}  // namespace failsim::test
