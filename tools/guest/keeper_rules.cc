#include "tools/guest/keeper_rules.h"

#include <algorithm>
#include <utility>

namespace failsim::cli::guest {
namespace {

using Standing = pb::VmStanding;

// A guest may shut down in no time, but its program should get to see the signal.
constexpr Duration kShortestShutdown = 100 * kMillisecond;
// By then every node that can has reported, also one whose log lacked the VM at first.
constexpr Duration kFirstReports = kSecond;
constexpr Duration kReportEvery = 200 * kMillisecond;
// A crash takes a moment, and a second one must not strike the next boot.
constexpr Duration kCrashEvery = 2 * kSecond;
// Linux gives a signal to the main thread, unless it is stopped or another one is just resuming.
// Many programs rely on that.
constexpr Duration kResumption = 50 * kMillisecond;
// By then, TCP has sent a segment again.
constexpr Duration kLongestHold = 250 * kMillisecond;
// If the guest still runs by then, the reset was refused.
constexpr Duration kSparedFor = 10 * kSecond;

}  // namespace

void KeeperRules::ask_to_stop() {
  if (leaves_for_) must_kill_ = Ending::kStopped;
  leaves_for_ = leaves_for_.value_or(Ending::kStopped);
}

void KeeperRules::note_cluster_end() {
  leaves_for_ = must_kill_ = Ending::kClusterStopped;
}

void KeeperRules::note_restore() {
  must_kill_ = Ending::kReboot;
  boot_.reset();
}

KeeperRules::Ending KeeperRules::note_exit(int exit_code) {
  const Ending ending = asked_to_end_ == Ending::kNone ? Ending::kExited : asked_to_end_;
  forget_program(ending);
  if (!options_.is_detached && !leaves_for_) leaves_for_ = Ending::kExited;
  if (ending == Ending::kExited && exit_code != 0) alarm_ = Alarm::kDue;
  return ending;
}

std::vector<KeeperStep> KeeperRules::follow(Time now, const Sight& sight) {
  deadline_ = kNever;
  const Standing* const vm = sight.vm;
  const bool is_deleted = vm != nullptr && vm->phase() == Standing::DELETED;
  if (is_deleted && (has_seen_vm_ || !is_before(now, began_ + kFirstReports)))
    leaves_for_ = must_kill_ = Ending::kDeleted;
  has_seen_vm_ = has_seen_vm_ || (vm != nullptr && !is_deleted);

  if (const Ending ending = std::exchange(must_kill_, Ending::kNone); ending != Ending::kNone) {
    if (has_program_) kill(ending);
  } else if (has_program_) {
    follow_program(now, sight);
  }
  const bool has_booted = vm != nullptr && vm->phase() == Standing::BOOTED;
  if (has_booted && sight.guest && vm->boot_id() == sight.guest->boot_id() && !leaves_for_)
    follow_booted_guest(now, sight);
  has_settled_ = has_settled_ || boot_ || (has_seen_vm_ && vm != nullptr && !has_booted) ||
                 !is_before(now, began_ + kFirstReports);
  flow_ = flow_for(now, sight);
  return std::exchange(steps_, {});
}

// Clients on this machine get acknowledgements while packets are held, so only a blackout does
// that.
Flow KeeperRules::flow_for(Time now, const Sight& sight) {
  if (!has_program_) return sight.guest && is_own_boot(*sight.guest) ? Flow::kOpen : Flow::kSilent;
  if (!paused_at_) return Flow::kOpen;
  // The end of a migration can be reported before the guest's first step on the target.
  const bool is_blackout = flow_ == Flow::kHeld || (flow_ == Flow::kOpen && sight.vm != nullptr &&
                                                    sight.vm->is_migrating());
  const bool is_held = is_blackout && is_before(now, *paused_at_ + kLongestHold);
  return is_held ? Flow::kHeld : Flow::kSilent;
}

void KeeperRules::follow_program(Time now, const Sight& sight) {
  const Standing::Phase phase = sight.vm == nullptr ? Standing::WAITING : sight.vm->phase();
  const bool is_same_boot = sight.vm != nullptr && sight.vm->boot_id() == boot_->boot_id();
  const bool runs = sight.guest && is_own_boot(*sight.guest);
  const bool is_replaced = sight.guest && !runs && phase == Standing::BOOTED &&
                           sight.vm->boot_id() == sight.guest->boot_id();
  const bool is_boot_over = must_crash_guest_ || sight.has_lost_memory || is_replaced ||
                            phase == Standing::OFF || (sight.vm != nullptr && !is_same_boot);
  if (runs && spared_at_ && now > *spared_at_ + kSparedFor) spared_at_.reset();
  has_shut_down_ = has_shut_down_ || (is_same_boot && sight.vm->has_shut_down());
  has_crashed_ = has_crashed_ || (is_boot_over && !has_shut_down_ && !spared_at_);

  if (leaves_for_ && asked_to_end_ != Ending::kStopped && !has_crashed_)
    ask_to_end(now, Ending::kStopped, kStopGrace);
  if (phase == Standing::SHUTTING_DOWN && is_same_boot && asked_to_end_ == Ending::kNone) {
    // The guest's last step can arrive before the news of the shutdown.
    const bool has_just_run = !paused_at_ || now - *paused_at_ < kShortestShutdown;
    ask_to_end(now, Ending::kShutdown, has_just_run ? kShortestShutdown : 0);
  }
  if (terminates_at_ && !is_before(now, *terminates_at_)) {
    terminates_at_.reset();
    steps_.push_back({KeeperStep::Kind::kTerminate});
  }
  if (!has_crashed_ && is_before(now, grace_until_)) return set_paused(now, false);
  if (asked_to_end_ == Ending::kShutdown && phase == Standing::BOOTED && is_same_boot)
    asked_to_end_ = Ending::kNone;  // The shutdown was canceled.

  // Without a network of its own, a killed program would close its connections too early.
  const bool is_over =
      options_.is_signals_only || spared_at_ ? is_replaced || phase == Standing::OFF : is_boot_over;
  if (!is_over && !leaves_for_) {
    if (runs) is_before(now, sight.guest->lease_until());
    return set_paused(now, !runs);
  }
  kill(leaves_for_.value_or(has_shut_down_           ? Ending::kShutdown
                            : phase == Standing::OFF ? Ending::kTurnedOff
                                                     : Ending::kReboot));
}

void KeeperRules::follow_booted_guest(Time now, const Sight& sight) {
  const bool has_failed = sight.vm->has_failed_application();
  must_recover_ = must_recover_ && has_failed;
  if (!has_program_ && (!is_own_boot(*sight.guest) || (alarm_ == Alarm::kRaised && !has_failed)))
    start(now, *sight.guest);
  if (must_crash_guest_) return repeat(now, KeeperStep::Kind::kCrashGuest, kCrashEvery);
  if (must_recover_) return repeat(now, KeeperStep::Kind::kReportRecovery, kReportEvery);
  if (alarm_ == Alarm::kDue && has_failed) alarm_ = Alarm::kRaised;
  if (alarm_ == Alarm::kDue) repeat(now, KeeperStep::Kind::kReportFailure, kReportEvery);
}

void KeeperRules::start(Time now, const pb::GuestActivity& guest) {
  if (!is_own_boot(guest)) booted_at_ = now;
  boot_ = guest;
  alarm_ = Alarm::kNone;
  must_crash_guest_ = false;
  next_request_ = 0;
  spared_at_.reset();
  has_program_ = true;
  is_before(now, guest.lease_until());
  steps_.push_back({KeeperStep::Kind::kStart});
}

void KeeperRules::ask_to_end(Time now, Ending ending, Duration grace) {
  asked_to_end_ = ending;
  terminates_at_ = now + (paused_at_ && grace != 0 ? kResumption : 0);
  grace_until_ = *terminates_at_ + grace;
}

void KeeperRules::set_paused(Time now, bool is_paused) {
  if (paused_at_.has_value() == is_paused) return;
  paused_at_ = is_paused ? std::optional(now) : std::nullopt;
  steps_.push_back({is_paused ? KeeperStep::Kind::kPause : KeeperStep::Kind::kResume});
}

void KeeperRules::kill(Ending ending) {
  steps_.push_back({KeeperStep::Kind::kKill, ending, has_crashed_});
  forget_program(ending);
}

void KeeperRules::forget_program(Ending ending) {
  // A guest that goes on after a canceled shutdown gets its program back.
  if (ending == Ending::kShutdown) boot_.reset();
  has_program_ = has_shut_down_ = has_crashed_ = false;
  paused_at_.reset();
  asked_to_end_ = Ending::kNone;
  terminates_at_.reset();
  grace_until_ = 0;
}

void KeeperRules::repeat(Time now, KeeperStep::Kind request, Duration interval) {
  if (is_before(now, next_request_)) return;
  next_request_ = now + interval;
  is_before(now, next_request_);
  steps_.push_back({request});
}

// If `time` is still to come, it becomes a deadline.
bool KeeperRules::is_before(Time now, Time time) {
  if (now < time) deadline_ = std::min(deadline_, time);
  return now < time;
}

bool KeeperRules::is_own_boot(const pb::GuestActivity& guest) const {
  return boot_ && guest.boot_id() == boot_->boot_id() &&
         (guest.booted_at() == 0 || guest.booted_at() == boot_->booted_at());
}

}  // namespace failsim::cli::guest
