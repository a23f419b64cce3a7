// What the quick pace does sooner or with less, and what it leaves as it is.
#include <gtest/gtest.h>

#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

constexpr Duration kElectionTimeout = 500 * kMillisecond;
// The launcher's word, a round of candidates, an election.
constexpr Duration kAtOnce = 120 * kMillisecond;

class PaceStory : public Story {
 protected:
  void begin_at(Pace pace, std::uint32_t nodes, std::uint64_t seed = 1) {
    WorldConfig config;
    config.pace = pace;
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
  std::uint64_t events_of_a_second_at_rest(Pace pace) {
    begin_at(pace, 16);
    const std::uint64_t before = world().queue().executed();
    pass(kSecond);
    for (const NodeId node : world().nodes()) {
      EXPECT_GT(world().member(node).lease_until(), world().now() + 300 * kMillisecond);
    }
    return world().queue().executed() - before;
  }
};

TEST_F(PaceStory, ALeaderThatIsKnownToBeKilledIsReplacedAtOnceAndInOneTerm) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    begin_at(Pace::kQuick, seed % 2 == 0 ? 3 : 5, seed);
    const Term term = world().member(leader()).log().term();
    EXPECT_LT(time_to_replace_killed(World::Evidence::kReported), kAtOnce) << "seed " << seed;
    EXPECT_EQ(world().member(leader()).log().term(), term + 1) << "seed " << seed;
  }
}

TEST_F(PaceStory, OneThatIsOnlySilentIsWaitedFor) {
  begin_at(Pace::kQuick, 3);
  EXPECT_GT(time_to_replace_killed(World::Evidence::kNone), kElectionTimeout / 2);
}

TEST_F(PaceStory, OneThatWasAskedToStopIsWaitedFor) {
  begin_at(Pace::kQuick, 3);
  const NodeId former = leader();
  world().leave(former);
  EXPECT_GT(time_to_replace(former), kElectionTimeout / 2);
}

TEST_F(PaceStory, ThePlainPaceWaitsForAKilledLeaderToo) {
  begin_at(Pace::kPlain, 3);
  EXPECT_GT(time_to_replace_killed(World::Evidence::kReported), kElectionTimeout / 2);
}

TEST_F(PaceStory, NewsOfAFormerProcessDoesNotUnseatTheNext) {
  begin_at(Pace::kQuick, 3);
  const NodeId leading = leader();
  const Term term = world().member(leading).log().term();
  const auto instance = static_cast<std::uint32_t>(world().member(leading).incarnation());
  world().process(node_beside({leading}))->deliver(ProcessDied{leading, instance + 1});
  pass(2 * kSecond);
  EXPECT_EQ(leader(), leading);
  EXPECT_EQ(world().member(leading).log().term(), term);
}

TEST_F(PaceStory, ALargeClusterRenewsItsLeasesWithFewerMessages) {
  const std::uint64_t plain = events_of_a_second_at_rest(Pace::kPlain);
  EXPECT_LT(events_of_a_second_at_rest(Pace::kQuick), plain * 9 / 10);
}

TEST_F(PaceStory, AHeartbeatReachesManyAtOnceUntilALinkHasAFault) {
  constexpr std::uint32_t kNodes = 24;
  constexpr std::uint64_t kHeartbeatsOfASecond = std::uint64_t{4} * kNodes * (kNodes - 1);
  begin_at(Pace::kQuick, kNodes);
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
