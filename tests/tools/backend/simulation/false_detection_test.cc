// No live node is declared Down under load, brief freezes and message loss, although the detection
// time is only 750 ms.
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tools/dev/benchmark/busy_world.h"

namespace failsim::sim {
namespace {

class FalseDetection : public testing::TestWithParam<std::uint64_t> {};

TEST_P(FalseDetection, DoesNotOccurInAnHour) {
  constexpr std::uint32_t kNodes = 3;
  constexpr Duration kLongestFreeze = 200 * kMillisecond;
  WorldConfig config = bench::BusyWorld::config_of(kNodes, GetParam());
  config.link.loss_per_mille = 10;
  config.host.quantum = 5 * kSecond;
  bench::BusyWorld busy(config);
  World& world = busy.world();
  busy.create(kNodes);
  busy.keep_migrating(1, 300 * kSecond);
  Random random(GetParam());
  const auto up_to = [&random](Duration most) {
    return static_cast<Duration>(random.below(static_cast<std::uint64_t>(most)));
  };
  for (const Time end = world.now() + kHour; world.now() < end;) {
    world.run_for(kLongestFreeze + up_to(20 * kSecond));
    const NodeId node = world.nodes()[random.below(kNodes)];
    world.stop(node);
    world.queue().after(up_to(kLongestFreeze), [&world, node] { world.cont(node); });
    busy.write(1);
  }
  const auto was_any_node_down = [&world] {
    return world.checker().coverage().counts().contains("node Down");
  };
  EXPECT_FALSE(was_any_node_down());
  for (const auto& violation : world.checker().violations()) ADD_FAILURE() << violation.text;
  EXPECT_GE(busy.migrations(), 10U);

  world.run_for(kLongestFreeze);
  world.stop(world.nodes().front());
  EXPECT_TRUE(world.run_until(was_any_node_down, 10 * kSecond)) << "A long freeze is detected.";
}

INSTANTIATE_TEST_SUITE_P(Deep, FalseDetection, testing::Range<std::uint64_t>(1, 51),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::sim
