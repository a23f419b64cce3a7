#include "node/loop/outbox.h"

#include <utility>

namespace failsim::node {
namespace {

std::size_t command_bytes(const pb::PeerMessage& message) {
  std::size_t bytes = 0;
  for (const pb::LogEntry& entry : message.raft().append().entries()) {
    bytes += entry.command().size();
  }
  return bytes;
}

bool goes_on_from(const pb::RaftMessage& first, const pb::RaftMessage& next) {
  if (!first.has_append() || !next.has_append() || first.term() != next.term()) return false;
  const auto entries = static_cast<Index>(first.append().entries_size());
  return next.append().previous_index() == first.append().previous_index() + entries;
}

bool acknowledges_more(const pb::RaftMessage& first, const pb::RaftMessage& next) {
  const pb::RaftMessage::AppendReply& before = first.append_reply();
  const pb::RaftMessage::AppendReply& after = next.append_reply();
  return before.success() && after.success() && first.term() == next.term() &&
         after.match_index() >= before.match_index() && after.round() >= before.round();
}

void extend(pb::RaftMessage::Append& first, pb::RaftMessage::Append& next) {
  for (pb::LogEntry& entry : *next.mutable_entries()) *first.add_entries() = std::move(entry);
  first.set_commit_index(next.commit_index());
  first.set_round(next.round());
  first.set_only_tells(first.only_tells() && next.only_tells());
}

}  // namespace

void Outbox::add(pb::PeerMessage message) {
  const std::size_t bytes = command_bytes(message);
  const auto [found, is_first] = newest_.try_emplace(message.to());
  Newest& newest = found->second;
  if (!is_first) {
    pb::PeerMessage& before = messages_[newest.place];
    if (acknowledges_more(before.raft(), message.raft())) {
      before = std::move(message);
      return;
    }
    if (goes_on_from(before.raft(), message.raft()) && newest.bytes + bytes <= kUnitedBytes) {
      extend(*before.mutable_raft()->mutable_append(), *message.mutable_raft()->mutable_append());
      before.set_synced(message.synced());
      newest.bytes += bytes;
      return;
    }
  }
  newest = {messages_.size(), bytes};
  messages_.push_back(std::move(message));
}

std::vector<pb::PeerMessage> Outbox::take() {
  newest_.clear();
  return std::exchange(messages_, {});
}

}  // namespace failsim::node
