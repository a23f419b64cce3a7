#include "tools/backend/processes/recording/recorded_process.h"

#include <functional>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/effects_hash.h"
#include "cluster/multicast.h"
#include "cluster/state/field_hash.h"
#include "cluster/wire/frame.h"
#include "tools/backend/processes/recording/recorded_cluster.h"
#include "tools/check/answer.h"

namespace failsim::cli {

// ---- messages -----------------------------------------------------------------------------------

std::size_t RecordedMail::digest(const pb::PeerMessage& message) {
  return std::hash<std::string>()(message.SerializeAsString());
}

void RecordedMail::begins(const handover::Process& process) {
  senders_.insert({process.node, process.incarnation});
}

void RecordedMail::sent(const pb::PeerMessage& message) {
  sent_.insert(digest(message));
}

// One of another version is refused, whatever it says; the version is what such a fault changes.
bool RecordedMail::is_genuine(const pb::PeerMessage& message) const {
  return message.version() != kWireVersion ||
         !senders_.contains({message.from(), message.incarnation()}) ||
         sent_.contains(digest(message));
}

void RecordedMail::left(const pb::PeerMessage& message, std::uint64_t id) {
  under_way_[{message.from(), message.to(), digest(message)}].push_back(id);
}

std::optional<std::uint64_t> RecordedMail::received(const pb::PeerMessage& message) {
  const auto found = under_way_.find({message.from(), message.to(), digest(message)});
  if (found == under_way_.end()) return std::nullopt;
  const std::uint64_t id = found->second.front();
  found->second.pop_front();
  if (found->second.empty()) under_way_.erase(found);
  return id;
}

std::optional<Time> RecordedMail::beat_received(const pb::PeerMessage& message) {
  const auto found = beats_.extract(key_of(message));
  if (found.empty()) return std::nullopt;  // a duplicate says nothing new
  return found.mapped();
}

// ---- the process --------------------------------------------------------------------------------

RecordedProcess::RecordedProcess(const Recording& recording, Time origin, bool has_crashed,
                                 RecordedWrites& writes)
    : recording_(recording),
      origin_(origin),
      process_{recording.config().self, recording.config().incarnation},
      boot_(boot_of(recording)),
      writes_(writes),
      steps_(recording.steps()),
      hash_(kHashSeed),
      applied_(recording.recovered().applied) {
  const bool ends_in_step = has_crashed && steps_ > 0 && !recording_.step(steps_).effects_hash;
  if (ends_in_step) --steps_;
  if (steps_ > 0) next_ = recording_.step(1);
}

std::optional<Time> RecordedProcess::next_at() const {
  if (!next_) return std::nullopt;
  return next_->now - next_->clock_ahead;
}

void RecordedProcess::start(history::Checker& checker, RecordedMail& mail) {
  mail.begins(process_);
  checker.process_started(process_.node);
  if (boot_ != process_.incarnation) checker.tell(history::ServiceRestarted{process_, boot_});
  checker.store_opened(process_.node, recording_.recovered(), process_.incarnation);
  member_ = std::make_unique<Member>(recording_.config(), recording_.recovered(),
                                     recording_.started_at());
}

std::optional<std::string> RecordedProcess::step(history::Checker& checker, RecordedGuests& guests,
                                                 RecordedMail& mail) {
  const Recording::Step step = std::move(*next_);
  next_.reset();
  if (++taken_ < steps_) next_ = recording_.step(taken_ + 1);
  now_ = step.now - step.clock_ahead - origin_;
  look_at_event(step.event, checker, mail);
  Effects effects;
  member_->step(step.now, step.event, effects);
  hash_ = hash_effects(effects, hash_);
  if (step.effects_hash && *step.effects_hash != hash_) {
    return node_name(process_.node) + " behaved differently in step " + std::to_string(taken_) +
           " of its start " + std::to_string(start_of(process_.incarnation)) +
           " than in the replay, so it ran another build or was damaged";
  }
  look_at_effects(effects, step.clock_ahead, checker, guests, mail);
  return std::nullopt;
}

void RecordedProcess::end(history::Checker& checker, bool computer_is_on) {
  // What it had applied in the end, whether or not it was a round number of entries.
  if (applied_ != 0 && !member_->is_failed()) {
    checker.tell(history::StateHash{process_.node, applied_, member_->state().hash()});
  }
  checker.process_ended(process_.node, process_.incarnation, computer_is_on);
  member_.reset();
  next_.reset();
}

void RecordedProcess::receive(const pb::PeerMessage& message, history::Checker& checker,
                              RecordedMail& mail) {
  if (!mail.is_genuine(message)) {
    checker.expect("S21", false,
                   node_name(process_.node) + " received a message that " +
                       node_name(message.from()) +
                       " did not send in that form, so it was damaged on the way");
  } else if (mail.take_damage()) {
    checker.expect("S21", true);
  }
  if (const auto id = mail.received(message)) checker.tell(history::Received{*id});
  if (!message.has_heartbeat() || !member_->listens_to(message)) return;
  const std::optional<Time> sent = mail.beat_received(message);
  if (sent && !message.heartbeat().is_probe()) checker.heartbeat_heard(process_.node, message.from(), *sent);
}

void RecordedProcess::look_at_event(const Event& event, history::Checker& checker,
                                    RecordedMail& mail) {
  if (const auto* received = std::get_if<MessageReceived>(&event)) {
    receive(received->message, checker, mail);
  } else if (const auto* asked = std::get_if<ClientAsks>(&event)) {
    asked_[asked->token] = asked->request;
    writes_.learn_names(member_->state());
    writes_.asked(asked->request, checker);
  } else if (const auto* reads = std::get_if<ClientReads>(&event)) {
    writes_.read_begins(process_, reads->token);
  } else if (const auto* persisted = std::get_if<Persisted>(&event)) {
    written_ = persisted->sequence;
    checker.tell(history::Synced{process_.node, persisted->sequence});
  } else if (const auto* report = std::get_if<TransferReport>(&event)) {
    if (report->status == pb::TRANSFER_HOLDS_ALL) {
      checker.job_step(handover::Step::kHoldAll, process_, report->vm, report->job);
    } else if (report->status == pb::TRANSFER_HOLDS_STATE) {
      checker.job_step(handover::Step::kHoldState, process_, report->vm, report->job);
    } else if (report->status == pb::TRANSFER_HOLDS_PAGES) {
      checker.job_step(handover::Step::kHoldPages, process_, report->vm, report->job);
    }
    const auto digest = report->statistics.digest();
    const bool is_verdict = report->status == pb::TRANSFER_VERIFIED &&
                            digest != pb::MigrationStatistics::DIGEST_UNKNOWN;
    if (is_verdict) {
      checker.tell(history::ImageVerified{process_.node, report->vm, report->job,
                                          digest == pb::MigrationStatistics::DIGEST_MATCH});
    }
  } else if (const auto* leaving = std::get_if<Leaving>(&event)) {
    checker.tell(history::GuestsStopped{process_, leaving->computer_stays_on});
  }
}

void RecordedProcess::look_at_effects(const Effects& effects, Duration clock_ahead,
                                      history::Checker& checker, RecordedGuests& guests,
                                      RecordedMail& mail) {
  for_each_sent(effects.send_now, [&](const pb::PeerMessage& one) { say(one, checker, mail); });
  if (effects.lease_until) {
    guests.lease_lasts(process_, *effects.lease_until - clock_ahead - origin_);
  }
  checker.after_step(*member_, effects);
  applied_ = effects.durable.applied.value_or(applied_);
  if (effects.durable.needs_sync()) submitted_ = effects.sequence;
  releases_.add(submitted_, effects.after);
  for (const After& said : releases_.take(written_)) say(said, checker, mail);
}

void RecordedProcess::say(const After& said, history::Checker& checker, RecordedMail& mail) {
  if (const auto* message = std::get_if<pb::PeerMessage>(&said)) {
    mail.sent(*message);
    if (message->has_heartbeat()) mail.beat_sent(*message, now_);
    if (checker.is_recorded()) mail.left(*message, checker.message_sent(*message));
    return;
  }
  if (const auto* read = std::get_if<ReadAllowed>(&said)) {
    writes_.read_ends(process_, *read, member_->state(), checker);
  }
  const auto* reply = std::get_if<ReplyToClient>(&said);
  if (reply == nullptr) return;
  const auto asked = asked_.extract(reply->token);
  if (asked.empty() || !history::is_outcome(reply->reply)) return;
  const pb::Request& request = asked.mapped();
  writes_.answered(request, reply->reply, checker);
  if (!request.client().empty()) {
    checker.tell(history::Answered{request.client() + ":" + std::to_string(request.sequence()),
                                   history::outcome_text(reply->reply)});
  }
  if (history::is_accepted_cancel(request, reply->reply)) {
    checker.tell(history::CancelAccepted{reply->reply.task()});
  }
}

}  // namespace failsim::cli
