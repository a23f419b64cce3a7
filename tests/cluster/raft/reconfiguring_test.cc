// Configurations that change, the file share witness, and a log from before a forced quorum.
#include <gtest/gtest.h>

#include "tests/cluster/raft/one_member.h"

namespace failsim::raft {
namespace {

using To = Reconfiguration::To;
using Nodes = std::set<NodeId>;

bool changes(OneMember& leader, NodeId member, To to) {
  return leader.raft.reconfigure(leader.now, {member, to, 1000 + member}, "seat", leader.out)
      .has_value();
}

void commit_all(OneMember& leader) {
  leader.sync();
  leader.all_follow();
}

// A log of one entry, of term 1, that takes the vote of this node away.
Recovered without_vote_of(NodeId node) {
  pb::RaftConfiguration configuration = config_of(1).voters;
  configuration.mutable_voters(static_cast<int>(node) - 1)->set_learns(true);
  Recovered recovered = recovered_with({}, 1);
  recovered.entries = {Log({}, {}).append(1, "seat", &configuration)};
  return recovered;
}

Config of_two_and_a_share(NodeId self) {
  Config config = config_of(self, 2);
  pb::Voter& witness = *config.voters.add_voters();
  witness.set_node(kShareWitness);
  witness.set_store_id(1000 + kShareWitness);
  return config;
}

TEST(Reconfiguring, WaitsForAnEntryOfItsTermAndForTheChangeBefore) {
  OneMember leader;
  leader.lead();
  EXPECT_FALSE(changes(leader, 3, To::kLearn));
  commit_all(leader);
  EXPECT_TRUE(changes(leader, 3, To::kLearn));
  EXPECT_FALSE(changes(leader, 2, To::kLearn));
  commit_all(leader);
  EXPECT_TRUE(changes(leader, 2, To::kLearn));
  EXPECT_EQ(leader.raft.voters().voting(), Nodes{1});
}

TEST(Reconfiguring, WhatALearnerHasStoredCommitsNothing) {
  OneMember leader;
  leader.lead();
  commit_all(leader);
  ASSERT_TRUE(changes(leader, 4, To::kLearn));
  leader.sync();
  leader.receive(4, 1, OneMember::append_reply(2, leader.last_round(4)));
  EXPECT_EQ(leader.raft.contact(4, leader.now, kSecond), Contact::kCaughtUp);
  EXPECT_EQ(leader.raft.commit_index(), 1u);
}

TEST(Reconfiguring, ALeaderWithoutAVoteHandsOverOnceThatIsCommitted) {
  OneMember leader;
  leader.lead();
  commit_all(leader);
  ASSERT_TRUE(changes(leader, 1, To::kLearn));
  leader.sync();
  leader.receive(2, 1, OneMember::append_reply(2, leader.last_round(2)));
  leader.tick(leader.now);
  EXPECT_EQ(leader.raft.commit_index(), 1u);  // its own copy does not count
  ASSERT_TRUE(leader.raft.leads());
  leader.all_follow();
  leader.tick(leader.now);
  EXPECT_FALSE(leader.raft.leads());
  EXPECT_EQ(OneMember::of_kind(leader.out.send_now, pb::RaftMessage::kTakeOver).size(), 1u);
}

TEST(Reconfiguring, ATruncationTakesAConfigurationBack) {
  OneMember member(config_of(1), without_vote_of(3));
  ASSERT_EQ(member.raft.voters().voting(), (Nodes{1, 2}));
  member.receive(3, 2, OneMember::append(0, 0, recovered_with({2}, 2).entries));
  EXPECT_EQ(member.raft.voters().voting(), (Nodes{1, 2, 3}));
}

TEST(Reconfiguring, AConfigurationOutlivesItsEntry) {
  Recovered recovered = without_vote_of(3);
  recovered.applied = 1;
  OneMember member(config_of(1), recovered);
  member.raft.compact(1, member.out);
  recovered.entries.clear();
  recovered.log_start = member.out.durable.log_start.value();
  EXPECT_EQ(OneMember(config_of(1), recovered).raft.voters().voting(), (Nodes{1, 2}));
}

TEST(Reconfiguring, AMemberStandsUntilTheLossOfItsVoteIsCommitted) {
  for (const Index applied : {0u, 1u}) {
    Recovered recovered = without_vote_of(1);
    recovered.applied = applied;
    OneMember member(config_of(1), recovered);
    member.time_out();
    EXPECT_EQ(member.raft.role(), applied == 0 ? Role::kPreCandidate : Role::kFollower);
  }
}

TEST(ShareWitness, IsToldOfASyncedEntryWhenTheNodesAreNoQuorum) {
  OneMember leader(of_two_and_a_share(1));
  const auto told = [&] {
    return leader.appends_to(kShareWitness).back().append().previous_index();
  };
  leader.lead();
  leader.sync();
  leader.raft.propose(leader.now, "not synced", leader.out);
  leader.tick(leader.now + 100 * kMillisecond);
  EXPECT_EQ(told(), 0u);
  leader.tick(leader.now + 200 * kMillisecond);
  EXPECT_EQ(told(), 1u);
  leader.receive(kShareWitness, 1, OneMember::append_reply(1, leader.last_round(kShareWitness)));
  EXPECT_EQ(leader.raft.commit_index(), 1u);
}

// Seed 1000000060849: else it refuses the only node that may stand, for ever.
TEST(ShareWitness, IsNotToldOfWhatOnlyALeaderWithoutAVoteHas) {
  OneMember leader(of_two_and_a_share(1));
  leader.lead();
  leader.sync();
  leader.receive(2, 1, OneMember::append_reply(1, leader.last_round(2)));
  ASSERT_TRUE(changes(leader, 1, To::kLearn));
  leader.raft.propose(leader.now, "only here", leader.out);
  leader.sync();
  leader.receive(2, 1, OneMember::append_reply(2, leader.last_round(2)));
  leader.tick(leader.now + 100 * kMillisecond);
  EXPECT_EQ(leader.appends_to(kShareWitness).back().append().previous_index(), 2u);
}

TEST(ShareWitness, RefusesWhoLacksTheNewestEntryThatItWasToldOf) {
  OneMember before(of_two_and_a_share(kShareWitness));
  before.receive(1, 3, OneMember::append(9, 3, {}));
  before.receive(1, 3, OneMember::append(7, 3, {}));  // overtaken
  Recovered recovered;
  recovered.hard_state = before.out.durable.hard_state.value();

  OneMember witness(of_two_and_a_share(kShareWitness), recovered);
  witness.time_out();
  EXPECT_EQ(witness.raft.role(), Role::kFollower);
  witness.receive(2, 4, OneMember::vote(8, 3));
  EXPECT_FALSE(witness.last_answer().vote_reply().granted());
  witness.receive(1, 4, OneMember::vote(9, 3));
  EXPECT_TRUE(witness.last_answer().vote_reply().granted());
}

TEST(VoidLog, StandsForNothingAndTakesEvenAShorterSnapshot) {
  Recovered recovered = recovered_with({1, 1, 1}, 1);
  recovered.applied = 3;
  OneMember member(config_of(1), recovered);
  member.raft.enter_epoch(member.now, 2, member.out);
  member.sync();
  member.time_out();
  EXPECT_EQ(member.raft.role(), Role::kFollower);

  const Term term = first_term_of(2) + 1;
  member.receive(2, term, OneMember::append(1, 1, {}));
  EXPECT_TRUE(member.last_answer().append_reply().is_void());
  EXPECT_FALSE(member.raft.has_quorum(member.now));
  pb::LogStart position;
  position.set_index(2);
  position.set_term(term);
  member.receive(2, term, OneMember::snapshot(position, 0, true, "rows"));
  EXPECT_FALSE(member.raft.is_void());
  EXPECT_EQ(member.raft.last_index(), 2u);
  EXPECT_EQ(member.out.durable.truncate_from, 1u);
}

}  // namespace
}  // namespace failsim::raft
