// Replicas that share an apply cache, beside one that applies the same entries by itself.
#include "cluster/member/apply_cache.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/member/replica.h"

namespace failsim {
namespace {

class ApplyCacheOfReplicas : public testing::Test {
 protected:
  using Rows = std::vector<std::pair<std::string, std::optional<std::string>>>;

  static Replica replica_in(ApplyCache* apply_cache) {
    MemberConfig config;
    config.bootstrap.add_nodes()->set_id(1);
    config.apply_cache = apply_cache;
    return {config, {}, 0};
  }
  // It changes the row of the cluster, and leaves a reply under the client's name.
  static EntryPtr entry_at(Index index, const std::string& client = "one") {
    pb::Command command;
    command.set_cluster_time_ns(static_cast<Duration>(index));
    command.mutable_request()->set_client(client);
    command.mutable_request()->set_sequence(index);
    auto entry = std::make_shared<pb::LogEntry>();
    entry->set_index(index);
    entry->set_command(command.SerializeAsString());
    return entry;
  }
  static void apply_through(Replica& replica, Index last) {
    while (replica.applied() < last) replica.apply(entry_at(replica.applied() + 1), 0);
  }
  static DurableBatch batch_of(Replica& replica) {
    DurableBatch batch;
    replica.store(batch);
    return batch;
  }
  static Rows rows_in(const DurableBatch& batch) {
    Rows rows;
    for (const RowChange& row : batch.changed_rows()) rows.emplace_back(row.key, row.value);
    return rows;
  }

  ApplyCache apply_cache_;
  Replica first_ = replica_in(&apply_cache_);
  Replica second_ = replica_in(&apply_cache_);
  Replica alone_ = replica_in(nullptr);
};

TEST_F(ApplyCacheOfReplicas, TheSecondHasTheVeryRowsOfTheFirst) {
  apply_through(first_, 3);
  apply_through(second_, 3);
  apply_through(alone_, 3);
  EXPECT_EQ(&second_.state().cluster(), &first_.state().cluster());
  EXPECT_EQ(second_.state().hash(), alone_.state().hash());
  EXPECT_EQ(batch_of(second_).shared, batch_of(first_).shared);
}

TEST_F(ApplyCacheOfReplicas, EachStoresWhatItWouldHaveStoredAlone) {
  apply_through(first_, 9);
  for (const Index last : {1u, 5u, 6u, 12u}) {
    apply_through(second_, last);
    apply_through(alone_, last);
    EXPECT_EQ(rows_in(batch_of(second_)), rows_in(batch_of(alone_))) << "through " << last;
  }
}

TEST_F(ApplyCacheOfReplicas, OneBatchMayBeFilledTwice) {
  DurableBatch shared;
  DurableBatch own;
  for (const Index last : {1u, 2u}) {
    apply_through(first_, last);
    first_.store(shared);
    apply_through(alone_, last);
    alone_.store(own);
  }
  EXPECT_EQ(rows_in(shared), rows_in(own));
}

TEST_F(ApplyCacheOfReplicas, OneWithAnotherEntryGoesItsOwnWay) {
  apply_through(first_, 3);
  for (Replica* replica : {&second_, &alone_}) {
    apply_through(*replica, 1);
    replica->apply(entry_at(2, "other"), 0);
    apply_through(*replica, 3);
  }
  EXPECT_EQ(second_.state().hash(), alone_.state().hash());
  EXPECT_EQ(first_.state().reply("other", 2), nullptr);
  const DurableBatch batch = batch_of(second_);
  EXPECT_EQ(batch.shared, nullptr);
  EXPECT_EQ(rows_in(batch), rows_in(batch_of(alone_)));
}

TEST_F(ApplyCacheOfReplicas, OneThatLagsFarAppliesByItself) {
  constexpr Index kLast = ApplyCache::kStepsKept + 1;
  apply_through(first_, kLast);
  apply_through(second_, kLast);
  EXPECT_NE(&second_.state().cluster(), &first_.state().cluster());
  EXPECT_EQ(second_.state().hash(), first_.state().hash());
}

TEST_F(ApplyCacheOfReplicas, OneThatComesLateAppliesByItself) {
  apply_through(first_, 2);
  Replica late = replica_in(&apply_cache_);
  apply_through(late, 2);
  EXPECT_EQ(late.state().hash(), first_.state().hash());
  EXPECT_EQ(batch_of(late).shared, nullptr);
}

TEST_F(ApplyCacheOfReplicas, TheCacheKnowsAnEntryByAllThatIsInIt) {
  EntryCache& cache = apply_cache_.entries();
  const EntryPtr kept = cache.keep(*entry_at(1)).entry;
  EXPECT_EQ(cache.keep(*entry_at(1)).entry, kept);
  EXPECT_EQ(cache.keep(*entry_at(1, "other")).command->request().client(), "other");

  pb::LogEntry changed = *entry_at(1, "other");
  changed.set_term(2);
  EXPECT_EQ(cache.keep(changed).entry->term(), 2u);
  changed.mutable_configuration()->add_voters()->set_node(1);
  EXPECT_TRUE(cache.keep(changed).entry->has_configuration());
  changed.set_command("\xff");
  EXPECT_EQ(cache.keep(changed).command, nullptr);
}

}  // namespace
}  // namespace failsim
