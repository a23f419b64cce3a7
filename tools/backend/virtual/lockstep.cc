#include "tools/backend/virtual/lockstep.h"

#include <algorithm>
#include <cstdio>
#include <string>
#include <vector>

#include <unistd.h>

#include "cluster/base/units.h"
#include "node/base/timer.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {
namespace {

constexpr Duration kLongestUnseenWait = 300 * kMillisecond;
constexpr Duration kLongestComputation = 10 * kSecond;
// A sleep lasts at least for the default timer slack of Linux. A loop of such sleeps would still be
// slower than real time, so after many of them, each lasts a millisecond.
constexpr Duration kTimerSlack = 50'000;
constexpr std::uint64_t kMostShortSleeps = 1000;
constexpr std::chrono::milliseconds kBetweenLooks{10};
constexpr std::chrono::milliseconds kIdlePause{100};
constexpr std::chrono::microseconds kShortestLookPause{50};

}  // namespace

// The two clocks differ by whole seconds, so that a program rounds its times alike in each run.
Lockstep::Lockstep(BackendHost& host, sim::World& world, VirtualClock& clock)
    : host_(host),
      world_(world),
      clock_(clock),
      page_(writable_lockstep_page(host.options().directory)),
      origin_((page_->steady_ns / kSecond + 1) * kSecond + world.wall_time() % kSecond) {}

void Lockstep::publish_time() {
  page_->unix_ns = world_.wall_time();
  page_->steady_ns = now();
}

// ---- Waits and turns ----------------------------------------------------------------------------

Lockstep::WaitId Lockstep::add(Wait wait) {
  if (wait.process != 0 && !programs_.is_in_program(wait.process)) programs_.find_members();
  lengthen_if_short(wait);
  if (is_skipping_) clock_.notify();
  if (wait.kind >= Kind::kSleep) unseen_wait_ = 0;
  added_at_ = RealClock::now();
  waits_.emplace(++last_id_, std::move(wait));
  return last_id_;
}

void Lockstep::lengthen_if_short(Wait& wait) {
  if (wait.process != 0 && wait.due > now() && wait.due < now() + kTimerSlack)
    wait.due = now() + (++short_sleeps_ <= kMostShortSleeps ? kTimerSlack : kMillisecond);
}

const Lockstep::Wait* Lockstep::find(WaitId wait) const {
  const auto found = waits_.find(wait);
  return found == waits_.end() ? nullptr : &found->second;
}

void Lockstep::cluster_changed() {
  for (auto& [id, wait] : waits_) {
    if (wait.after_change) wait.due = std::min(wait.due, now() + *wait.after_change);
  }
}

// Destroying a wait can add or cancel another one.
void Lockstep::drop_abandoned_waits() {
  std::vector<WaitId> abandoned;
  for (const auto& [id, wait] : waits_) {
    if ((wait.client != nullptr && wait.client->is_gone) ||
        (wait.process != 0 && !programs_.is_known(wait.process)))
      abandoned.push_back(id);
  }
  for (const WaitId id : abandoned) cancel(id);
}

Lockstep::TurnId Lockstep::begin_turn() {
  open_turns_.insert(turn_ = ++last_id_);
  return turn_;
}

void Lockstep::resume_turn(TurnId turn) {
  if (open_turns_.contains(turn)) turn_ = turn;
}

void Lockstep::end_turn(TurnId turn) {
  open_turns_.erase(turn);
  if (turn_ == turn) turn_ = kNoTurn;
}

Lockstep::Agenda Lockstep::agenda(bool with_alarms) const {
  Agenda agenda;
  std::pair<Time, Kind> first = {kNever, Kind::kAlarm};
  for (const auto& [id, wait] : waits_) {
    if ((open_turns_.contains(wait.turn) ? wait.turn : kNoTurn) != turn_) continue;
    if (wait.kind == Kind::kAlarm && !with_alarms) continue;
    const bool may_pass_time = wait.process == 0 || programs_.is_in_program(wait.process);
    if (may_pass_time && wait.kind == Kind::kRealTime) agenda.real_timer_of = wait.process;
    if (may_pass_time && wait.kind >= Kind::kSleep) {
      agenda.wants_skip = true;
      agenda.has_program_wait = agenda.has_program_wait || !wait.is_from_sweep;
    }
    if (const std::pair order(std::max(wait.due, now()), wait.kind); order < first) {
      first = order;
      agenda.next = id;
    }
  }
  agenda.due = first.first;
  return agenda;
}

// ---- Pacing -------------------------------------------------------------------------------------

