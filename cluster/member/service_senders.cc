// The part of Member::Service that checks the sender of each message: its protocol version, its
// recovery epoch, whether it was evicted, and whether its store is current. The same checks by
// other nodes can show that this member was evicted or that its store is stale, and then it stops.
#include <string>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/member/service.h"
#include "cluster/wire/frame.h"

namespace failsim {
namespace {

// Returns true if the sender was evicted. A sender of a later generation was added in an entry that
// this member has not applied yet.
bool is_evicted(const ClusterState& state, const pb::PeerMessage& message) {
  const pb::Node* row = state.has_ever_evicted() ? state.node(message.from()) : nullptr;
  if (row == nullptr) return false;
  const std::uint32_t generation = generation_of(message.incarnation());
  const std::uint32_t current = generation_of(row->incarnation());
  return generation < current || (generation == current && row->evicted());
}

}  // namespace

void Member::Service::take(const MessageReceived& event) {
  const pb::PeerMessage& message = event.message;
  if (failed_ || leaving_) return;
  if (message.version() != kWireVersion) return refuse_version(message);
  if (!peers_.accepts(message)) return;
  if (message.recovery_epoch() > peers_.recovery_epoch()) enter_epoch(message.recovery_epoch());
  if (message.has_evicted()) return learn_evicted(message.evicted());
  if (is_evicted(state(), message) && !raft_.is_void()) return tell_evicted(message);
  if (message.has_known_process()) return show_process(message.from(), message.known_process());
  if (message.has_goes_on_from()) return processes_.shown(message);
  // A witness may be given an empty store, which has no vote until it has learnt.
  if (!is_witness(message.from()) && !processes_.take(message)) return ask_process(message);
  const bool is_for_witness = is_witness(config_.self) && message.has_evidence();
  if (serves() || message.has_raft() || message.has_heartbeat() || is_for_witness) receive(message);
}

bool Member::Service::listens_to(const pb::PeerMessage& message) const {
  return peers_.accepts(message) && processes_.hears(message);
}

// Said once of each node: it may go on for long.
void Member::Service::refuse_version(const pb::PeerMessage& message) {
  if (!refused_versions_.insert(message.from()).second) return;
  out_->trace.push_back(
      {"version-refused",
       node_name(message.from()) + " speaks version " + std::to_string(message.version()) +
           " of the protocol, but this node speaks " + std::to_string(kWireVersion) +
           ": its messages are ignored; run the same version on all nodes"});
}

// The quorum was forced on another node: nothing that this one was granted holds.
void Member::Service::enter_epoch(std::uint64_t recovery_epoch) {
  raft_.enter_epoch(now_, recovery_epoch, log_);
  has_void_state_ = raft_.last_index() > 0;
  give_lease_up();
  out_->trace.push_back({"recovery-epoch", std::to_string(recovery_epoch)});
}

void Member::Service::tell_evicted(const pb::PeerMessage& received) {
  pb::PeerMessage message = peers_.envelope(received.from());
  message.mutable_evicted()->set_generation(generation_of(received.incarnation()));
  send(std::move(message));
}

void Member::Service::learn_evicted(const pb::PeerMessage::Evicted& evicted) {
  if (evicted.generation() != generation_of(config_.incarnation)) return;
  ending_ = Ending::kEvicted;
  give_lease_up();
  fail("evicted", "it was evicted from the cluster; 'failsim node add' makes a new node");
}

void Member::Service::ask_process(const pb::PeerMessage& message) {
  if (!processes_.asks(message, now_, state().heartbeat_interval())) return;
  const KnownProcess& known = processes_.known(message.from());
  pb::PeerMessage question = peers_.envelope(message.from());
  question.mutable_known_process()->set_incarnation(known.process);
  question.mutable_known_process()->set_synced(known.synced);
  const pb::Node* row = state().node(message.from());
  question.mutable_known_process()->set_agreed(row != nullptr &&
                                               row->incarnation() == known.process);
  send(std::move(question));
}

// What was said before the answer was not listened to: the most urgent of it is said again.
void Member::Service::show_process(NodeId to, const pb::PeerMessage::KnownProcess& known) {
  // The question was meant for an evicted node that had this ID.
  if (generation_of(known.incarnation()) != generation_of(config_.incarnation)) return;
  if (!history_.holds({known.incarnation(), known.synced()})) {
    return learn_superseded(known.agreed());
  }
  pb::PeerMessage answer = peers_.envelope(to);
  answer.mutable_goes_on_from()->set_incarnation(known.incarnation());
  answer.mutable_goes_on_from()->set_synced(known.synced());
  send(std::move(answer));
  if (serves()) send(bulletins_.last_beat(to, now_));
  bulletins_.ask_soon();
  bulletins_.report_soon();
}

// The mark is for good, so hearsay is not enough for it: one node alone may have listened to an
// older copy that spoke in between.
void Member::Service::learn_superseded(bool is_agreed) {
  if (!is_agreed) return fail_superseded();
  failed_ = true;
  out_->durable.retired = true;
  unwritten_.number(out_->durable);
  out_->sequence = retiring_ = unwritten_.hand_over(now_, 0);
}

void Member::Service::fail_superseded() {
  fail("store-superseded",
       "this node stops, because its cluster database (opened " +
           std::to_string(start_of(config_.incarnation)) +
           " times) lacks writes that it has acknowledged: the database is an older copy, the disk "
           "has lost data, or another process uses a copy of it; restore the latest database, or "
           "evict the node and add a new one");
}

}  // namespace failsim
