#include "cluster/member/leadership.h"

#include <algorithm>
#include <utility>

#include "cluster/planner/requests.h"

namespace failsim {
namespace {

raft::Reconfiguration step_of(const ClusterState& state, const pb::Command::ChangeSeat& change) {
  using To = raft::Reconfiguration::To;
  const pb::Node* node = state.node(change.member());
  return {change.member(),
          change.to() == pb::SEAT_VOTES    ? To::kVote
          : change.to() == pb::SEAT_LEARNS ? To::kLearn
                                           : To::kLeave,
          node == nullptr ? raft::Voters::kAnyStore : node->store_id()};
}

}  // namespace

Leadership::Leadership(const MemberConfig& config, const Peers& peers,
                       const FailureDetector& detector, const LastSeen& last_seen, Replica& replica,
                       raft::Raft& log)
    : config_(config),
      peers_(peers),
      detector_(detector),
      last_seen_(last_seen),
      replica_(replica),
      log_(log) {}

bool Leadership::begins(Time now, raft::Output& out) {
  if (!holds() || term_ == log_.term()) return false;
  term_ = log_.term();
  const bool waits = !config_.mistakes.has(Mistake::kNewLeaderReassignsAtOnce);
  grantor_.elected(now, waits ? lease_bounds(replica_.state()) : LeaseTimes());
  coordinator_.elected(replica_.state(), replica_.applied());
  for (const auto& [node, early] : std::exchange(early_, {})) {
    grantor_.asked(node, early.incarnation, early.request, now);
    seek_proof(now, LeaseAsked{node, early.incarnation, early.request.nonce()}, out);
  }
  return true;
}

// ---- What is heard ------------------------------------------------------------------------------

void Leadership::report(NodeId from, Incarnation incarnation,
                        const pb::PeerMessage::Report& report) {
  if (holds()) coordinator_.report(from, incarnation, report);
}

void Leadership::storage_probed(NodeId from, const pb::PeerMessage::StorageProbeReply& reply) {
  if (holds()) coordinator_.storage_probed(from, reply);
}

void Leadership::applied(Time now, const pb::Command& command, const Applied& applied, Index index) {
  grantor_.applied(replica_.state(), command, now);
  if (holds()) coordinator_.applied(replica_.state(), applied, index);
}

std::vector<pb::PeerMessage> Leadership::lease_asked(Time now, NodeId from, Incarnation incarnation,
                                                     const pb::PeerMessage::LeaseRequest& request,
                                                     raft::Output& out) {
  if (!holds()) {
    // The nodes ask as soon as they know who was elected, and would not ask again for a while.
    if (log_.leads()) early_[from] = {incarnation, request};
    return {};
  }
  grantor_.asked(from, incarnation, request, now);
  const LeaseAsked asked{from, incarnation, request.nonce()};
  if (config_.mistakes.has(Mistake::kLeaseWithoutProof)) {
    const auto grant = answer(now, asked);
    return grant.has_value() ? std::vector{*grant} : std::vector<pb::PeerMessage>();
  }
  // It is asked for when a quarter of the former has passed, at the latest.
  seek_proof(now, asked, out, request.may_wait() ? replica_.state().detection_time() / 4 : 0);
  return {};
}

void Leadership::seek_proof(Time now, Question asked, raft::Output& out, Duration patience) {
  const std::uint64_t number = ++last_question_;
  questions_[number] = asked;
  log_.confirm(now, number, out, patience);
}

std::vector<pb::PeerMessage> Leadership::read_asked(Time now, NodeId from, std::uint64_t question,
                                                    raft::Output& out) {
  const ReadAsked asked{from, question, log_.commit_index()};
  if (!holds()) return {not_leader(asked)};
  if (config_.mistakes.has(Mistake::kReadWithoutProof)) {
    questions_[++last_question_] = asked;
    out.confirmed.push_back(last_question_);
  } else {
    seek_proof(now, asked, out);
  }
  return {};
}

// ---- What is answered ---------------------------------------------------------------------------

std::vector<pb::PeerMessage> Leadership::answers(Time now, raft::Output& out) {
  std::vector<pb::PeerMessage> messages;
  for (const std::uint64_t number : std::exchange(out.confirmed, {})) {
    const std::optional<Question> question = take_question(number);
    if (!question.has_value()) continue;
    auto message = std::visit([&](const auto& asked) { return answer(now, asked); }, *question);
    if (message.has_value()) messages.push_back(*std::move(message));
  }
  for (const std::uint64_t number : std::exchange(out.confirm_failed, {})) {
    const std::optional<Question> question = take_question(number);
    if (!question.has_value()) continue;
    // Other nodes notice by themselves that another leads.
    const auto* read = std::get_if<ReadAsked>(&*question);
    if (read != nullptr && read->node == config_.self) messages.push_back(not_leader(*read));
  }
  return messages;
}

std::optional<Leadership::Question> Leadership::take_question(std::uint64_t number) {
  const auto found = questions_.find(number);
  if (found == questions_.end()) return std::nullopt;
  const Question question = found->second;
  questions_.erase(found);
  return question;
}

// The grant names the last entry appended, committed or not: it helps the node only once it has
// applied whatever reassignment may be among them.
std::optional<pb::PeerMessage> Leadership::answer(Time now, const LeaseAsked& asked) {
  if (!holds()) return std::nullopt;
  auto lengths = grantor_.grantable(replica_.state(), asked.node, asked.incarnation);
  if (!lengths) return std::nullopt;
  if (config_.mistakes.has(Mistake::kShortLease))
    lengths->vms = lengths->roles = std::min(lengths->roles, replica_.state().detection_time());
  grantor_.grant(asked.node, now, *lengths);
  pb::PeerMessage message = peers_.envelope(asked.node);
  pb::PeerMessage::LeaseGrant& grant = *message.mutable_lease_grant();
  grant.set_nonce(asked.nonce);
  const bool by_commit = config_.mistakes.has(Mistake::kLeaseByCommitIndex);
  grant.set_index(by_commit ? log_.commit_index() : log_.last_index());
  grant.set_length_ns(lengths->vms);
  if (lengths->roles != lengths->vms) grant.set_role_length_ns(lengths->roles);
  return message;
}

std::optional<pb::PeerMessage> Leadership::answer(Time, const ReadAsked& asked) const {
  pb::PeerMessage message = peers_.envelope(asked.node);
  message.mutable_read_index_reply()->set_token(asked.question);
  message.mutable_read_index_reply()->set_index(asked.index);
  return message;
}

pb::PeerMessage Leadership::not_leader(const ReadAsked& asked) const {
  pb::PeerMessage message = peers_.envelope(asked.node);
  message.mutable_read_index_reply()->set_token(asked.question);
  message.mutable_read_index_reply()->set_not_leader(true);
  return message;
}

// ---- What is proposed ---------------------------------------------------------------------------

LeaderView Leadership::view_at(Time now, bool leased) const {
  const auto contact = [this, now](NodeId member) {
    return log_.contact(member, now, detector_.detection_time(now));
  };
  return {replica_.state(),
          detector_,
          grantor_,
          config_.self,
          config_.incarnation,
          contact,
          leased,
          now,
          replica_.cluster_time(now),
          config_.wall_time_origin_ns + now + replica_.state().cluster().passed_ns(),
          config_.mistakes,
          config_.boot_incarnation};
}

void Leadership::decide(Time now, bool leased, raft::Output& out) {
  if (!holds()) return;
  if (!leased || !coordinator_.is_idle(now)) {
    for (Proposal& proposal : coordinator_.decide(view_at(now, leased))) {
      const std::optional<Index> index = propose(now, std::move(proposal.command), out);
      if (index.has_value()) coordinator_.proposed(proposal, *index);
    }
  }
  if (std::optional<pb::Command> check = replica_.due_check()) {
    const std::optional<Index> index = propose(now, std::move(*check), out);
    if (index.has_value()) replica_.check_proposed(*index);
  }
  hand_over(now, out);
}

std::vector<pb::PeerMessage> Leadership::take_storage_probes() {
  std::vector<pb::PeerMessage> messages;
  for (const auto& [node, number] : coordinator_.take_storage_probes()) {
    messages.emplace_back(peers_.envelope(node)).mutable_storage_probe()->set_number(number);
  }
  return messages;
}

// Who should lead may be unable to win, and every attempt costs an election: they are rare.
void Leadership::hand_over(Time now, raft::Output& out) {
  constexpr Duration kBetweenAttempts = 30 * kSecond;
  const NodeSet better = coordinator_.better_leaders();
  if (better == 0 || now < hands_over_from_) return;
  const auto is_wanted = [&](NodeId node) {
    return (better & bit_of(node)) != 0 &&
           log_.contact(node, now, detector_.detection_time(now)) == raft::Contact::kCaughtUp;
  };
  if (log_.hand_over(now, is_wanted, out)) hands_over_from_ = now + kBetweenAttempts;
}

void Leadership::take(Time now, const pb::Request& request, raft::Output& out) {
  if (coordinator_.hold(replica_.state(), request, now)) return;
  pb::Command command;
  *command.mutable_request() = request;
  propose(now, std::move(command), out);
}

std::optional<Index> Leadership::propose(Time now, pb::Command command, raft::Output& out) {
  command.set_cluster_time_ns(replica_.cluster_time(now));
  command.set_wall_time_ns(config_.wall_time_origin_ns + now);
  command.set_proposer(config_.self);
  if (command.has_request()) planner::choose_place(replica_.state(), *command.mutable_request());
  if (command.request().has_reset())
    *command.mutable_request()->mutable_reset()->mutable_bootstrap() = config_.bootstrap;
  coordinator_.observe(replica_.state(), command);
  if (command.has_node_down() || command.has_node_joined()) {
    const NodeId node = std::max(command.node_down().node(), command.node_joined().node());
    *command.mutable_last_seen() = last_seen_.of(node, replica_.state().node(node)->incarnation());
    // The computer has outlived that process, and so have its unleased guests.
    if (replica_.state().node(node)->computer_fate() == pb::FATE_SURVIVED) {
      command.mutable_last_seen()->set_wall_ns(command.wall_time_ns());
    }
  }
  if (command.has_change_seat()) {
    return log_.reconfigure(now, step_of(replica_.state(), command.change_seat()),
                            command.SerializeAsString(), out);
  }
  const bool isolates = replica_.state().isolation_period() > 0;
  if (isolates && command.has_node_down() && !command.node_down().fenced()) {
    pb::Command::NodeDown& down = *command.mutable_node_down();
    *down.mutable_leases_left() = grantor_.left(down.node(), now);
  }
  const std::optional<Index> index = log_.propose(now, command.SerializeAsString(), out);
  if (index) grantor_.proposed(command);
  return index;
}

}  // namespace failsim
