// The file share witness. It stores only the term and index of one log entry, and votes like a
// follower whose log ends with that entry.
//
// The witness rejects every candidate that lacks the entry. The leader therefore sends it an entry
// only when the nodes alone do not form a quorum, and only after a voting node has synced that
// entry. Otherwise a leader failure would often leave no candidate that the witness could vote for.
#include <algorithm>
#include <utility>

#include "cluster/raft/raft.h"

namespace failsim::raft {

bool Raft::needs_witness(Time now) const {
  if (!voters_.voting().contains(kShareWitness)) return false;
  return !is_quorum(voters_.voting(), [&](NodeId voter) {
    if (voter == config_.self || voter == kShareWitness) return voter == config_.self;
    const Progress& progress = std::get<Leader>(state_).followers.at(voter);
    return now < progress.heard_at + config_.election_timeout / 2 &&
           !std::holds_alternative<Restoring>(progress.state);
  });
}

// The newest entry that a node has synced which may stand in an election, and knows that it may. A
// leader that has given its vote away is no such node.
Index Raft::last_of_a_candidate() const {
  if (is_voter()) return persistence_.durable_index();
  Index last = 0;
  for (const auto& [node, progress] : std::get<Leader>(state_).followers) {
    if (progress.votes && node != kShareWitness) last = std::max(last, progress.match);
  }
  return last >= log_.last_reconfigured() ? last : 0;
}

// An append without entries, after the entry that is to be witnessed or after none.
void Raft::tell_witness(Time now, Output& out) {
  const Index synced = last_of_a_candidate();
  const bool counts = synced >= std::get<Leader>(state_).noop_index && log_.knows(synced);
  const Index told = counts && needs_witness(now) ? synced : 0;
  send_append(kShareWitness, told + 1, told, out);
}

void Raft::witness(NodeId leader, const pb::RaftMessage::Append& append, Output& out) {
  pb::LogStart& witnessed = *hard_state_.mutable_witnessed();
  const bool is_newer = std::pair(append.previous_term(), append.previous_index()) >
                        std::pair(witnessed.term(), witnessed.index());
  if (is_newer && !config_.mistakes.has(Mistake::kWitnessForgets)) {
    witnessed.set_term(append.previous_term());
    witnessed.set_index(append.previous_index());
    set_hard_state(term(), hard_state_.voted_for(), out);
  }
  pb::RaftMessage reply = envelope();
  reply.mutable_append_reply()->set_success(true);
  reply.mutable_append_reply()->set_match_index(append.previous_index());
  reply.mutable_append_reply()->set_round(append.round());
  out.after.push_back({leader, std::move(reply)});
}

}  // namespace failsim::raft
