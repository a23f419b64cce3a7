// The replicated log: our own Raft, without input or output.
//
// A Raft is told the time and what arrived; it says what to send, what to make durable and what is
// committed. It never performs anything. The rules it follows beyond the dissertation are listed in
// docs/internals/safety.md, "The Raft log".
//
// Durability contract. What a call adds to Output::durable belongs to the next atomic batch.
// Output::mark, when not 0, numbers that addition; once the batch holding it is synced the owner
// calls persisted(mark). Messages in `send_now` may leave at once; messages in `after` only when
// the batch of the same output and all earlier ones are synced, also when that batch is empty: an
// acknowledgement may rest on entries of an earlier output. A member counts its own vote and its
// own copy of an entry only at persisted(); persisted(mark) covers every smaller mark. What a store
// recovers, unsynced batches included, must be synced before it is given to the constructor.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/random.h"
#include "cluster/base/time.h"
#include "cluster/proto/raft.pb.h"
#include "cluster/raft/log.h"
#include "cluster/raft/persistence.h"
#include "cluster/raft/roles.h"
#include "cluster/raft/snapshot.h"
#include "cluster/raft/voters.h"

namespace failsim::raft {

struct Config {
  NodeId self = kNoNode;
  StoreId store_id = 0;
  pb::RaftConfiguration voters;                      // before any entry has changed them
  Duration election_timeout = 500 * kMillisecond;    // drawn anew from [T, 2T) each time
  std::uint32_t election_spread = 1;                 // from [T, T + spread T) instead
  Duration heartbeat_interval = 100 * kMillisecond;  // of the leader's empty appends
  std::size_t max_append_bytes = 256 * 1024;         // of entries in one append message
  std::size_t max_in_flight = 64;                    // append messages a follower has not answered
  std::size_t max_uncommitted = 4096;                // proposals beyond it are refused
  std::uint64_t random_seed = 0;                     // of the election timeouts
  bool prevents_quorum = false;                      // it elects nobody until it has heard a leader
  Mistakes mistakes;                                 // none, in a product
  // For many followers. Entries wait for the answer to those before them, at most until the next
  // heartbeat, and then go together; the news of a commit wants no answer.
  bool saves_messages = false;
  // Of an entry in a message, for the log. The owner may have one already.
  std::function<EntryPtr(const pb::LogEntry&)> copy_of = [](const pb::LogEntry& entry) {
    return std::make_shared<const pb::LogEntry>(entry);
  };
};

struct Outgoing {
  NodeId to = kNoNode;
  pb::RaftMessage message;
};

// Appended to by every call; the owner empties it after performing it.
struct Output {
  std::vector<Outgoing> send_now;
  std::vector<Outgoing> after;
  DurableBatch durable;  // hard_state, truncate_from, append, log_start
  std::uint64_t mark = 0;
  std::vector<EntryPtr> committed;            // to be applied, in order, each exactly once
  std::optional<InstalledSnapshot> snapshot;  // replaces the applied state, before `committed`
  std::vector<std::uint64_t> confirmed;       // nonces of confirm(), leadership proven since
  std::vector<std::uint64_t> confirm_failed;  // nonces that will not be confirmed: not leader
  bool wants_snapshot = false;  // a follower is behind the log: provide one (repeated until then)
};

// One step from a configuration to the next: a member learns before it votes, and again before it
// leaves. So the quorums of two configurations in a row always have a voter in common.
struct Reconfiguration {
  enum class To { kVote, kLearn, kLeave };
  NodeId member = kNoNode;
  To to = To::kLearn;
  StoreId store_id = Voters::kAnyStore;  // of one that is to learn
};

enum class Role { kFollower, kPreCandidate, kCandidate, kLeader };

class Raft {
 public:
  // Takes what the store recovered. `recovered.applied` is what the rows already contain: entries
  // up to it are not reported as committed again.
  Raft(const Config& config, const Recovered& recovered, Time now);
  Raft(const Raft&) = delete;
  Raft& operator=(const Raft&) = delete;

  // Evaluates every deadline against `now`. To be called before any other call of a step; `gap` is
  // time the member itself did not run (a stopped process): deadlines about others move by it.
  void tick(Time now, Duration gap, Output& out);
  // Some deadline may have to be evaluated at this time; kNever if none.
  Time next_deadline() const;

