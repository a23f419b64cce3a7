#include "node/loop/member_loop.h"

#include <algorithm>
#include <utility>

#include <boost/asio/post.hpp>

#include "cluster/multicast.h"
#include "node/base/boottime.h"
#include "node/base/log.h"
#include "node/loop/step_log.h"
#include "node/loop/unite.h"

namespace failsim::node {
namespace {

constexpr Duration kShortestTick = kMillisecond;
// Nothing waits for rows, and the next entry is often about to come: one write takes both.
constexpr Duration kRowsWait = 2 * kMillisecond;

}  // namespace

MemberLoop::MemberLoop(boost::asio::io_context& io, const MemberConfig& config,
                       const Recovered& recovered, Time now, Store& store, Recorder& recorder,
                       Outside outside)
    : io_(io),
      outside_(std::move(outside)),
      recorder_(recorder),
      member_(config, recovered, now),
      timer_(io, [this] { post(Tick{}); }),
      pending_(member_, boottime_now, outside_.call_after),
      writer_(store, {[this](std::uint64_t sequence) {
                        boost::asio::post(io_, [this, sequence] { post(Persisted{sequence}); });
                      },
                      [this](std::string reason) {
                        boost::asio::post(io_, [this, reason = std::move(reason)] {
                          post(StorageFailed{reason});
                        });
                      }}) {
  post(Tick{});
}

void MemberLoop::post(Event event) {
  if (is_halted_) {
    if (const auto* persisted = std::get_if<Persisted>(&event)) written_ = persisted->sequence;
    if (std::holds_alternative<StorageFailed>(event)) written_ = submitted_;
    return;
  }
  // While the disk is far behind, what peers say is dropped: they will say it again.
  if (std::holds_alternative<MessageReceived>(event) && is_overloaded()) return;
  events_.push_back(std::move(event));
  schedule();
}

void MemberLoop::halt() {
  is_halted_ = true;
  for (Event& event : std::exchange(events_, {})) post(std::move(event));
  timer_.arm(kNever);
  pending_.close();
}

void MemberLoop::schedule() {
  if (is_turn_due_) return;
  is_turn_due_ = true;
  boost::asio::post(io_, [this] { turn(); });
}

void MemberLoop::turn() {
  if (is_halted_) return;
  is_turn_due_ = false;
  has_applied_ = false;
  // What came before this turn and no more: then sockets and timers have theirs, and as every turn
  // ends what the last one read, the queue cannot grow without end.
  for (std::size_t rest = events_.size(); rest > 0; --rest) {
    Event event = std::move(events_.front());
    events_.pop_front();
    if (outside_.points == nullptr || passes_receive_points(event)) step(event, boottime_now());
  }
  recorder_.flush();
  if (gathered_.needs_sync() || boottime_now() >= gathered_until_) submit_gathered();
  send_outbox();
  release();
  send_outbox();
  arm_timer();
  if (has_applied_) outside_.state_changed();
  if (!events_.empty()) schedule();
}

// Each tick comes when the member expects it, because a member extends its timeouts after a pause.
void MemberLoop::campaign() {
  const Time election = member_.log().next_deadline();
  if (election > boottime_now()) return;
  for (Time now = member_.next_deadline(); now < election;
       now = std::max(member_.next_deadline(), now + kShortestTick)) {
    step(Tick{}, now);
  }
  step(Tick{}, election);
}

void MemberLoop::step(const Event& event, Time now) {
  if (const auto* persisted = std::get_if<Persisted>(&event)) written_ = persisted->sequence;
  effects_.clear();
  recorder_.begin_step(now, event);
  member_.step(now, event, effects_);
  recorder_.end_step(effects_);
  perform(effects_);
  gather(effects_);
  if (member_.is_failed() && !is_failure_told_) tell_failure(event);
}

// Its disk has failed, or the member has found out that it must not go on.
void MemberLoop::tell_failure(const Event& event) {
  is_failure_told_ = true;
  const auto* disk = std::get_if<StorageFailed>(&event);
  if (disk != nullptr) {
    return outside_.member_failed("its disk failed: " + disk->reason +
                                  " Restart the node when its disk is healthy.");
  }
  outside_.member_failed(effects_.trace.empty() ? "" : effects_.trace.back().text + ".");
}

// False: the event is lost.
bool MemberLoop::passes_receive_points(Event& event) {
  if (const auto* persisted = std::get_if<Persisted>(&event)) {
    outside_.points->written(persisted->sequence);
  }
  return outside_.points->may_receive(member_, event);
}

// What waits for nothing.
void MemberLoop::perform(Effects& effects) {
  if (outside_.points != nullptr) outside_.points->stepped(member_, effects);
  for (pb::PeerMessage& message : effects.send_now) send(std::move(message));
  if (outside_.points != nullptr) outside_.points->sent();
  if (effects.lease_until) outside_.set_lease(*effects.lease_until);
  if (effects.pause_rules) outside_.set_pause_rules(*effects.pause_rules);
  for (const TransferOrder& order : effects.transfers) outside_.transfer(order);
  for (const GuestOrder& order : effects.guests) outside_.guest(order);
  if (effects.probes_storage) outside_.probe_storage();
  for (const StepLogLine& line : log_lines_of_step(member_, effects)) log(line.level, line.text);
  if (effects.durable.applied || !effects.new_events.empty()) {
    has_applied_ = true;
    ++changes_;
  }
}

// A recording is judged by whether each message that came was sent just so.
void MemberLoop::send(pb::PeerMessage message) {
  if (message.has_heartbeat()) return for_each_receiver(message, std::cref(outside_.send));
  outbox_.add(std::move(message));
  const bool passes_points = outside_.points != nullptr && outside_.points->lie_ahead();
  if (passes_points || recorder_.is_recording()) send_outbox();
}

void MemberLoop::send_outbox() {
  for (const pb::PeerMessage& message : outbox_.take()) outside_.send(message);
}

// What waits for the disk.
void MemberLoop::gather(Effects& effects) {
  if (!effects.durable.empty()) {
    if (outside_.points != nullptr && outside_.points->writes_alone()) {
      submit_gathered();
      outside_.points->before_write();
    }
    if (gathered_sequence_ != 0 && !can_unite(gathered_, effects.durable)) submit_gathered();
    if (effects.durable.needs_sync()) synced_sequence_ = effects.sequence;
    if (gathered_sequence_ == 0) {
      gathered_ = std::move(effects.durable);
      gathered_until_ = boottime_now() + kRowsWait;
    } else {
      unite(gathered_, std::move(effects.durable));
    }
    gathered_sequence_ = effects.sequence;
  }
  const std::uint64_t first =
      std::exchange(releases_added_, releases_added_ + effects.after.size());
  if (outside_.points != nullptr) outside_.points->awaits(effects.sequence, first, releases_added_);
  releases_.add(synced_sequence_, std::move(effects.after));
}

void MemberLoop::submit_gathered() {
  if (gathered_sequence_ == 0) return;
  submitted_ = std::exchange(gathered_sequence_, 0);
  gathered_until_ = kNever;
  writer_.submit(submitted_, std::exchange(gathered_, {}));
}

void MemberLoop::release() {
  for (After& item : releases_.take(written_)) {
    const std::uint64_t number = releases_said_++;
    if (outside_.points == nullptr) {
      say(item);
      continue;
    }
    if (outside_.points->may_say(number)) say(item);
    outside_.points->said(number);
  }
}

void MemberLoop::say(After& item) {
  if (auto* message = std::get_if<pb::PeerMessage>(&item)) {
    send(std::move(*message));
  } else if (auto* reply = std::get_if<ReplyToClient>(&item)) {
    pending_.answer_write(reply->token, std::move(reply->reply));
  } else {
    const auto& allowed = std::get<ReadAllowed>(item);
    pending_.answer_read(allowed.token, static_cast<Code>(allowed.code));
  }
}

void MemberLoop::arm_timer() {
  const Time deadline = std::min(member_.next_deadline(), gathered_until_);
  if (deadline == kNever) return;
  const Duration lateness = outside_.timer_lateness ? outside_.timer_lateness() : 0;
  // A tick that comes too early does no harm, and costs less than setting the timer in each turn.
  const Time at = std::max(deadline, boottime_now() + kShortestTick) + lateness;
  if (at < timer_.armed_at()) timer_.arm(at);
}

void MemberLoop::ask(pb::Request request, std::function<void(pb::Reply)> answer) {
  const std::uint64_t token = pending_.add_write(std::move(answer));
  if (!is_overloaded()) return post(ClientAsks{token, std::move(request)});
  boost::asio::post(io_, [this, token] {
    const std::string self = member_.state().names().node(member_.self());
    pending_.fail(token, {Code::kClusterBusy,
                          self + " is overloaded: its disk cannot keep up with the writes.",
                          "Try again in a moment."});
  });
}

void MemberLoop::read(std::function<void(Code)> answer) {
  post(ClientReads{pending_.add_read(std::move(answer))});
}

}  // namespace failsim::node
