// The heartbeat settings of a running cluster can be changed at any moment and in any order.
#include <algorithm>
#include <array>
#include <ostream>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

struct Shape {
  std::string name;
  std::uint32_t nodes = 3;
  std::vector<std::pair<std::string, std::uint32_t>> properties = {};
  int changes = 300;

  friend std::ostream& operator<<(std::ostream& out, const Shape& shape) {
    return out << shape.name;
  }
};

class HeartbeatSettings : public Story {
 protected:
  void set(const std::string& name, std::uint32_t value) {
    ASSERT_EQ(set_dword("cluster", "", name, value).code(), 0U) << name;
  }
  bool is_down(NodeId node) const { return state().node(node)->state() == pb::NODE_DOWN; }
};

class HealthyCluster : public HeartbeatSettings, public testing::WithParamInterface<Shape> {
 protected:
  bool lacks_a_lease() {
    return std::ranges::any_of(world().nodes(), [this](NodeId node) {
      return world().member(node).lease_until() <= world().now();
    });
  }
  bool misses_a_heartbeat() {
    const Member& leading = world().member(leader());
    return std::ranges::any_of(world().nodes(),
                               [&](NodeId node) { return !leading.hears(node, world().now()); });
  }
};

TEST_P(HealthyCluster, IsNotDisturbedByAnyChangeOfHeartbeatSettings) {
  WorldConfig config;
  config.nodes = GetParam().nodes;
  config.properties.insert(config.properties.end(), GetParam().properties.begin(),
                           GetParam().properties.end());
  begin(config);
  pass(5 * kSecond);
  const std::uint64_t before = last_event();

  struct Setting {
    std::string name;
    std::array<std::uint32_t, 4> values;
  };
  const std::array<Setting, 4> settings = {{{"SameSubnetDelay", {250, 250, 700, 2000}},
                                            {"SameSubnetThreshold", {3, 3, 10, 120}},
                                            {"CrossSiteDelay", {250, 250, 1000, 4000}},
                                            {"CrossSiteThreshold", {3, 3, 20, 120}}}};
  Random random(1);
  for (int change = 0; change < GetParam().changes; ++change) {
    const Setting& setting = settings.at(random.below(state().layout().sites > 1 ? 4 : 2));
    const std::uint32_t value = setting.values.at(random.below(setting.values.size()));
    SCOPED_TRACE(testing::Message() << "change " << change << ": " << setting.name << " " << value);
    set(setting.name, value);
    const auto pause = static_cast<Duration>(random.below(2) * random.below(4 * kSecond));
    world().run_until([this] { return lacks_a_lease() || misses_a_heartbeat(); }, pause);
    ASSERT_FALSE(lacks_a_lease());
    ASSERT_FALSE(misses_a_heartbeat());
  }
  for (const pb::EventRecord& event : world().checker().events()) {
    EXPECT_TRUE(event.number() <= before || event.kind() == "property") << event.ShortDebugString();
  }
}

INSTANTIATE_TEST_SUITE_P(
    Shapes, HealthyCluster,
    testing::Values(Shape{.name = "ThreeNodes"},
                    Shape{.name = "TwoNetworks", .properties = {{"NetworkCount", 2}}},
                    Shape{.name = "TwoSites", .nodes = 4, .properties = {{"SiteCount", 2}}},
                    Shape{.name = "SharedLeaseRounds",
                          .nodes = 9,
                          .properties = {{"LogElectionTimeout", 10'000}}},
                    Shape{.name = "Ring", .nodes = 65, .changes = 40}),
    testing::PrintToStringParamName());

TEST_F(HeartbeatSettings, AShorterDetectionTimeAppliesToTheNextFailure) {
  begin();
  set("SameSubnetThreshold", 120);
  set("SameSubnetDelay", 2000);
  pass(300 * kMillisecond);
  set("SameSubnetDelay", 250);
  set("SameSubnetThreshold", 3);
  const NodeId node = node_beside({leader()});
  world().power_off(node);
  wait(
      "the node is Down", [&] { return is_down(node); }, 1300 * kMillisecond);
}

TEST_F(HeartbeatSettings, AShorterDetectionTimeAppliesToANodeThatIsAlreadySilent) {
  begin();
  set("SameSubnetThreshold", 120);
  const NodeId node = node_beside({leader()});
  world().power_off(node);
  pass(10 * kSecond);
  ASSERT_FALSE(is_down(node));
  set("SameSubnetThreshold", 3);
  wait(
      "the node is Down", [&] { return is_down(node); }, 1300 * kMillisecond);
}

TEST_F(HeartbeatSettings, ChangesCannotHideAFailureBeyondTheLongestDetectionTime) {
  begin();
  const NodeId node = node_beside({leader()});
  world().power_off(node);
  constexpr Duration kLongest = 2 * kSecond;  // This is eight heartbeats.
  const Time end = world().now() + kLongest + (600 * kMillisecond);
  for (bool is_long = true; world().now() < end; is_long = !is_long) {
    set("SameSubnetThreshold", is_long ? 8 : 3);
    pass(100 * kMillisecond);
  }
  EXPECT_TRUE(is_down(node));
}

}  // namespace
}  // namespace failsim::sim
