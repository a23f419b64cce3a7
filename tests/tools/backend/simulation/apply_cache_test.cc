// A world whose replicas share their states runs exactly as one in which each has its own.
#include <cstdint>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

class ApplyCacheStory : public Story {
 protected:
  static constexpr std::uint32_t kNodes = 5;

  // Nodes leave the apply cache one after the other: by the end of their process, with and without
  // what was not synced, and by a snapshot. Returns the hashes of the trace and of the state.
  std::pair<std::uint64_t, std::uint64_t> run(std::uint64_t seed, bool shares, bool is_prepared) {
    WorldConfig config;
    config.seed = seed;
    config.nodes = kNodes;
    config.compact_every = 8;
    config.check_state_every = 5;
    config.apply_cache_from_nodes = shares ? kNodes : kNodes + 1;
    if (is_prepared) config.prepare = [](cli::InitialState&) {};
    begin(config);
    for (NodeId node = 1; node <= kNodes; ++node) create(node);
    pass(kSecond);
    EXPECT_EQ(&world().member(1).state().cluster() == &world().member(2).state().cluster(), shares);

    const NodeId first_leader = leader();
    const NodeId powerless = node_beside({first_leader});
    const NodeId lagging = node_beside({first_leader, powerless});
    world().power_off(powerless);
    world().partition({lagging}, {first_leader});
    for (NodeId number = kNodes + 1; number <= 5 * kNodes; ++number) create(number);
    world().network().heal_all();
    world().start(powerless);
    pass(3 * kSecond);
    world().kill(first_leader);
    pass(3 * kSecond);
    world().start(first_leader);
    pass(3 * kSecond);

    for (const NodeId node : world().nodes()) world().checker().compare_state(world().member(node));
    EXPECT_EQ(state().vms().size(), 5 * kNodes);
    EXPECT_TRUE(world().checker().violations().empty());
    return {world().trace().hash(), state().hash()};
  }

 private:
  // The ids of requests are in the state, and those of ask() go on from run to run.
  void create(NodeId number) {
    pb::Request request;
    request.set_client("story");
    request.set_sequence(number);
    request.mutable_create_vm()->set_name("vm-" + std::to_string(number));
    *request.mutable_create_vm()->mutable_config() = small_vm();
    request.mutable_create_vm()->set_start(true);
    EXPECT_TRUE(world().ask(leader(), request, [](const pb::Reply&) {}));
    pass(20 * kMillisecond);
  }
};

TEST_F(ApplyCacheStory, TheRunIsTheSameWithItAndWithout) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    for (const bool is_prepared : {false, true})
      EXPECT_EQ(run(seed, true, is_prepared), run(seed, false, is_prepared)) << "seed " << seed;
  }
}

}  // namespace
}  // namespace failsim::sim
