#include "cluster/member/service.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/member/log_config.h"
#include "cluster/member/state_snapshot.h"
#include "cluster/state/votes.h"

namespace failsim {
namespace {

// Time for one to be elected: two round trips and two syncs.
constexpr Duration kBetweenCandidates = 15 * kMillisecond;

pb::PeerMessage::Evidence evidence_of(const ProcessDied& event) {
  pb::PeerMessage::Evidence evidence;
  evidence.set_node(event.node);
  evidence.set_instance(event.instance);
  evidence.set_left(event.left);
  evidence.set_computer_is_on(event.computer_is_on);
  return evidence;
}

// A reply is held back until the owner of a VM has acknowledged, or else until the votes are settled.
bool has_effect(const ClusterState& state, const pb::Reply& reply) {
  const pb::Task* task = state.task(reply.task());
  const bool is_of_vm = task != nullptr && task->object().starts_with("vm/");
  return (task == nullptr || task->complete()) && (is_of_vm || votes_are_settled(state));
}

}  // namespace

Member::Service::Service(const MemberConfig& config, const Recovered& recovered, Time now)
    : config_(config),
      replica_(config, recovered, now),
      raft_(log_config(config, replica_), recovered, now),
      unwritten_(recovered.synced),
      peers_(config.self, config.incarnation, state(), raft_, unwritten_),
      history_(config.incarnation, recovered.starts),
      processes_(state()),
      detector_(config.self, peers_.others(), state().detection_times(), now, state().ring()),
      local_(config.self, config.incarnation, config.mistakes),
      pauses_(config.self, config.incarnation),
      last_seen_(config.wall_time_origin_ns + now, state().cluster().wall_ns()),
      leadership_(config_, peers_, detector_, last_seen_, replica_, raft_),
      bulletins_({peers_, replica_, raft_, detector_, local_, history_, lease_, pauses_,
                  config.boot_incarnation},
                 now),
      now_(now),
      promised_(now),
      has_void_state_(raft_.is_void() && raft_.last_index() > 0) {
  for (const EntryPtr& entry : recovered.entries) {
    if (entry->index() > replica_.applied()) note_joining(*entry);
  }
}

// ---- One step -----------------------------------------------------------------------------------

void Member::Service::step(Time now, const Event& event, Effects& out) {
  assert(now >= now_);
  // A measurement must not influence what it measures, so no deadline is evaluated for it.
  if (const auto* pause = std::get_if<GuestPause>(&event)) {
    now_ = now;
    return take(*pause);
  }
  out_ = &out;
  // Time this member did not run although it should have: others may have spoken meanwhile.
  const Duration gap = now > promised_ ? now - promised_ : 0;
  now_ = now;
  const Duration missed = gap > state().heartbeat_interval() ? gap : 0;
  detector_.forgive(missed);
  if (missed > state().detection_time()) quorum_gaps_.missed(wall_time() - missed, wall_time());
  if (std::exchange(is_first_step_, false)) {
    hand_over_pause_rules();
    local_.start_own_guests(state(), out);
  }
  local_.follow_leases(state(), lease_, now_, out);  // The event may renew what has just expired.
  const bool is_at_rest = only_hears(now, event);
  // Who leaves is no candidate.
  if (!is_at_rest && !failed_ && !leaving_) raft_.tick(now_, missed, log_);
  std::visit([this](const auto& what) { take(what); }, event);
  if (is_at_rest && out.empty()) {
    out_ = nullptr;
    return;
  }
  if (!failed_) follow_log();
  if (failed_) {  // before this step or in it: nothing is said any more
    log_ = raft::Output();
    out.send_now.clear();
    out.after.clear();
  }
  promised_ = earliest_deadline();
  out_ = nullptr;
}

// Most steps are of this kind: a heartbeat comes to a follower at which nothing is due. Unless it
// is answered, nothing follows from it.
bool Member::Service::only_hears(Time now, const Event& event) const {
  return is_heartbeat(event) && now < promised_ && !leaving_ && !raft_.leads() &&
         clients_.empty() && !local_.wants_lease();
}

void Member::Service::follow_log() {
  settle_log();
  if (serves() && !leaving_) {
    send(bulletins_.beats(now_));
    watch_quorum();
    ask_for_lease();
  }
  if (!clients_.empty()) serve_clients();
  settle_log();
  if (serves()) send_if_any(bulletins_.report(now_));
  if (now_ >= pauses_.next_deadline()) report_pauses();
  settle_log();
  if (clients_.holds_replies()) {
    const auto is_effective = [this](const pb::Reply& reply) { return has_effect(state(), reply); };
    clients_.release(now_, is_effective, out_->after);
  }
  if (!clients_.empty()) {
    clients_.expire(now_, raft_.leader() != kNoNode, has_quorum(now_), out_->after);
  }
  local_.hold(clients_.jobs_to_cancel(), state(), lease_, now_, *out_);
  if (failed_) return;
  compact_log();
  hand_over_durable();
  if (ending_ != Ending::kRejoins) return;
  failed_ = true;
  retiring_ = out_->sequence;
}

Time Member::Service::earliest_deadline() const {
  if (failed_ || leaving_) return kNever;
  const Time next =
      std::min({raft_.next_deadline(), serves() ? bulletins_.next_deadline(now_) : kNever,
                clients_.next_deadline(raft_.leader() != kNoNode), leadership_.next_deadline(),
                pauses_.next_deadline()});
  return std::max(local_.next_deadline(lease_, next), now_);
}

bool Member::Service::reaches(NodeId member, Time now) const {
  if (member == config_.self) return true;
  const Incarnation heard = detector_.incarnation(member);
  return heard != 0 && !is_dead(member, heard) && detector_.hears(member, now);
}

QuorumView Member::Service::quorum(Time now) const {
  QuorumView view = quorum_view(state(), [&](NodeId member) { return reaches(member, now); });
  view.is_prevented = raft_.prevents_quorum();
  view.lacks_term = raft_.lacks().term();
  view.lacks_index = raft_.lacks().index();
  return view;
}

// A node in a ring hears only its neighbours, and so cannot count the votes.
void Member::Service::watch_quorum() {
  if (!serves() || state().ring()) return;
  const bool has_votes =
      (now_ >= counts_votes_until_ && has_quorum(now_)) ||
      hears_majority(state(), [this](NodeId member) { return reaches(member, now_); });
  quorum_gaps_.observe(has_votes, wall_time());
  if (!quorum_gaps_.has_news() || !leadership_.holds()) return;
  if (const auto loss = quorum_gaps_.take_loss(state(), wall_time())) {
    pb::Command command;
    *command.mutable_quorum_gap() = *loss;
    leadership_.propose(now_, std::move(command), log_);
  }
}

void Member::Service::ask_for_lease() {
  std::optional<pb::PeerMessage> request = bulletins_.lease_request(now_);
  if (!request) return;
  if (const pb::QuorumGap* gap = quorum_gaps_.recent(state(), wall_time()))
    *request->mutable_lease_request()->mutable_quorum_gap() = *gap;
  send(*std::move(request));
}

void Member::Service::fail(std::string kind, std::string text) {
  failed_ = true;
  out_->trace.push_back({std::move(kind), std::move(text)});
}

// ---- Events -------------------------------------------------------------------------------------

// The hypervisor knows nodes only by number.
void Member::Service::take(const GuestReport& event) {
  GuestReport report = event;
  report.error = state().names().in_message(report.error);
  local_.take(report, wall_time() + state().cluster().passed_ns());
  if (serves()) pauses_.take_history(report, now_);
  if (report.epoch.recovery < peers_.recovery_epoch()) local_.end_if_inherited(report, *out_);
}

void Member::Service::take(const TransferReport& event) {
  const std::int64_t at = wall_time() + state().cluster().passed_ns();
  if (event.error.empty()) return local_.take(event, at);
  TransferReport report = event;
  report.error = state().names().in_message(report.error);
  local_.take(report, at);
}

void Member::Service::take(const GuestPause& event) {
  if (!serves() || failed_ || leaving_) return;
  pauses_.take(event, now_);
  promised_ = std::min(promised_, pauses_.next_deadline());
}

void Member::Service::take(const StorageSilence& event) {
  if (!serves() || failed_ || leaving_) return;
  pauses_.take(event, now_);
  local_.take(event, state(), *out_);
}

void Member::Service::hand_over_pause_rules() {
  PauseRules rules{config_.wall_time_origin_ns + state().cluster().passed_ns()};
  if (serves()) rules.wait_threshold = state().cluster_dword("GuestWaitThreshold") * kMillisecond;
  if (std::exchange(pause_rules_, rules) != rules) out_->pause_rules = rules;
}

void Member::Service::report_pauses() {
  pb::PeerMessage::Report report = pauses_.report(state(), now_);
  const bool is_empty = report.pauses().empty() && !report.has_storage_silent_ns();
  if (is_empty || raft_.leader() == kNoNode) return;
  pb::PeerMessage message = peers_.envelope(raft_.leader());
  *message.mutable_report() = std::move(report);
  send(std::move(message));
}

void Member::Service::take(const StorageProbed& event) {
  if (!failed_ && !leaving_) send_if_any(prober_.probed(event, *out_));
}

void Member::Service::take(const Persisted& event) {
  const std::uint64_t mark = unwritten_.written(event.sequence);
  if (mark != 0 && !failed_) raft_.persisted(now_, mark, log_);
  if (retiring_ == 0 || event.sequence < retiring_) return;
  retiring_ = 0;
  if (ending_ != Ending::kRejoins) return fail_superseded();
  fail("rejoins",
       "the quorum was forced on another node; this node has adopted that node's cluster database, "
       "and restarts to join it");
}

void Member::Service::take(const StorageFailed& event) {
  retiring_ = 0;
  ending_ = Ending::kFailure;
  fail("storage-failed", event.reason);
}

void Member::Service::take(const ProcessDied& event) {
  const bool has_computer_died = !event.left && !event.computer_is_on;
  if (has_computer_died && !event.is_forced && state().cluster_dword("ReportDeadComputers") == 0) return;
  const pb::PeerMessage::Evidence evidence = evidence_of(event);
  receive_evidence(evidence);
  if (event.node != config_.self) spread(evidence);
}

void Member::Service::take(const Leaving& event) {
  spread(evidence_of({config_.self, instance_of(config_.incarnation), true,
                      event.computer_stays_on}));
  raft_.step_down(now_, log_);
  leaving_ = true;
}

// ---- Messages -----------------------------------------------------------------------------------

void Member::Service::receive(const pb::PeerMessage& message) {
  const NodeId from = message.from();
  last_seen_.message_received(from, message.incarnation(), wall_time());
  if (message.has_heartbeat())
    last_seen_.pause_announced(from, message.incarnation(), message.heartbeat().unrecorded_ns());
  switch (message.body_case()) {
    case pb::PeerMessage::kRaft:
      for (const auto& entry : message.raft().append().entries()) note_joining(entry);
      raft_.receive(now_, from, message.raft(), log_);
      return replace_killed_leader();  // what it said last may come after the news of its death
    case pb::PeerMessage::kHeartbeat:
      return receive_heartbeat(message);
    case pb::PeerMessage::kLeaseRequest:
      if (message.lease_request().has_quorum_gap())
        quorum_gaps_.reported(from, message.lease_request().quorum_gap());
      return send(leadership_.lease_asked(now_, from, message.incarnation(),
                                          message.lease_request(), log_));
    case pb::PeerMessage::kLeaseGrant:
      return receive_lease_grant(message.lease_grant());
    case pb::PeerMessage::kReport:
      return leadership_.report(from, message.incarnation(), message.report());
    case pb::PeerMessage::kStorageProbe:
      return send_if_any(prober_.asked(from, message.storage_probe().number(), *out_));
    case pb::PeerMessage::kStorageProbeReply:
      return leadership_.storage_probed(from, message.storage_probe_reply());
    case pb::PeerMessage::kEvidence:
      return receive_evidence(message.evidence());
    case pb::PeerMessage::kForward:
      return take_request(message.forward().request());
    case pb::PeerMessage::kReadIndex:
      return send(leadership_.read_asked(now_, from, message.read_index().token(), log_));
    case pb::PeerMessage::kReadIndexReply:
      return receive_read_index_reply(from, message.read_index_reply());
    default:
      return;  // answered by the world (live queries), or of no meaning here
  }
}

void Member::Service::note_joining(const pb::LogEntry& entry) {
  const CommandPtr& command = replica_.entries().keep(entry).command;
  if (command != nullptr) processes_.read(*command);
}

void Member::Service::receive_heartbeat(const pb::PeerMessage& message) {
  // A witness need not know the nodes: it answers whoever beats.
  if (is_witness(config_.self)) {
    pb::PeerMessage echo = peers_.envelope(message.from());
    echo.mutable_heartbeat()->set_sequence(message.heartbeat().sequence());
    echo.mutable_heartbeat()->set_network(message.heartbeat().network());
    return send(std::move(echo));
  }
  // A store formatted anew knows nothing of the cluster: its node must not be taken for Up.
  const bool is_new = detector_.incarnation(message.from()) != message.incarnation();
  const pb::Node* row = is_new ? state().node(message.from()) : nullptr;
  if (row != nullptr && message.heartbeat().store_id() != row->store_id()) return;
  detector_.heard(message.from(), message.incarnation(), message.heartbeat(), now_);
}

// To be ordered here; or a cancel of what this node sends, which nobody may be there to order.
void Member::Service::take_request(const pb::Request& request) {
  if (leadership_.holds()) {
    // Answered already: who asked hears it when it applies the entry, and asks again until then. That
    // may be never, where a disk stalls.
    if (state().reply(request.client(), request.sequence()) != nullptr) return;
    return leadership_.take(now_, request, log_);
  }
  const auto cancel = cancel_to_keep(state(), request, config_.self);
  if (cancel.has_value() && cancel->source == config_.self) keep(*cancel);
}

void Member::Service::receive_lease_grant(const pb::PeerMessage::LeaseGrant& grant) {
  const Time before = lease_.until();
  lease_.granted(grant, replica_.applied());
  lease_changed(before);
}

// Of another node that does not lead: asked again when its time is over or a leader is known.
void Member::Service::receive_read_index_reply(NodeId from,
                                               const pb::PeerMessage::ReadIndexReply& reply) {
  if (reply.not_leader()) {
    if (from == config_.self) clients_.question_failed(reply.token());
    return;
  }
  clients_.read_index(reply.token(), reply.index());
  clients_.applied(replica_.applied(), out_->after);  // it may be here already
}

void Member::Service::receive_evidence(const pb::PeerMessage::Evidence& evidence) {
  if (evidence.node() == config_.self) return;  // it lives
  leadership_.evidence(evidence);
  counts_votes_until_ = now_ + 2 * state().detection_time();
  last_seen_.exit_reported(evidence.node(), evidence.instance(), wall_time(),
                           state().heartbeat_intervals().longest());
  // One that was asked to stop may be the first of all: nobody is to take its VMs in a hurry.
  if (evidence.left()) return;
  killed_.emplace(evidence.node(), evidence.instance());
  replace_killed_leader();
}

// In a ring a follower hears hardly anybody.
bool Member::Service::seems_to_live(NodeId member) const {
  const pb::Node* row = state().ring() ? state().node(member) : nullptr;
  return row != nullptr ? row->state() == pb::NODE_UP : detector_.hears(member, now_);
}

// The nodes stand one after the other, by their numbers, so that they do not split the vote.
void Member::Service::replace_killed_leader() {
  const NodeId leader = raft_.leader();
  if (!killed_.contains({leader, instance_of(processes_.known(leader).process)})) return;
  const std::set<NodeId>& voters = raft_.voters().voting();
  const auto before_this = std::count_if(voters.begin(), voters.end(), [this](NodeId node) {
    return node < config_.self && seems_to_live(node) &&
           !is_dead(node, processes_.known(node).process);
  });
  raft_.lose_leader(is_witness(config_.self) ? kNever : now_ + before_this * kBetweenCandidates);
}

void Member::Service::send(pb::PeerMessage&& message) {
  if (message.to() == config_.self) return receive(message);
  out_->send_now.push_back(std::move(message));
}

void Member::Service::send(std::vector<pb::PeerMessage>&& messages) {
  for (pb::PeerMessage& message : messages) send(std::move(message));
}

void Member::Service::send_if_any(std::optional<pb::PeerMessage>&& message) {
  if (message.has_value()) send(*std::move(message));
}

// Not to the node it is about. Everybody hears what the launcher says: in a ring it is enough to
// pass that on to the watchers.
void Member::Service::spread(const pb::PeerMessage::Evidence& evidence) {
  for (const NodeId peer : evidence.node() == config_.self ? peers_.others() : peers_.watchers()) {
    if (peer == evidence.node()) continue;
    pb::PeerMessage message = peers_.envelope(peer);
    *message.mutable_evidence() = evidence;
    send(std::move(message));
  }
}

// ---- The log ------------------------------------------------------------------------------------

// Performs what the log said until it has nothing more to say: applying may propose, and proposing
// may, in a cluster of one, commit.
void Member::Service::settle_log() {
  const auto has_proofs = [this] {
    return !log_.confirmed.empty() || !log_.confirm_failed.empty();
  };
  bool more = true;
  while (more) {
    if (log_.snapshot.has_value()) install(*std::exchange(log_.snapshot, std::nullopt));
    if (!log_.committed.empty()) apply_committed();
    notice_leader();
    if (has_proofs()) send(leadership_.answers(now_, log_));
    if (!leaving_) leadership_.decide(now_, lease_.in_force(now_), log_);
    if (leadership_.has_storage_probes()) send(leadership_.take_storage_probes());
    if (std::exchange(log_.wants_snapshot, false)) {
      const pb::LogStart position = raft_.position_of(replica_.applied());
      raft_.provide_snapshot(now_, snapshot_of(state(), position), log_);
    }
    more = !log_.committed.empty() || log_.snapshot.has_value() || has_proofs();
  }
}

void Member::Service::apply_committed() {
  const std::vector<EntryPtr> committed = std::exchange(log_.committed, {});
  const auto members = [this] {
    return std::pair(state().nodes().size(), state().cluster().seated_witness());
  };
  const TimeByDistance detection_times = state().detection_times();
  for (const EntryPtr& entry : committed) {
    const auto former = members();
    apply_entry(entry);
    if (members() != former) detector_.know(peers_.others(), now_);
  }
  detector_.times_changed(detection_times, now_);
  const Time before = lease_.until();
  lease_.applied(replica_.applied());
  lease_changed(before);
  clients_.applied(replica_.applied(), out_->after);
  replica_.store(log_.durable);
}

void Member::Service::apply_entry(const EntryPtr& entry) {
  if (failed_) return;
  const auto& [command, applied, hosts] = replica_.apply(entry, now_);
  if (command == nullptr) return;
  out_->new_events.insert(out_->new_events.end(), applied.events.begin(), applied.events.end());
  if (command->has_request()) {
    const pb::Request& request = command->request();
    const bool takes_time = changes_votes(state(), request) || request.set_vm().has_clustered();
    if (applied.reply->code() == 0 && takes_time && !has_effect(state(), *applied.reply)) {
      clients_.hold(now_, request, *applied.reply);
    } else {
      clients_.answered(request.client(), request.sequence(), *applied.reply, out_->after);
    }
  }
  if (!replica_.agrees()) {
    return fail("state-diverged",
                "the cluster database at entry " +
                    std::to_string(command->check_state().former_index()) +
                    " differs from the leader's, so this node stops: evict it and add a new node");
  }
  if (applied.nodes) bulletins_.ask_soon();  // this node may have become one that is granted leases
  if (command->has_node_up()) detector_.joined(command->node_up().node(), now_);
  leadership_.applied(now_, *command, applied, entry->index());
  if (command->has_request()) hand_over_pause_rules();
  last_seen_.entry_applied(command->wall_time_ns());
  if (serves()) {
    for (const std::string& vm : applied.ended_outages) {
      pauses_.outages_changed(*state().vm(vm), now_);
    }
  }
  // In a large cluster most entries are none of this node's business.
  const bool is_host = std::ranges::find(hosts, config_.self) != hosts.end();
  if (!is_host && !local_.has_orders_for(applied.vms)) return;
  for (const std::string& vm : applied.vms) local_.reconcile(state(), vm, lease_, now_, *out_);
  for (const std::string& vm : applied.vms) local_.row_changed(vm);
}

void Member::Service::install(const raft::InstalledSnapshot& snapshot) {
  const TimeByDistance detection_times = state().detection_times();
  replica_.install(snapshot, now_, log_.durable);
  detector_.times_changed(detection_times, now_);
  leadership_.snapshot_installed();
  // Its guests, its clients and all it knows of the others rest on what is gone now.
  if (has_void_state_) {
    ending_ = Ending::kRejoins;
    return;
  }
  processes_.joined(state());
  detector_.know(peers_.others(), now_);
  lease_.applied(replica_.applied());
  hand_over_pause_rules();
  local_.reconcile_all(state(), lease_, now_, *out_);
  if (serves()) {
    for (const auto& [name, vm] : state().vms()) pauses_.outages_changed(*vm, now_);
  }
  out_->trace.push_back({"snapshot-installed", std::to_string(replica_.applied())});
}

void Member::Service::notice_leader() {
  const bool changed = raft_.leader() != known_leader_;
  if (changed) {
    known_leader_ = raft_.leader();
    out_->trace.push_back(
        {"leader", known_leader_ == kNoNode ? "none" : state().names().node(known_leader_)});
  }
  if (leadership_.begins(now_, log_) || changed) {
    clients_.leader_changed();
    bulletins_.ask_soon();
    bulletins_.report_soon();
    if (state().ring()) bulletins_.beat_soon();  // the leader has not heard this node so far
  }
  // A disk that does not answer: let another lead.
  const bool stalled = unwritten_.oldest_waits(now_) > state().detection_time();
  if (stalled && raft_.leads()) raft_.step_down(now_, log_);
}

// The lease ended at `before` until now.
void Member::Service::lease_changed(Time before) {
  if (lease_.until() != before) out_->lease_until = lease_.until();
  local_.lease_changed(state(), lease_, now_, *out_);
}

void Member::Service::give_lease_up() {
  const Time before = lease_.until();
  lease_.give_up(now_);
  lease_changed(before);
}

// ---- Clients
// --------------------------------------------------------------------------------------

void Member::Service::serve_clients() {
  const NodeId leader = raft_.leader();
  for (const pb::Request& request : clients_.due_requests(now_)) {
    const pb::Reply* known = state().reply(request.client(), request.sequence());
    if (known != nullptr && !raft_.is_void()) {
      clients_.answered(request.client(), request.sequence(), *known, out_->after);
    } else if (leader != kNoNode) {
      hand_over(request, leader);
    } else {
      ask_source(request);
    }
  }
  const std::uint64_t question = clients_.due_question(now_);
  if (question == 0 || leader == kNoNode) return;
  pb::PeerMessage message = peers_.envelope(leader);
  message.mutable_read_index()->set_token(question);
  send(std::move(message));
}

void Member::Service::hand_over(const pb::Request& request, NodeId to) {
  pb::PeerMessage message = peers_.envelope(to);
  *message.mutable_forward()->mutable_request() = request;
  send(std::move(message));
}

// Nobody is there to order it. The source of what it cancels sends nothing until somebody is.
void Member::Service::ask_source(const pb::Request& request) {
  const auto cancel = cancel_to_keep(state(), request, config_.self);
  if (!cancel.has_value()) return;
  keep(*cancel);
  if (cancel->source != config_.self) hand_over(cancel->request, cancel->source);
}

void Member::Service::keep(const CancelToKeep& cancel) {
  if (clients_.keep(now_, cancel)) {
    out_->trace.push_back({"cancel-kept", cancel.reply.message()});
  }
}

// ---- Durable things -----------------------------------------------------------------------------

void Member::Service::compact_log() {
  const Index kept = raft_.last_index() - raft_.first_index() + 1;
  if (kept < 2 * config_.compact_every) return;
  const Index applied = replica_.applied();
  raft_.compact(applied - std::min(applied, config_.compact_every), log_);
}

// The Raft messages of this step leave before the replies to clients.
void Member::Service::send_raft_messages() {
  const auto wrap = [&](raft::Outgoing& outgoing, pb::PeerMessage& message) {
    peers_.address(message, outgoing.to);
    message.mutable_raft()->Swap(&outgoing.message);
  };
  out_->send_now.reserve(out_->send_now.size() + log_.send_now.size());
  for (raft::Outgoing& outgoing : log_.send_now) wrap(outgoing, out_->send_now.emplace_back());
  log_.send_now.clear();
  std::vector<After>& after = out_->after;
  const auto replies = std::ssize(after);
  after.reserve(after.size() + log_.after.size());
  for (raft::Outgoing& outgoing : log_.after) {
    auto& message = std::get<pb::PeerMessage>(after.emplace_back());
    wrap(outgoing, message);
    message.set_synced(unwritten_.synced_then());  // it leaves then
  }
  log_.after.clear();
  std::rotate(after.begin(), after.begin() + replies, after.end());
}

// Everything the log wants durable or sent in this step, in the form the world performs.
// settle_log() has consumed the rest of its output.
void Member::Service::hand_over_durable() {
  unwritten_.number(log_.durable);
  send_raft_messages();
  const std::uint64_t mark = std::exchange(log_.mark, 0);
  log_.wants_snapshot = false;
  if (log_.durable.empty()) return;
  out_->durable = std::exchange(log_.durable, {});
  out_->sequence = unwritten_.hand_over(now_, mark);
}

}  // namespace failsim
