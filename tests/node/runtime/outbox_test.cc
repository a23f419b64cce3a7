#include "node/loop/outbox.h"

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim::node {
namespace {

pb::PeerMessage append_to(NodeId to, Index previous, Index entries, std::size_t bytes = 1) {
  pb::PeerMessage message;
  message.set_to(to);
  pb::RaftMessage::Append& append = *message.mutable_raft()->mutable_append();
  append.set_previous_index(previous);
  append.set_commit_index(previous);
  append.set_round(previous);
  for (Index index = previous + 1; index <= previous + entries; ++index) {
    pb::LogEntry& entry = *append.add_entries();
    entry.set_index(index);
    entry.set_command(std::string(bytes, 'x'));
  }
  return message;
}

pb::PeerMessage answer(Index match, bool success = true) {
  pb::PeerMessage message;
  message.set_to(1);
  message.mutable_raft()->mutable_append_reply()->set_success(success);
  message.mutable_raft()->mutable_append_reply()->set_match_index(match);
  return message;
}

pb::PeerMessage in_term(Term term, pb::PeerMessage message) {
  message.mutable_raft()->set_term(term);
  return message;
}

std::vector<pb::PeerMessage> united(const std::vector<pb::PeerMessage>& messages) {
  Outbox outbox;
  for (const pb::PeerMessage& message : messages) outbox.add(message);
  return outbox.take();
}

TEST(Outbox, AppendsThatGoOnAreOneWithTheNewestCommitAndRound) {
  const auto sent =
      united({append_to(2, 4, 1), append_to(3, 4, 1), append_to(2, 5, 2), append_to(2, 7, 0)});
  ASSERT_EQ(sent.size(), 2u);
  const pb::RaftMessage::Append& append = sent.front().raft().append();
  EXPECT_EQ(append.previous_index(), 4u);
  EXPECT_EQ(append.entries_size(), 3);
  EXPECT_EQ(append.commit_index(), 7u);
  EXPECT_EQ(append.round(), 7u);
}

TEST(Outbox, AUnitedAppendWantsAnAnswerIfAPartOfItDid) {
  pb::PeerMessage news = append_to(2, 4, 0);
  news.mutable_raft()->mutable_append()->set_only_tells(true);
  EXPECT_TRUE(united({news, news}).at(0).raft().append().only_tells());
  EXPECT_FALSE(united({news, append_to(2, 4, 1)}).at(0).raft().append().only_tells());
  EXPECT_FALSE(united({append_to(2, 3, 1), news}).at(0).raft().append().only_tells());
}

TEST(Outbox, NothingIsUnitedOverAGapATermOrAnotherMessage) {
  pb::PeerMessage other;
  other.set_to(2);
  other.mutable_lease_grant();
  EXPECT_EQ(united({append_to(2, 4, 1), append_to(2, 3, 1)}).size(), 2u);
  EXPECT_EQ(united({append_to(2, 4, 1), in_term(1, append_to(2, 5, 1))}).size(), 2u);
  EXPECT_EQ(united({append_to(2, 4, 1), other, append_to(2, 5, 1)}).size(), 3u);
}

TEST(Outbox, AnAppendDoesNotGrowWithoutEnd) {
  constexpr std::size_t kHalf = Outbox::kUnitedBytes / 2;
  EXPECT_EQ(
      united({append_to(2, 0, 1, kHalf), append_to(2, 1, 1, kHalf), append_to(2, 2, 1)}).size(),
      2u);
}

TEST(Outbox, OfAcknowledgementsTheLastIsEnoughAndARefusalIsNeverLeftOut) {
  const auto sent =
      united({answer(4), answer(6), answer(0, false), answer(7), answer(5), in_term(1, answer(9))});
  std::vector<Index> matches;
  matches.reserve(sent.size());
  for (const pb::PeerMessage& one : sent)
    matches.push_back(one.raft().append_reply().match_index());
  EXPECT_EQ(matches, (std::vector<Index>{6, 0, 7, 5, 9}));
}

TEST(Outbox, EachFollowerIsSentTheSameEntriesInTheSameOrder) {
  const auto entries_by_node = [](const std::vector<pb::PeerMessage>& messages) {
    std::map<NodeId, std::vector<Index>> entries;
    for (const pb::PeerMessage& message : messages) {
      Index index = message.raft().append().previous_index();
      for (const pb::LogEntry& entry : message.raft().append().entries()) {
        EXPECT_EQ(entry.index(), ++index);
        entries[message.to()].push_back(index);
      }
    }
    return entries;
  };
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Random random(seed);
    std::map<NodeId, Index> sent_to;
    std::vector<pb::PeerMessage> messages;
    for (int i = 0; i < 20; ++i) {
      const auto to = static_cast<NodeId>(2 + random.below(2));
      if (random.below(5) == 0) sent_to[to] = random.below(10);
      const Index entries = random.below(3);
      messages.push_back(append_to(to, sent_to[to], entries));
      sent_to[to] += entries;
    }
    EXPECT_EQ(entries_by_node(united(messages)), entries_by_node(messages)) << "seed " << seed;
  }
}

}  // namespace
}  // namespace failsim::node