Lockstep::RealClock::time_point Lockstep::advance() {
  const RealClock::time_point real_now = RealClock::now();
  const Duration passed = (real_now - std::exchange(advanced_at_, real_now)).count();
  drop_abandoned_waits();
  const Agenda waiting = agenda(false);
  if (waiting.real_timer_of != 0)
    return follow_real_time(passed, {waiting.real_timer_of, "a timer of the kernel"});
  if (const auto timer =
          turn_ == kNoTurn ? programs_.descriptors().armed_timer(now()) : std::nullopt)
    return follow_real_time(passed, *timer);
  const bool is_due = waiting.due == now();
  const bool is_wanted = is_due || waiting.wants_skip;
  if (!is_wanted && (turn_ != kNoTurn || !programs_.has_programs())) return real_now + kIdlePause;
  if (!is_wanted && real_now < added_at_ + kBetweenLooks) return added_at_ + kBetweenLooks;

  const bool needs_look =
      turn_ == kNoTurn && (!is_due || (has_woken_client_ && !waits_.at(waiting.next).is_urgent));
  if (needs_look && !are_clients_blocked(waiting)) {
    if (has_computed_too_long())
      return follow_real_time(passed, {programs_.last_running(), "a computation without a wait"});
    return is_wanted ? look_again_soon() : real_now + kBetweenLooks;
  }
  // What a client has sent before it blocked belongs to this instant.
  if (host_.poll_input()) return real_now;
  if (needs_look) has_woken_client_ = false;
  if (needs_look && !is_due) {
    computation_ = {real_now};
    if (const auto wait = programs_.real_wait()) return follow_real_time(passed, *wait);
  }
  if (is_wanted) {
    pass(kMaximumDuration, nullptr);
    return advanced_at_ = RealClock::now();
  }
  // After a longer gap, the program may have been running for most of it.
  unseen_wait_ += std::min(passed, 2 * std::chrono::nanoseconds(kBetweenLooks).count());
  has_had_unseen_wait_ = has_had_unseen_wait_ || unseen_wait_ >= kLongestUnseenWait;
  if (!has_had_unseen_wait_) return real_now + kBetweenLooks;
  return follow_real_time(std::exchange(unseen_wait_, 0),
                          {programs_.newest_process(), "a wait for something outside the program"});
}

// Between two programs, the gateway must not let time pass while the sweep, which is the
// supervisor's parent, is between two requests.
bool Lockstep::are_clients_blocked(const Agenda& agenda) {
  return programs_.are_all_blocked() && (programs_.has_programs() || !agenda.has_program_wait ||
                                         programs_.is_blocked(::getppid()));
}

bool Lockstep::has_computed_too_long() {
  if (advanced_at_ >= computation_.measured_at + std::chrono::seconds(1)) {
    const Duration used = programs_.processor_time();
    computation_ = {advanced_at_, std::min(used, computation_.used_at_first), used};
  }
  return computation_.used - computation_.used_at_first >= kLongestComputation;
}

Lockstep::RealClock::time_point Lockstep::follow_real_time(Duration passed, const RealWait& cause) {
  pass(passed, &cause);
  const std::chrono::nanoseconds until_next(agenda(true).due - now());
  return advanced_at_ + std::min<std::chrono::nanoseconds>(until_next, kBetweenLooks);
}

// A new cause replaces the one that has not occurred for the longest time.
void Lockstep::publish_cause(const RealWait& cause) {
  using Slot = lockstep::RealTimeCause;
  const std::string program = name_of_process(cause.process).substr(0, sizeof Slot::program - 1);
  const std::string what = cause.what.substr(0, sizeof Slot::wait - 1);
  Slot* slot = std::ranges::find_if(
      page_->causes, [&](const Slot& one) { return one.program == program && one.wait == what; });
  if (slot == std::end(page_->causes)) {
    slot = std::ranges::min_element(page_->causes, {},
                                    [](const Slot& one) { return one.followed_ns.load(); });
    slot->followed_ns = 0;
    std::snprintf(slot->program, sizeof slot->program, "%s", program.c_str());
    std::snprintf(slot->wait, sizeof slot->wait, "%s", what.c_str());
  }
  slot->followed_ns = page_->followed_ns.load();
}

void Lockstep::pass(Duration most, const RealWait* cause) {
  if (const Time due = agenda(true).due; due > now()) {
    is_skipping_ = true;
    const Duration skipped =
        clock_.skip(std::min(most, due - now()), [&] { return agenda(true).due < due; });
    is_skipping_ = false;
    if (cause != nullptr) {
      page_->followed_ns += skipped;
      publish_cause(*cause);
    }
    publish_time();
  }
  const Agenda waiting = agenda(true);
  if (waiting.due > now()) return;
  const Wait wait = std::move(waits_.extract(waiting.next).mapped());
  if (wait.interval > 0) {
    Wait& next = waits_[waiting.next] = wait;
    next.due = now() + std::min(wait.interval, kNever / 2);
    lengthen_if_short(next);
  }
  has_woken_client_ = has_woken_client_ || wait.kind != Kind::kStep;
  wait.end();
}

// The supervisor's own waits last at least a millisecond, which is longer than most requests.
Lockstep::RealClock::time_point Lockstep::look_again_soon() {
  const auto pause = std::clamp<std::chrono::nanoseconds>((advanced_at_ - added_at_) / 4,
                                                          kShortestLookPause, kBetweenLooks);
  if (pause < std::chrono::milliseconds(1) && !std::exchange(is_look_scheduled_, true)) {
    node::call_after(host_.io(), pause.count(), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->is_look_scheduled_ = false;
    });
  }
  return RealClock::now() + pause;
}

}  // namespace failsim::cli