  void receive(Time now, NodeId from, const pb::RaftMessage& message, Output& out);
  void persisted(Time now, std::uint64_t mark, Output& out);

  // Appends a command if this member leads and its queue is not full: its index; else nothing.
  std::optional<Index> propose(Time now, std::string command, Output& out);
  // The same with a configuration, which is in force at once. Nothing unless an entry of this term
  // and the configuration before are committed. A leader without a vote hands its office over.
  std::optional<Index> reconfigure(Time now, const Reconfiguration& step, std::string command,
                                   Output& out);
  // Some member has spoken in this recovery epoch: what was written before it is void.
  void enter_epoch(Time now, std::uint64_t recovery_epoch, Output& out);
  // Asks for proof that this member still leads: a quorum round begun after this call. The nonce
  // comes back in `confirmed` or `confirm_failed`. The round is that of the next heartbeat if
  // that leaves within `patience`.
  void confirm(Time now, std::uint64_t nonce, Output& out, Duration patience = 0);
  // Of a follower: its leader is dead. It stands at this time, unless another has by then.
  void lose_leader(Time stands_at);

  // Answers wants_snapshot.
  void provide_snapshot(Time now, std::shared_ptr<const SnapshotSource> source, Output& out);
  // Drops log entries up to `index`, which the stored rows contain; at most the commit index. Less
  // is dropped while a follower is receiving a snapshot: it will need the entries after it.
  void compact(Index index, Output& out);
  // Gives up leadership at once (a stalled disk); no effect on a follower.
  void step_down(Time now, Output& out);
  // Of a leader: it steps down, and a node that `is_wanted` stands at once. False, and nothing
  // happens, unless one of them has a vote and was sent everything.
  bool hand_over(Time now, const std::function<bool(NodeId)>& is_wanted, Output& out);

  Role role() const;
  StoreId store_id() const { return config_.store_id; }
  bool leads() const { return std::holds_alternative<Leader>(state_); }
  // True when an entry of the leader's own term is committed: only then does its state contain
  // everything ever acknowledged.
  bool leader_ready() const;
  NodeId leader() const;  // as far as this member knows; kNoNode if unknown
  Term term() const { return hard_state_.term(); }
  Index last_index() const { return log_.last_index(); }  // durable or not
  Index commit_index() const { return commit_index_; }
  Index first_index() const;                    // of the log after compaction
  pb::LogStart position_of(Index index) const;  // of an entry in the log or at its start
  Time elected_at() const;                      // asserts leads()
  // Whether a quorum was heard within the election timeout (leader), or a leader was (follower).
  bool has_quorum(Time now) const;
  // As the last entry has them, committed or not.
  const Voters& voters() const { return voters_; }
  // Asserts leads().
  Contact contact(NodeId member, Time now, Duration patience) const;
  // The quorum was forced elsewhere since its last entry: it waits for a snapshot.
  bool is_void() const;
  bool prevents_quorum() const { return prevents_quorum_; }
  // The entry for whose lack the file share witness refuses its vote; of index 0 if there is none.
  const pb::LogStart& lacks() const { return lacks_; }
  // The entry, for the checkers; null when compacted or beyond the end.
  EntryPtr entry(Index index) const;
  // Append messages dropped because their entries did not fit the checksum chain.
  std::uint64_t bad_appends() const { return bad_appends_; }

 private:
  // Time and terms (raft.cc).
  Time draw_election_time(Time now);
  void become_follower(Time now, Term term, NodeId leader, Output& out);
  void set_hard_state(Term term, NodeId voted_for, Output& out);
  void note_durable(Output& out);
  void commit_to(Index index, Output& out);
  pb::RaftMessage envelope() const;
  void dispatch(Time now, NodeId from, const pb::RaftMessage& message, Output& out);
  void refuse_stale(NodeId from, const pb::RaftMessage& message, Output& out);
  void check_invariants() const;

  // Elections (election.cc).
  bool is_up_to_date(Index last_index, Term last_term) const;
  bool holds_to_leader(Time now) const;
  bool can_vote() const;
  bool may_stand() const;
  void start_pre_vote(Time now, Output& out);
  void start_vote(Time now, Output& out);
  void become_leader(Time now, Output& out);
  void count_own_vote(Time now, Output& out);
  void receive_pre_vote(Time now, NodeId from, const pb::RaftMessage::PreVote& request,
                        Output& out);
  void receive_pre_vote_reply(Time now, NodeId from, const pb::RaftMessage::PreVoteReply& reply,
                              Output& out);
  void receive_vote(Time now, NodeId from, const pb::RaftMessage::Vote& request, Output& out);
  void receive_vote_reply(Time now, NodeId from, const pb::RaftMessage::VoteReply& reply,
                          Output& out);

