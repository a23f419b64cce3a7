#include "storage/store_election.h"

#include <gtest/gtest.h>

#include "cluster/raft/log.h"

namespace failsim {
namespace {

class StoreElectionTest : public testing::Test {
 protected:
  static StoreId store_id(NodeId member) { return 1000 + member; }

  // Every log has the entries 1 to `length` of one history. The first sets the voters.
  StoreContent& add(NodeId member, Index length, const std::vector<NodeId>& voters, Term term = 1) {
    pb::RaftConfiguration configuration;
    for (const NodeId node : voters) {
      pb::Voter& voter = *configuration.add_voters();
      voter.set_node(node);
      voter.set_store_id(store_id(node));
    }
    StoreContent& store = stores_.emplace_back();
    store.identity.node = member;
    store.identity.store_id = store_id(member);
    store.identity.bootstrap.set_recovery_epoch(1);
    store.recovered.hard_state.set_term(term);
    raft::Log log({}, {});
    for (Index index = 1; index <= length; ++index)
      store.recovered.entries.push_back(
          log.append(term, "", index == 1 ? &configuration : nullptr));
    return store;
  }

  void add_share_witness(Index witnessed) {
    pb::LogStart& entry = *add(kShareWitness, 0, {}).recovered.hard_state.mutable_witnessed();
    entry.set_term(1);
    entry.set_index(witnessed);
  }

  // Returns kNoNode if there is no quorum.
  NodeId elected(std::uint64_t volume_epoch = 1) const {
    const StoreElection election = elect_store(stores_, volume_epoch);
    return election.has_quorum ? election.winner->identity.node : kNoNode;
  }

  std::vector<StoreContent> stores_;
};

TEST_F(StoreElectionTest, TheNewestLogWinsAndAMinorityHasNoQuorum) {
  add(1, 5, {1, 2, 3});
  EXPECT_EQ(elected(), kNoNode);
  EXPECT_EQ(elect_store(stores_).missing_votes, (std::vector<NodeId>{2, 3}));
  EXPECT_EQ(elect_store(stores_).winner, &stores_.front());
  add(3, 7, {1, 2, 3});
  EXPECT_EQ(elected(), 3u);
  add(2, 6, {1, 2, 3}, 2);
  EXPECT_EQ(elected(), 2u) << "The term counts before the length.";
}

TEST_F(StoreElectionTest, TheLastVoterOfADynamicQuorumIsEnough) {
  add(2, 9, {2});
  EXPECT_EQ(elected(), 2u);
}

TEST_F(StoreElectionTest, ADiskWitnessCanHaveTheOnlyCompleteLog) {
  add(1, 4, {1, 2, kDiskWitness});
  add(kDiskWitness, 6, {1, 2, kDiskWitness});
  EXPECT_EQ(elected(), kDiskWitness);
}

TEST_F(StoreElectionTest, AShareWitnessVetoesOnlyAShorterLog) {
  add(1, 4, {1, 2, kShareWitness});
  add_share_witness(4);
  EXPECT_EQ(elected(), 1u);
  stores_.pop_back();
  add_share_witness(5);
  EXPECT_EQ(elected(), kNoNode);
}

TEST_F(StoreElectionTest, AForcedQuorumDiscardsTheLongerFork) {
  add(2, 20, {1, 2, 3});
  add(3, 20, {1, 2, 3});
  EXPECT_EQ(elected(), 2u);
  EXPECT_EQ(elected(2), kNoNode) << "The volume shows that the forced node's store is missing.";
  add(1, 6, {1, 4}, first_term_of(2));
  EXPECT_EQ(elected(), kNoNode) << "The fork must not win in place of the missing voter.";
  add(4, 5, {1, 4}, first_term_of(2));
  EXPECT_EQ(elected(2), 1u);
}

TEST_F(StoreElectionTest, EvictedReplacedAndStaleStoresHaveNoVote) {
  pb::Node row;
  row.set_store_id(store_id(2));
  row.set_incarnation(make_incarnation(0, 2, 77));
  add(1, 5, {1, 2, 3}).recovered.rows.push_back({"node/2", row.SerializeAsString()});
  add(4, 3, {1, 2, 3, 4});
  add(3, 0, {}).identity.store_id = 42;
  add(2, 4, {1, 2, 3}).recovered.starts = {{76, 0}};
  EXPECT_EQ(elected(), kNoNode);
  stores_.back().recovered.starts.push_back({77, 0});
  EXPECT_EQ(elected(), 1u);
  stores_.back().identity.is_retired = true;
  EXPECT_EQ(elected(), kNoNode);
}

}  // namespace
}  // namespace failsim
