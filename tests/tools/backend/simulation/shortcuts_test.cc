// The shortcuts that replace a killed leader sooner and save messages in a large cluster.
#include <gtest/gtest.h>

#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

constexpr Duration kElectionTimeout = 500 * kMillisecond;
// The launcher's word, a round of candidates, an election.
constexpr Duration kAtOnce = 120 * kMillisecond;

class ShortcutStory : public Story {
 protected:
  void begin_at(std::uint32_t nodes, std::uint64_t seed = 1) {
    WorldConfig config;
    config.nodes = nodes;
    config.seed = seed;
    begin(config);
    pass(kSecond);
  }
  Duration time_to_replace(NodeId former) {
    const Time from = world().now();
    wait("another leads", [&] { return leader() != kNoNode && leader() != former; });
    return world().now() - from;
  }
  Duration time_to_replace_killed(World::Evidence evidence) {
    const NodeId former = leader();
    world().kill(former, evidence);
    return time_to_replace(former);
  }
};

TEST_F(ShortcutStory, ALeaderThatIsKnownToBeKilledIsReplacedAtOnceAndInOneTerm) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    begin_at(seed % 2 == 0 ? 3 : 5, seed);
    const Term term = world().member(leader()).log().term();
    EXPECT_LT(time_to_replace_killed(World::Evidence::kReported), kAtOnce) << "seed " << seed;
    EXPECT_EQ(world().member(leader()).log().term(), term + 1) << "seed " << seed;
  }
}

TEST_F(ShortcutStory, OneThatIsOnlySilentIsWaitedFor) {
  begin_at(3);
  EXPECT_GT(time_to_replace_killed(World::Evidence::kNone), kElectionTimeout / 2);
}

TEST_F(ShortcutStory, OneThatWasAskedToStopIsWaitedFor) {
  begin_at(3);
  const NodeId former = leader();
  world().leave(former);
  EXPECT_GT(time_to_replace(former), kElectionTimeout / 2);
}

TEST_F(ShortcutStory, NewsOfAFormerProcessDoesNotUnseatTheNext) {
  begin_at(3);
  const NodeId leading = leader();
  const Term term = world().member(leading).log().term();
  const auto instance = static_cast<std::uint32_t>(world().member(leading).incarnation());
  world().process(node_beside({leading}))->deliver(ProcessDied{leading, instance + 1});
  pass(2 * kSecond);
  EXPECT_EQ(leader(), leading);
  EXPECT_EQ(world().member(leading).log().term(), term);
}

TEST_F(ShortcutStory, ALargeClusterRenewsItsLeasesWithFewerMessages) {
  begin_at(16);
  const std::uint64_t before = world().queue().executed();
  pass(kSecond);
  for (const NodeId node : world().nodes()) {
    EXPECT_GT(world().member(node).lease_until(), world().now() + 300 * kMillisecond);
  }
  // With a quorum round for each renewal, a second takes more than 1,750 events.
  EXPECT_LT(world().queue().executed() - before, 1'700u);
}

TEST_F(ShortcutStory, AHeartbeatReachesManyAtOnceUntilALinkHasAFault) {
  constexpr std::uint32_t kNodes = 24;
  constexpr std::uint64_t kHeartbeatsOfASecond = std::uint64_t{4} * kNodes * (kNodes - 1);
  begin_at(kNodes);
  const std::uint64_t before = world().queue().executed();
  pass(kSecond);
  EXPECT_LT(world().queue().executed() - before, kHeartbeatsOfASecond);
  EXPECT_TRUE(world().member(kNodes).hears(1, world().now()));

  world().network().cut(1, kNodes);
  pass(kSecond);
  EXPECT_FALSE(world().member(kNodes).hears(1, world().now()));
  EXPECT_TRUE(world().member(kNodes - 1).hears(1, world().now()));
}

}  // namespace
}  // namespace failsim::sim