  // Following (following.cc).
  void hear_leader(Time now, NodeId from, Output& out);
  void receive_append(Time now, NodeId from, const pb::RaftMessage::Append& append, Output& out);
  void refuse_append(NodeId from, const pb::RaftMessage::Append& append, Output& out);
  bool matches(Index previous_index, Term previous_term) const;
  bool fits_chain(const pb::RaftMessage::Append& append) const;
  void store_entries(const pb::RaftMessage::Append& append, Output& out);
  void truncate_from(Index index, Output& out);
  void receive_snapshot(Time now, NodeId from, const pb::RaftMessage::Snapshot& message,
                        Output& out);
  bool contains_snapshot(const pb::RaftMessage::Snapshot& message) const;
  void install(InstalledSnapshot snapshot, Output& out);

  // Leading (leading.cc).
  void tick_leader(Time now, Output& out);
  template <typename Value>
  Value reached_by_quorum(Value own, Value Progress::*of_follower) const;
  bool quorum_exceeds(std::uint64_t bound, std::uint64_t own,
                      std::uint64_t Progress::*of_follower) const;
  Time quorum_heard_at() const;
  Time leader_deadline() const;
  void append_own(std::string command, Output& out);
  void send_heartbeats(Time now, Output& out);
  void send_heartbeat(Time now, NodeId to, Progress& progress, Output& out);
  Index send_append(NodeId to, Index next, Index last, Output& out);
  bool can_reach(const Progress& progress) const;
  void probe(Time now, NodeId to, Progress& progress, Index next, Output& out);
  bool send_entries(Time now, NodeId to, Progress& progress, Output& out);
  bool send_entries_now(Time now, NodeId to, Progress& progress, Output& out);
  bool holds_entries_back(const Progress& progress) const;
  void spread_commit(Time now, Output& out);
  void advance_commit(Time now, Output& out);
  void receive_append_reply(Time now, NodeId from, const pb::RaftMessage::AppendReply& reply,
                            Output& out);
  void accept_match(Time now, NodeId from, Progress& progress, Index match, std::uint64_t round,
                    Output& out);
  void accept_refusal(Time now, NodeId from, Progress& progress,
                      const pb::RaftMessage::AppendReply& reply, Output& out);
  void advance_confirmations(Time now, Output& out);

  // Snapshots for followers (restoring.cc).
  void restore(Time now, Progress& progress, Output& out);
  void want_snapshot(Time now, const Progress& progress, Output& out);
  void send_chunk(Time now, NodeId to, Restoring& restoring, Output& out);
  void resend_chunk(Time now, NodeId to, Progress& progress, Output& out);
  void receive_snapshot_reply(Time now, NodeId from, const pb::RaftMessage::SnapshotReply& reply,
                              Output& out);

  // Configurations (reconfiguring.cc).
  const pb::RaftConfiguration& configuration_at(Index index) const;
  void read_configuration();
  bool is_voter() const { return voters_.votes(config_.self, config_.store_id); }
  bool listens_to(NodeId from, const pb::RaftMessage& message) const;
  void seat_followers(Time now, Output& out);
  void note_store(Time now, NodeId from, StoreId store, Output& out);

  // The file share witness, and what its leader tells it (witnessing.cc).
  bool needs_witness(Time now) const;
  Index last_of_a_candidate() const;
  void tell_witness(Time now, Output& out);
  void witness(NodeId leader, const pb::RaftMessage::Append& append, Output& out);

  const Config config_;
  Random random_;
  pb::HardState hard_state_;
  Log log_;
  Voters voters_;
  bool prevents_quorum_;
  pb::LogStart lacks_;
  Index commit_index_;  // also the last entry reported in Output::committed
  Persistence persistence_;
  std::uint64_t hard_state_mark_ = 0;  // of the newest term and vote
  SnapshotAssembly assembly_;
  RoleState state_;
  std::uint64_t bad_appends_ = 0;
};

}  // namespace failsim::raft
