// Elections: a pre-vote that disturbs nobody, then a vote that is stored before it counts.
#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/raft/raft.h"

namespace failsim::raft {

bool Raft::is_up_to_date(Index last_index, Term last_term) const {
  const pb::LogStart& witnessed = hard_state_.witnessed();
  const std::pair last(last_term, last_index);
  return last >= std::pair(log_.last_term(), log_.last_index()) &&
         last >= std::pair(witnessed.term(), witnessed.index());
}

bool Raft::holds_to_leader(Time now) const {
  if (leads()) return true;
  const auto* follower = std::get_if<Follower>(&state_);
  if (follower == nullptr || follower->leader == kNoNode) return false;
  return now < follower->heard_at + config_.election_timeout;
}

// Whose disk stands still can keep no promise. A candidate that counts on it fails, and as a
// candidate it would raise the term again and again, and keep the others from electing one of their
// own.
bool Raft::can_vote() const {
  return persistence_.is_persisted(hard_state_mark_) && !prevents_quorum_;
}

// Also while the entry that takes its vote away is not committed: nobody else may have that entry,
// and then nobody else would get this member's vote.
bool Raft::may_stand() const {
  if (config_.self == kShareWitness || is_void()) return false;
  const Index changed = log_.last_reconfigured();
  return is_voter() || (changed > commit_index_ &&
                        Voters(configuration_at(changed - 1)).votes(config_.self, store_id()));
}

void Raft::start_pre_vote(Time now, Output& out) {
  if (!may_stand() || !can_vote()) {
    state_ = Follower{kNoNode, now, draw_election_time(now)};
    return;
  }
  state_ = PreCandidate{{config_.self}, draw_election_time(now)};
  if (voters_.is_quorum({config_.self})) return start_vote(now, out);
  pb::RaftMessage message = envelope();
  message.mutable_pre_vote()->set_last_index(log_.last_index());
  message.mutable_pre_vote()->set_last_term(log_.last_term());
  message.mutable_pre_vote()->set_next_term(term() + 1);
  for (const NodeId node : voters_.voting()) {
    if (node != config_.self) out.send_now.push_back({node, message});
  }
}

void Raft::start_vote(Time now, Output& out) {
  set_hard_state(term() + 1, config_.self, out);
  state_ = Candidate{{}, out.mark, draw_election_time(now)};
  pb::RaftMessage message = envelope();
  message.mutable_vote()->set_last_index(log_.last_index());
  message.mutable_vote()->set_last_term(log_.last_term());
  for (const NodeId node : voters_.voting()) {
    if (node != config_.self) out.after.push_back({node, message});
  }
}

void Raft::become_leader(Time now, Output& out) {
  Leader leader;
  leader.elected_at = now;
  leader.heartbeat_at = now + config_.heartbeat_interval;
  leader.noop_index = log_.last_index() + 1;
  state_ = std::move(leader);
  lacks_.Clear();
  append_own("", out);
  seat_followers(now, out);
}

void Raft::count_own_vote(Time now, Output& out) {
  auto* candidate = std::get_if<Candidate>(&state_);
  if (candidate == nullptr || !persistence_.is_persisted(candidate->vote_mark)) return;
  candidate->granted.insert(config_.self);
  if (voters_.is_quorum(candidate->granted)) become_leader(now, out);
}

void Raft::receive_pre_vote(Time now, NodeId from, const pb::RaftMessage::PreVote& request,
                            Output& out) {
  const bool has_all = is_up_to_date(request.last_index(), request.last_term());
  const bool granted =
      can_vote() && request.next_term() > term() && has_all && !holds_to_leader(now);
  // The envelope's term is the real one: a candidate with a long log and an old term learns it.
  pb::RaftMessage reply = envelope();
  reply.mutable_pre_vote_reply()->set_granted(granted);
  reply.mutable_pre_vote_reply()->set_next_term(request.next_term());
  if (config_.self == kShareWitness && !has_all) {
    *reply.mutable_pre_vote_reply()->mutable_lacks() = hard_state_.witnessed();
  }
  out.send_now.push_back({from, std::move(reply)});
}

void Raft::receive_pre_vote_reply(Time now, NodeId from, const pb::RaftMessage::PreVoteReply& reply,
                                  Output& out) {
  auto* candidate = std::get_if<PreCandidate>(&state_);
  if (candidate != nullptr && from == kShareWitness) lacks_ = reply.lacks();
  if (candidate == nullptr || !reply.granted() || reply.next_term() != term() + 1) return;
  candidate->granted.insert(from);
  if (voters_.is_quorum(candidate->granted)) start_vote(now, out);
}

void Raft::receive_vote(Time now, NodeId from, const pb::RaftMessage::Vote& request, Output& out) {
  const NodeId voted_for = hard_state_.voted_for();
  const bool granted =
      voted_for == from || (voted_for == kNoNode && !prevents_quorum_ &&
                            is_up_to_date(request.last_index(), request.last_term()));
  if (granted && voted_for == kNoNode) {
    set_hard_state(term(), from, out);
    state_ = Follower{leader(), now, draw_election_time(now)};
  }
  pb::RaftMessage reply = envelope();
  reply.mutable_vote_reply()->set_granted(granted);
  const bool waits = !config_.mistakes.has(Mistake::kVoteBeforeSync);
  (waits ? out.after : out.send_now).push_back({from, std::move(reply)});
}

void Raft::receive_vote_reply(Time now, NodeId from, const pb::RaftMessage::VoteReply& reply,
                              Output& out) {
  auto* candidate = std::get_if<Candidate>(&state_);
  if (candidate == nullptr || !reply.granted()) return;
  candidate->granted.insert(from);
  if (voters_.is_quorum(candidate->granted)) become_leader(now, out);
}

}  // namespace failsim::raft
