// A guest at work: quanta of page writes, counts appended to its journal, and the time of its own
// that both are measured in.
#include <algorithm>
#include <utility>

#include "cluster/base/error.h"
#include "cluster/state/vm_row.h"
#include "node/base/boottime.h"
#include "node/hypervisor/guest.h"
#include "node/hypervisor/guest_scheduler.h"
#include "node/hypervisor/page_stamp.h"
#include "node/hypervisor/volume_answer.h"

namespace failsim::node {
namespace {

// Work between two looks at the lease: about half a millisecond of page writes.
constexpr std::uint64_t kWritesPerQuantum = 512;

constexpr Duration kShortestSleep = kMillisecond;
// Time the host took away from a guest is not the guest's.
constexpr Duration kLongestGap = 100 * kMillisecond;
// A guest that waits is run this often, so that a long wait or a freeze of the host is noticed.
constexpr Duration kLookWhileWaiting = 100 * kMillisecond;

Time next_grid(Time at, Duration grid) {
  return (at + grid - 1) / grid * grid;
}

// Guests that only count do so together, so that one sync of the volume serves many of them. The
// interval grows with the number of guests on a node, and a few guests keep their exact times.
Duration counting_grid(Duration count_interval) {
  return std::clamp((count_interval - kGuestCountInterval) / 2, kShortestSleep, 25 * kMillisecond);
}

}  // namespace

void Guest::run(Time now) {
  if (retry_at_ <= now && retry_action_ != nullptr) {
    retry_at_ = kNever;
    (this->*std::exchange(retry_action_, nullptr))();
    if (destroyed_) return;
  }
  if (executing_) quantum(now);
  schedule(boottime_now());
}

void Guest::lease_extended(Time now) {
  waiting_for_lease_ = false;
  last_ran_ = now;  // guest time stood still
  schedule(now);
}

void Guest::quantum(Time now) {
  notice_freeze();
  if (!may_execute()) {
    begin_pause(order_.lacks_storage ? pb::Outage::STORAGE : pb::Outage::LEASE_EXPIRED,
                executed_ ? last_quantum_at_ : now);
    note_stops();
    waiting_for_lease_ = true;
    return;
  }
  waiting_for_lease_ = false;
  pauses_.execute(now);
  view_->is_short_of_pages.store(pauses_.is_short_of_pages(now));
  if (missing_ && missing_->is_stalled()) {
    last_ran_ = last_quantum_at_ = now;
    return;
  }
  if (!executed_) on_first_quantum(now);
  note_executes();
  if (host_.faults() != nullptr) {
    suffer_faults();
    if (!executing_) return;
  }
  const std::uint32_t taken = throttle_percent();
  const Duration elapsed =
      std::clamp<Duration>(now - last_ran_, 0, kLongestGap) * (100 - Duration{taken}) / 100;
  last_ran_ = now;
  last_quantum_at_ = now;
  guest_time_ += elapsed;
  if (missing_) {
    execute_with_pages_missing(elapsed);
  } else if (model_->tracks_pages()) {
    model_->execute(elapsed, kWritesPerQuantum,
                    [this](std::uint64_t page, std::uint32_t count) { write_page(page, count); });
  }
  if (guest_time_ >= next_count_at_ && !append_outstanding_) {
    next_count_at_ = std::max(next_count_at_, guest_time_ - kLongestGap) + host_.count_interval();
    model_->count();
    pauses_.begin_write(now);
    append_counter();
  }
  if (model_->tracks_pages() && guest_time_ >= next_look_at_) watch();
  // Of a guest that has more to do than time for it, the same share of the processor.
  rests_until_ = 0;
  if (taken == 0) return;
  const Duration whole = (boottime_now() - now) * 100 / (100 - Duration{taken});
  rests_until_ = now + std::min(whole, kLongestGap);
}

std::uint32_t Guest::throttle_percent() const {
  const std::shared_ptr<const Throttle> throttle = throttle_.lock();
  return throttle == nullptr ? 0 : throttle->load(std::memory_order_acquire);
}

void Guest::throttle_by(std::weak_ptr<const Throttle> throttle) {
  throttle_ = std::move(throttle);
  rests_until_ = 0;
  schedule(boottime_now());
}

void Guest::on_first_quantum(Time now) {
  executed_ = true;
  last_ran_ = now;
  next_count_at_ = std::max(next_count_at_, guest_time_ + host_.count_interval());
  set_condition(pb::CONDITION_RUNNING);
  if (resumed_ && resumed_->held_at != 0) report_resumed(now);
}

void Guest::execute_with_pages_missing(Duration elapsed) {
  if (!model_->tracks_pages()) return;
  const auto wanted = model_->execute_until(
      elapsed, kWritesPerQuantum, [this](std::uint64_t page) { return missing_->has(page); },
      [this](std::uint64_t page, std::uint32_t count) { write_page(page, count); });
  if (!wanted) return;
  const Time now = boottime_now();
  missing_->stall(*wanted, now);
  pauses_.begin_page_wait(now);
}

void Guest::write_page(std::uint64_t page, std::uint32_t count) {
  if (checker_) checker_->before_write(*memory_, model_->state().boot_id, page, count - 1);
  memory_->begin_write(page);
  stamp_page(memory_->page(page), model_->state().boot_id, page, count);
  memory_->end_write(page);
}

// Asks for the next quantum: at once if page writes are owed, else with the next write or count.
// Times are rounded up to a grid, so that many guests share a wake-up.
void Guest::schedule(Time now) {
  Time at = retry_at_;
  const bool is_stalled = missing_ && missing_->is_stalled();
  if (executing_ && !waiting_for_lease_ && is_stalled) {
    at = std::min(at, now + kLookWhileWaiting);
  } else if (executing_ && !waiting_for_lease_) {
    const bool writes = model_->tracks_pages();
    if (writes && model_->state().owed_page_writes > 0) {
      at = std::min(at, now);
    } else {
      Duration pause = append_outstanding_ ? kLookWhileWaiting : next_count_at_ - guest_time_;
      if (writes) pause = std::min(pause, model_->write_interval());
      const Duration rest = pause * 100 / (100 - Duration{throttle_percent()});
      const Duration grid = writes ? kShortestSleep : counting_grid(host_.count_interval());
      at = std::min(at, next_grid(std::max(last_ran_ + rest, now + kShortestSleep), grid));
    }
    at = std::max(at, std::min(rests_until_, retry_at_));
  }
  host_.wake_at(*this, at);
}

void Guest::append_counter() {
  append_outstanding_ = true;
  pb::VolumeRequest request;
  const std::uint64_t counter = model_->state().counter;
  request.mutable_append()->set_counter(counter);
  request.mutable_append()->set_boot_id(order_.boot_id);
  const Duration interval = host_.count_interval() * 100 / (100 - Duration{throttle_percent()});
  *request.mutable_append()->mutable_progress() =
      pauses_.progress(host_.self(), boottime_now(), interval);
  submit(std::move(request),
         [this, counter](const pb::VolumeReply& reply) { on_appended(counter, reply); });
}

void Guest::on_appended(std::uint64_t counter, const pb::VolumeReply& reply) {
  if (is(reply, Code::kAccessDenied) || is(reply, Code::kInvalidData)) {
    append_outstanding_ = false;
    fail(VMTaskResult::kDiskRelatedError, "the shared volume refused the work of VM '" + order_.vm +
                                              "' on " + host_.node() + ": " + reply.message());
    return;
  }
  if (!is(reply, Code::kOk)) {
    if (phase_ != Phase::kGone) retry(&Guest::append_counter);  // a guest waits for its disk
    return;
  }
  append_outstanding_ = false;
  notice_freeze();
  pauses_.end_write(boottime_now());
  view_->counter.store(counter);
  advance();
  if (executing_) schedule(boottime_now());
}

// What may hit a guest in the middle of its work.
void Guest::suffer_faults() {
  model_->set_dirty_rate(
      host_.faults()->dirty_rate(order_.vm).value_or(order_.config.dirty_bytes_per_second()));
  if (!host_.faults()->crashes(order_.vm)) return;
  fail(VMTaskResult::kThreadCrashError,
       "the guest of VM '" + order_.vm + "' on " + host_.node() + " stopped with a stop error");
}

// ---- for those who watch ------------------------------------------------------------------------

void Guest::begin_pause(pb::Outage::Cause cause, Time since) {
  if (!executing_) return;
  if (last_quantum_at_ == 0 && cause == pb::Outage::LEASE_EXPIRED)
    return pauses_.await_first_lease(since);
  pauses_.stop(cause, since);
}

void Guest::notice_freeze() {
  const bool is_new = std::exchange(noticed_thaw_, host_.thawed_at()) != host_.thawed_at();
  if (is_new && executed_ && host_.thawed_at() > last_quantum_at_) {
    begin_pause(pb::Outage::HOST_FROZEN, last_quantum_at_);
  }
}

std::optional<pb::GuestActivity> Guest::activity(Time lease_until) const {
  if (!executing_ || !executed_ || waiting_for_lease_ || pauses_.is_paused()) return std::nullopt;
  pb::GuestActivity activity;
  activity.set_recovery(order_.epoch.recovery);
  activity.set_epoch(order_.epoch.counter);
  activity.set_boot_id(order_.boot_id);
  if (order_.origin == pb::ORIGIN_FRESH) activity.set_booted_at(ordered_at_);
  activity.set_lease_until(true_boottime_of(order_.is_unleased ? kNever : lease_until));
  return activity;
}

void Guest::note_executes() {
  if (host_.observations() == nullptr || std::exchange(noted_executing_, true)) return;
  pb::Observation observation;
  auto& executes = *observation.mutable_guest_executes();
  executes.set_vm(order_.vm);
  set_epoch(executes.mutable_epoch(), *registered_);
  executes.set_counter(model_->state().counter);
  executes.set_is_unleased(order_.is_unleased);
  executes.set_is_first(!std::exchange(has_begun_, true));
  host_.observations()->note(std::move(observation));
}

void Guest::note_stops() {
  if (host_.observations() == nullptr || !std::exchange(noted_executing_, false)) return;
  pb::Observation observation;
  observation.mutable_guest_stops()->set_vm(order_.vm);
  observation.mutable_guest_stops()->set_last_quantum_ns(true_boottime_of(last_quantum_at_));
  host_.observations()->note(std::move(observation));
}

void Guest::note_held(bool held) {
  if (host_.observations() == nullptr || std::exchange(noted_held_, held) == held) return;
  pb::Observation observation;
  auto& noted = *observation.mutable_guest_held();
  noted.set_vm(order_.vm);
  noted.set_boot_id(order_.boot_id);
  noted.set_held(held);
  host_.observations()->note(std::move(observation));
}

}  // namespace failsim::node
