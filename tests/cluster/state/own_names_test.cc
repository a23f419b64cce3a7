// Nodes that are added with their own name, memory and site.
#include <gtest/gtest.h>

#include "cluster/state/node_names.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class OwnNames : public SmallCluster {
 protected:
  OwnNames() {
    pb::Bootstrap bootstrap = formed_of(2, 1000 * kMebibyte);
    bootstrap.set_cluster_name("lab");
    ClusterNames names;
    EXPECT_EQ(name_sites(names, {"East", "West"}), std::nullopt);
    EXPECT_EQ(name_nodes(names, {"HV01", "HV02"}), std::nullopt);
    add_names(bootstrap, names);
    pb::Bootstrap::Property& sites = *bootstrap.add_properties();
    sites.set_name("SiteCount");
    sites.set_value(encode_value(Value::dword(2)).value());
    state = ClusterState::born(bootstrap);
  }

  static pb::Request addition(const std::string& name, const std::string& site = "",
                              std::uint64_t memory_bytes = 0) {
    pb::Request request;
    request.mutable_add_node()->set_name(name);
    request.mutable_add_node()->set_site(site);
    request.mutable_add_node()->set_memory_bytes(memory_bytes);
    return request;
  }
  Code add(const std::string& name, const std::string& site = "", std::uint64_t memory_bytes = 0) {
    return static_cast<Code>(ask(addition(name, site, memory_bytes)).code());
  }
};

TEST_F(OwnNames, AnAddedNodeHasItsMemoryAndSiteAlsoAfterARestart) {
  ASSERT_EQ(add("HV03", "west", 64 * kMebibyte), Code::kOk);
  const ClusterState reopened = ClusterState::from_rows(state.rows());
  EXPECT_EQ(reopened.names(), state.names());
  for (const ClusterState* one : {&std::as_const(state), &reopened}) {
    EXPECT_EQ(one->find_node("hv03")->memory_bytes(), 64 * kMebibyte);
    EXPECT_EQ(one->property(ObjectKind::kNode, "HV03", "Site").text(), "West");
    EXPECT_TRUE(one->heartbeat_intervals().layout.are_apart(1, 3));
  }
}

TEST_F(OwnNames, ACopyOfTheStateDoesNotSeeLaterNames) {
  const ClusterState before = state;
  ASSERT_EQ(add("HV03"), Code::kOk);
  EXPECT_EQ(before.names().find_node("HV03"), kNoNode);
}

TEST_F(OwnNames, ARefusedAdditionChangesNoNode) {
  EXPECT_EQ(add("hv01"), Code::kNodeExists);
  EXPECT_EQ(add("node-2"), Code::kNodeExists);
  EXPECT_EQ(add("node-9"), Code::kInvalidParameter);
  EXPECT_EQ(add("East"), Code::kInvalidParameter);
  EXPECT_EQ(add("LAB"), Code::kInvalidParameter);
  EXPECT_EQ(add("HV 3"), Code::kInvalidParameter);
  EXPECT_EQ(add("HV03", "North"), Code::kInvalidData);
  EXPECT_EQ(add("HV03", "site-3"), Code::kInvalidData);
  EXPECT_EQ(state.last_node(), 2u);
}

TEST_F(OwnNames, PropertiesStoreTheCanonicalNames) {
  ASSERT_EQ(set(ObjectKind::kCluster, "", "PreferredSite", "site-2").code(), 0u);
  EXPECT_EQ(state.property(ObjectKind::kCluster, "", "PreferredSite").text(), "West");
  EXPECT_EQ(state.preferred_site(), 2u);
  ASSERT_EQ(set(ObjectKind::kNode, "node-2", "Description", "rack 7").code(), 0u);
  EXPECT_EQ(state.property(ObjectKind::kNode, "HV02", "Description").text(), "rack 7");
}

}  // namespace
}  // namespace failsim
