// What a member does for the others while it leads: it proposes what the coordinator decides,
// grants leases, and says up to which entry a read has to wait.
//
// The last two rest on a proof: a quorum round begun after the question came shows that no other
// leader can have been elected before it. Answers to this very member are messages to itself.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/coordinator.h"
#include "cluster/member.h"
#include "cluster/member/peers.h"
#include "cluster/member/replica.h"
#include "cluster/membership/failure_detector.h"
#include "cluster/membership/last_seen.h"
#include "cluster/membership/lease.h"
#include "cluster/proto/command.pb.h"
#include "cluster/proto/message.pb.h"
#include "cluster/raft/raft.h"

namespace failsim {

class Leadership {
 public:
  // All of these outlive this object.
  Leadership(const MemberConfig& config, const Peers& peers, const FailureDetector& detector,
             const LastSeen& last_seen, Replica& replica, raft::Raft& log);

  // It is a node that leads, and its state contains everything ever acknowledged.
  bool holds() const { return log_.leader_ready() && !is_witness(config_.self); }
  // Whether it holds since now: to be called whenever the log has moved.
  bool begins(Time now, raft::Output& out);

  // ---- heard ----

  // A process is dead: remembered whoever leads.
  void evidence(const pb::PeerMessage::Evidence& evidence) { coordinator_.evidence(evidence); }
  bool is_dead(NodeId node, Incarnation process) const {
    return coordinator_.is_dead(node, process);
  }
  void applied(Time now, const pb::Command& command, const Applied& applied, Index index);
  void snapshot_installed() { grantor_.snapshot_installed(); }
  // The rest is ignored unless it holds.
  void report(NodeId from, Incarnation incarnation, const pb::PeerMessage::Report& report);
  void storage_probed(NodeId from, const pb::PeerMessage::StorageProbeReply& reply);
  // Leases and reads that are asked for; returns what can be answered at once.
  std::vector<pb::PeerMessage> lease_asked(Time now, NodeId from, Incarnation incarnation,
                                           const pb::PeerMessage::LeaseRequest& request,
                                           raft::Output& out);
  std::vector<pb::PeerMessage> read_asked(Time now, NodeId from, std::uint64_t question,
                                          raft::Output& out);

  // ---- done ----

  // The answers to those whose proof has come or failed.
  std::vector<pb::PeerMessage> answers(Time now, raft::Output& out);
  // Proposes what is to be done now; `leased`: this member holds a lease.
  void decide(Time now, bool leased, raft::Output& out);
  // Returns the requests for probes that decide() has made since the last call.
  std::vector<pb::PeerMessage> take_storage_probes();
  bool has_storage_probes() const { return coordinator_.has_storage_probes(); }
  // Proposes a client's request, at once or when the hosts of its VMs have acknowledged it.
  void take(Time now, const pb::Request& request, raft::Output& out);
  // The index of the command in the log; nothing if it was not taken.
  std::optional<Index> propose(Time now, pb::Command command, raft::Output& out);
  // When deciding again can bring something new although nothing was heard.
  Time next_deadline() const { return holds() ? coordinator_.next_deadline() : kNever; }
  bool plans_like_successor(Time now) const {
    return !holds() || coordinator_.plans_like_successor(view_at(now, true));
  }

 private:
  LeaderView view_at(Time now, bool leased) const;

  // Who waits for a proof of leadership.
  struct LeaseAsked {
    NodeId node;
    Incarnation incarnation;
    std::uint64_t nonce;
  };
  struct ReadAsked {
    NodeId node;
    std::uint64_t question;
    Index index;
  };
  using Question = std::variant<LeaseAsked, ReadAsked>;

  // A request that came when this member was elected and could grant nothing yet.
  struct Early {
    Incarnation incarnation = 0;
    pb::PeerMessage::LeaseRequest request;
  };

  void hand_over(Time now, raft::Output& out);
  void seek_proof(Time now, Question asked, raft::Output& out, Duration patience = 0);
  std::optional<Question> take_question(std::uint64_t number);
  std::optional<pb::PeerMessage> answer(Time now, const LeaseAsked& asked);
  std::optional<pb::PeerMessage> answer(Time now, const ReadAsked& asked) const;
  pb::PeerMessage not_leader(const ReadAsked& asked) const;

  const MemberConfig& config_;
  const Peers& peers_;
  const FailureDetector& detector_;
  const LastSeen& last_seen_;
  Replica& replica_;
  raft::Raft& log_;
  Coordinator coordinator_;
  LeaseGrantor grantor_;
  std::map<NodeId, Early> early_;
  std::map<std::uint64_t, Question> questions_;  // by the number the log was given
  std::uint64_t last_question_ = 0;
  Term term_ = 0;  // the term this member last took leadership in
  Time hands_over_from_ = 0;
};

}  // namespace failsim
