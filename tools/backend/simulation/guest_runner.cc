#include "tools/backend/simulation/guest_runner.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/vm/saved_state.h"
#include "cluster/vm/task_result.h"
#include "tools/backend/simulation/account_audit.h"
#include "tools/backend/simulation/leader_loss_audit.h"
#include "tools/backend/simulation/progress_audit.h"
#include "tools/backend/simulation/restart_audit.h"
#include "tools/backend/simulation/transfer.h"

namespace failsim::sim {
namespace {

constexpr Duration kVolumeRetry = 100 * kMillisecond;
constexpr Duration kBootTime = 2 * kMillisecond;
constexpr std::uint64_t kStatePieceBytes = 256 * 1024;
constexpr const char* kImageIsGone = "its image is not there any more";

bool is_refused(const pb::VolumeReply& reply) {
  return reply.code() == static_cast<std::uint32_t>(Code::kAccessDenied);
}

bool is_disk_broken(const pb::VolumeReply& reply) {
  return reply.code() == static_cast<std::uint32_t>(Code::kWriteFault);
}

bool is_done(const pb::VolumeReply& reply) {
  return reply.code() == static_cast<std::uint32_t>(Code::kOk);
}

}  // namespace

GuestRunner::~GuestRunner() {
  destroy();
}

// ---- Orders -------------------------------------------------------------------------------------

void GuestRunner::order(const GuestOrder& order) {
  wake();
  notice_expired_lease();
  if (phase_ != Phase::kAbsent && order.boot_id != order_.boot_id) stop();
  if (order.is_unleased != is_unleased()) {
    // The next settle() lets it continue under the other rule, at the same instant.
    catch_up();
    if (is_executing()) host_.checker().guest_stops(host_.process(), vm_);
    is_executing_ = false;
  }
  order_ = order;
  if (phase_ == Phase::kPresent && (order.is_terminated || order.lacks_storage))
    host_.leader_loss_audit().guest_lost_lease(vm_, host_.process().node);
  if (order.is_terminated && phase_ == Phase::kPresent) {
    catch_up();
    if (is_executing_) begin_pause(pb::Outage::LEASE_EXPIRED, progressed_to_);
    return lose_image("it ended because its node lost quorum");
  }
  if (order.want != pb::GUEST_RUNNING && !order.held_for) pauses_.excuse(host_.local(host_.now()));
  if (order.want == pb::GUEST_RUNNING ||
      (phase_ == Phase::kPresent && order.want != pb::GUEST_ABSENT))
    host_.progress_audit().ordered(vm_, order.want == pb::GUEST_RUNNING || order.held_for);
  // A guest that a transfer has paused runs again only by an order given after the transfer's end.
  if (held_by_ != 0 && !host_.has_sender(vm_, held_by_)) {
    held_by_ = 0;
    drained_ = {};
  }
  reach_want();
}

void GuestRunner::stop() {
  destroy();
  phase_ = Phase::kAbsent;
}

void GuestRunner::report_to_new_service() {
  if (phase_ == Phase::kAbsent) return;
  if (phase_ == Phase::kFailed || phase_ == Phase::kImageLost) return report(*lost_);
  say(phase_ == Phase::kStarting ? pb::CONDITION_STARTING
      : phase_ == Phase::kSaved  ? pb::CONDITION_SAVED
      : is_executing()           ? pb::CONDITION_RUNNING
                                 : pb::CONDITION_FROZEN);
  pauses_.repeat_report();
}

bool GuestRunner::crash() {
  if (guest_ == nullptr) return false;
  settle();
  if (is_executing_) begin_pause(pb::Outage::GUEST_FAILURE, progressed_to_);
  destroy();
  fail(number(VMTaskResult::kThreadCrashError), "the guest stopped with a stop error");
  return true;
}

void GuestRunner::lose_pages(std::uint64_t boot_id) {
  if (phase_ != Phase::kAbsent && order_.boot_id == boot_id) {
    if (is_executing_) begin_pause(pb::Outage::GUEST_FAILURE, progressed_to_);
    lose_image("pages that it misses will not come");
  }
}

void GuestRunner::dirty_rate_changed() {
  if (guest_ == nullptr) return;
  catch_up();
  guest_->set_dirty_rate(host_.dirty_rates().rate(vm_, order_.config.dirty_bytes_per_second()));
}

void GuestRunner::page_arrived() {
  pauses_.end_page_wait(host_.local(host_.now()));
}

void GuestRunner::reach_want() {
  if (order_.want == pb::GUEST_ABSENT) {
    stop();
    say(pb::CONDITION_ABSENT);
    return;
  }
  if (phase_ == Phase::kStarting) {
    say(pb::CONDITION_STARTING);
    return;
  }
  if (order_.want == pb::GUEST_SAVED) {
    if (phase_ == Phase::kSaved) say(pb::CONDITION_SAVED);
    if (phase_ == Phase::kPresent) save();
    if (phase_ == Phase::kAbsent || phase_ == Phase::kFailed || phase_ == Phase::kImageLost) {
      fail(number(VMTaskResult::kUnexpectedError), "there is no guest here to save");
    }
    return;
  }
  if (phase_ == Phase::kSaving) return;
  if (order_.want == pb::GUEST_SHUT_DOWN) return shut_down();
  if (phase_ == Phase::kFailed || phase_ == Phase::kImageLost) {
    lost_->epoch = order_.epoch;
    return report(*lost_);
  }
  if (phase_ != Phase::kPresent) {
    start();
  } else if (registered_epoch_ != order_.epoch) {
    register_again();
  } else if (order_.want == pb::GUEST_RUNNING) {
    say(pb::CONDITION_RUNNING);
  } else {
    say_pause_reached();
  }
}

// Its last write is at rest before it is gone.
void GuestRunner::shut_down() {
  settle();
  if (is_appending_) return;
  stop();
  say(pb::CONDITION_ABSENT);
}

void GuestRunner::report(GuestReport report) {
  report.lease_change = order_.lease_change;
  if (report.condition == pb::CONDITION_RUNNING) pauses_.begin_service(host_.local(host_.now()));
  report.running_ns = pauses_.running_ns();
  if (report.running_ns != 0) report.history = history_;
  host_.report(std::move(report));
}

void GuestRunner::say(pb::GuestCondition condition) {
  report(GuestReport{vm_, order_.epoch, order_.boot_id, condition, 0, ""});
}

void GuestRunner::fail(std::uint32_t task_result, const std::string& error) {
  const GuestReport failed{
      vm_,         order_.epoch, order_.boot_id, pb::CONDITION_FAILED,
      task_result, "VM '" + vm_ + "' on " + node_name(host_.self()) + ": " + error + "."};
  if (guest_ == nullptr) {
    destroy();
    phase_ = Phase::kFailed;
    lost_ = failed;
  }
  report(failed);
}

void GuestRunner::lose_image(const std::string& error) {
  destroy();
  phase_ = Phase::kImageLost;
  lost_ = GuestReport{vm_, order_.epoch, order_.boot_id, pb::CONDITION_IMAGE_LOST, 0,
                      "VM '" + vm_ + "' on " + node_name(host_.self()) + ": " + error + "."};
  report(*lost_);
}

// Frozen is said once the guest's last write is at rest.
void GuestRunner::say_pause_reached() {
  if (order_.want == pb::GUEST_FROZEN && phase_ == Phase::kPresent && !is_appending_) {
    say(pb::CONDITION_FROZEN);
  }
}

void GuestRunner::destroy() {
  wake();
  ++work_;
  if (guest_ != nullptr) host_.account_audit().guest_ended(vm_, host_.self(), is_executing());
  if (is_executing_) {
    host_.checker().guest_stops(host_.process(), vm_);
    is_executing_ = false;
  }
  if (guest_ != nullptr) host_.restart_audit().guest_ended(vm_, guest_->device().boot_id, host_);
  guest_.reset();
  pauses_ = new_meter();
  const std::uint64_t bytes = std::exchange(reserved_bytes_, 0);
  if (!host_.keeps_pages(vm_, held_by_, bytes)) host_.release(bytes);
  registered_epoch_.reset();
  is_appending_ = false;
  held_by_ = 0;
  drained_ = {};
  throttle_percent_ = 0;
}

// ---- Coming to be -------------------------------------------------------------------------------

void GuestRunner::start() {
  destroy();
  phase_ = Phase::kStarting;
  if (order_.origin == pb::ORIGIN_ADOPTED) return lose_image("it ended with the Cluster service");
  if (order_.origin == pb::ORIGIN_IMAGE) {
    const Receiver* image = host_.receiver(vm_, order_.image_job, order_.image_attempt);
    if (image == nullptr || !image->may_resume()) return lose_image(kImageIsGone);
  } else {
    if (host_.faults().strikes(HostStep::kStart)) {
      return fail(number(VMTaskResult::kUnexpectedError), "the guest does not start");
    }
    if (!host_.reserve(order_.config.memory_bytes())) {
      return fail(number(VMTaskResult::kOutOfMemoryError), "the node has not enough memory for it");
    }
    reserved_bytes_ = order_.config.memory_bytes();
  }
  say(pb::CONDITION_STARTING);
  pb::VolumeRequest asked = request();
  asked.mutable_register_();
  ask(std::move(asked), [this, epoch = order_.epoch](const pb::VolumeReply& reply) {
    if (!is_done(reply)) {
      return fail(number(VMTaskResult::kDiskRelatedError),
                  "the shared volume does not take its registration: " + reply.message());
    }
    registered_epoch_ = epoch;
    history_.assign(reply.history().begin(), reply.history().end());
    registered(reply);
  });
}

void GuestRunner::registered(const pb::VolumeReply& reply) {
  if (order_.origin == pb::ORIGIN_SAVED_STATE) return read_saved_state(reply.last_counter());
  if (order_.origin == pb::ORIGIN_IMAGE) return resume_image();
  host_.later(kBootTime, [this, work = work_, counter = reply.last_counter()] {
    if (work != work_) return;
    present(fresh_device_state(order_.config, order_.boot_id, counter, !order_.config.modelled()));
  });
}

void GuestRunner::read_saved_state(std::uint64_t last_counter) {
  pb::VolumeRequest asked = request();
  asked.mutable_read_state()->set_length(std::uint32_t{1} << 20);
  ask(std::move(asked), [this, last_counter](const pb::VolumeReply& reply) {
    if (!is_done(reply)) {
      return fail(number(VMTaskResult::kDiskRelatedError),
                  "its saved state cannot be read: " + reply.message());
    }
    Result<DeviceState> read = decode_saved_state(reply.data(), order_.config, order_.machine);
    if (!read) {
      return fail(number(VMTaskResult::kIncompatibleSavedStateError),
                  "its saved state " + read.error().message);
    }
    DeviceState state = read.take();
    // A former owner, who died before anybody knew, restored the guest and it has worked since.
    if (state.counter != last_counter) return lose_image("its disk is ahead of its saved state");
    state.boot_id = order_.boot_id;
    present(std::move(state));
  });
}

void GuestRunner::resume_image() {
  Receiver* image = host_.receiver(vm_, order_.image_job, order_.image_attempt);
  if (image == nullptr || host_.faults().strikes(HostStep::kResume)) {
    return lose_image(kImageIsGone);
  }
  host_.later(image->time_before_resume(), [this, work = work_] {
    if (work != work_) return;
    Receiver* checked = host_.receiver(vm_, order_.image_job, order_.image_attempt);
    if (checked == nullptr) return lose_image(kImageIsGone);
    reserved_bytes_ = checked->hand_over_memory();
    present(checked->device());
    checked->resumed();
  });
}

void GuestRunner::present(DeviceState state) {
  guest_ = std::make_unique<Guest>(order_.config, std::move(state), host_.mistakes());
  host_.restart_audit().guest_began(vm_, guest_->device().boot_id, host_);
  host_.account_audit().guest_began(vm_, host_.self(), order_.origin == pb::ORIGIN_FRESH);
  host_.progress_audit().postponed(vm_, write_interval());
  has_begun_ = false;
  executed_to_ = host_.now();
  phase_ = Phase::kPresent;
  dirty_rate_changed();
  reach_want();
  settle();
}

// The same guest under a newer epoch: it goes on once the volume knows.
void GuestRunner::register_again() {
  registered_epoch_.reset();
  pb::VolumeRequest asked = request();
  asked.mutable_register_();
  ask(std::move(asked), [this, epoch = order_.epoch](const pb::VolumeReply& reply) {
    if (epoch != order_.epoch) return;
    if (!is_done(reply)) {
      destroy();
      return fail(number(VMTaskResult::kDiskRelatedError), "the shared volume has fenced it");
    }
    registered_epoch_ = epoch;
    history_.assign(reply.history().begin(), reply.history().end());
    reach_want();
    settle();
  });
}

// ---- Executing ----------------------------------------------------------------------------------

void GuestRunner::settle() {
  const Time now = host_.now();
  const bool may_execute = phase_ == Phase::kPresent && order_.want == pb::GUEST_RUNNING &&
                           registered_epoch_ == order_.epoch && held_by_ == 0 &&
                           !order_.lacks_storage && !host_.is_suspended() && now < permitted_until();
  catch_up();
  const bool executed = is_executing();
  if (!may_execute || !executed) wake();
  follow_pauses(may_execute);
  if (!may_execute) {
    if (executed) host_.checker().guest_stops(host_.process(), vm_);
    is_executing_ = false;
    return;
  }
  if (!executed) progressed_to_ = executed_to_ = now;
  if (!std::exchange(has_begun_, true)) {
    host_.checker().tell(history::GuestBegins{host_.self(), vm_, guest_->counter()});
  }
  if (!executed) {
    host_.checker().guest_runs(host_.process(), vm_, order_.epoch, permitted_until());
  } else if (executes_until_ != permitted_until()) {
    host_.checker().guest_runs_on(host_.process(), vm_, order_.epoch, permitted_until());
  }
  is_executing_ = true;
  executes_until_ = permitted_until();
  if (!has_quantum_ && !idle_) await_quantum();
}

PauseMeter GuestRunner::new_meter() {
  return {host_.pause_rules(), [this](const pb::Outage& pause) {
            host_.report(GuestPause{vm_, order_.epoch, order_.boot_id, pause});
          }};
}

void GuestRunner::follow_pauses(bool may_execute) {
  const bool should_execute =
      phase_ == Phase::kPresent && (order_.want == pb::GUEST_RUNNING || order_.held_for);
  notice_expired_lease();
  if (may_execute) return pauses_.execute(host_.local(host_.now()));
  if (!should_execute) return pauses_.excuse(host_.local(host_.now()));
  begin_pause(order_.held_for.value_or(held_by_ != 0          ? pb::Outage::LIVE_MIGRATION
                                       : host_.is_suspended() ? pb::Outage::HOST_FROZEN
                                       : order_.lacks_storage ? pb::Outage::STORAGE
                                                              : pb::Outage::LEASE_EXPIRED),
              host_.now());
}

void GuestRunner::notice_expired_lease() {
  if (is_executing_ && !is_executing()) begin_pause(pb::Outage::LEASE_EXPIRED, executes_until());
}

void GuestRunner::begin_pause(pb::Outage::Cause cause, Time since) {
  if (has_begun_ || order_.origin == pb::ORIGIN_IMAGE || cause != pb::Outage::LEASE_EXPIRED)
    return pauses_.stop(cause, host_.local(since));
  pauses_.await_first_lease(host_.local(since));
  host_.progress_audit().note_wait();
}

void GuestRunner::catch_up(Time to) {
  if (!is_executing_) return;
  const Time end = std::min({to, host_.now(), executes_until()});
  if (end <= executed_to_) return;
  if (idle_) {
    // Only a transfer can tell which pages are written, and it wakes the guest first.
    progressed_to_ = executed_to_ = end;
    return;
  }
  const Duration hundredths =
      (end - std::exchange(executed_to_, end)) * (100 - Duration{throttle_percent_}) +
      throttle_fraction_;
  throttle_fraction_ = hundredths % 100;
  const Duration elapsed = hundredths / 100;
  FollowingPages* pages = following();
  if (pages != nullptr && pages->is_stalled()) return;
  progressed_to_ = end;
  if (pages == nullptr) return guest_->execute(elapsed);
  const auto wanted =
      guest_->execute(elapsed, [pages](std::uint64_t page) { return pages->has(page); });
  if (!wanted) return;
  pages->wait_for(*wanted);
  host_.progress_audit().note_wait();
  pauses_.begin_page_wait(host_.local(host_.now()));
}

FollowingPages* GuestRunner::following() {
  if (order_.origin != pb::ORIGIN_IMAGE) return nullptr;
  Receiver* image = host_.receiver(vm_, order_.image_job, order_.image_attempt);
  FollowingPages* pages = image == nullptr ? nullptr : image->following();
  return pages == nullptr || pages->missing().empty() ? nullptr : pages;
}

void GuestRunner::throttle(std::uint32_t percent) {
  assert(percent < 100);
  if (percent == throttle_percent_) return;
  catch_up();
  throttle_percent_ = percent;
  if (!has_quantum_) return;
  await_quantum();
  host_.progress_audit().postponed(vm_, write_interval());
}

// The guest counts in its own time.
Duration GuestRunner::write_interval() const {
  return host_.quality().quantum * 100 / (100 - Duration{throttle_percent_});
}

void GuestRunner::await_quantum() {
  schedule_quantum(write_interval());
}

void GuestRunner::schedule_quantum(Duration delay) {
  has_quantum_ = true;
  host_.later(delay, [this, number = ++quantum_number_] {
    if (number == quantum_number_) quantum();
  });
}

void GuestRunner::quantum() {
  has_quantum_ = false;
  if (!is_executing()) return notice_expired_lease();
  catch_up();
  if (host_.volume().count_quantum() > host_.quality().quanta_before_idle && try_to_idle()) return;
  pauses_.execute(host_.local(host_.now()));
  const FollowingPages* pages = following();
  if (!is_appending_ && (pages == nullptr || !pages->is_stalled() || progressed_to_ > wrote_at_)) {
    wrote_at_ = host_.now();
    guest_->count();
    pauses_.begin_write(host_.local(host_.now()));
    append();
  }
  await_quantum();
}

pb::VolumeRequest GuestRunner::append_request(std::uint64_t counter) {
  pb::VolumeRequest asked = request();
  asked.mutable_epoch()->set_recovery(registered_epoch_->recovery);
  asked.mutable_epoch()->set_counter(registered_epoch_->counter);
  asked.mutable_append()->set_counter(counter);
  asked.mutable_append()->set_boot_id(order_.boot_id);
  *asked.mutable_append()->mutable_progress() =
      pauses_.progress(host_.self(), host_.local(host_.now()), write_interval());
  return asked;
}

void GuestRunner::append() {
  is_appending_ = true;
  pb::VolumeRequest asked = append_request(guest_->counter());
  ask(std::move(asked), [this, epoch = *registered_epoch_](const pb::VolumeReply& reply) {
    if (is_refused(reply) && registered_epoch_ && registered_epoch_ != epoch) {
      return append();  // it was under way while the guest registered anew
    }
    append_answered(reply);
  });
}

void GuestRunner::append_answered(const pb::VolumeReply& reply) {
  is_appending_ = false;
  if (!is_done(reply)) {
    destroy();
    return fail(number(VMTaskResult::kDiskRelatedError),
                "the shared volume refuses its write: " + reply.message());
  }
  notice_expired_lease();
  pauses_.end_write(host_.local(host_.now()));
  drain_ended();
}

void GuestRunner::drain_ended() {
  say_pause_reached();
  if (order_.want == pb::GUEST_SHUT_DOWN) shut_down();
  if (phase_ == Phase::kSaving) save();
  if (drained_) std::exchange(drained_, {})();
}

void GuestRunner::hold(TaskId job, std::function<void()> drained) {
  held_by_ = job;
  held_at_ = host_.now();
  settle();
  host_.checker().job_step(handover::Step::kPause, host_.process(), vm_, job);
  drained_ = std::move(drained);
  if (host_.makes(Mistake::kResumeSourceByTimer)) {
    host_.later(kSecond, [this, work = work_, job] {
      if (work != work_ || held_by_ != job) return;
      held_by_ = 0;
      settle();
    });
  }
  if (!is_appending_) std::exchange(drained_, {})();
}

// ---- Idle periods -------------------------------------------------------------------------------

bool GuestRunner::try_to_idle() {
  if (is_appending_ || host_.has_transfer(vm_)) return false;
  pb::VolumeRequest first = append_request(guest_->counter() + 1);
  if (!first.append().progress().pauses().empty()) return false;  // The journal lacks a pause.
  const std::optional<Duration> latency = host_.volume().predict_append(host_.self(), first);
  if (!latency) return false;
  // A guest does not count in the quanta in which it waits for its disk.
  const Duration quantum = host_.quality().quantum;
  idle_ = IdlePeriod{host_.now(), (*latency / quantum + 1) * quantum};
  first.mutable_append()->mutable_progress()->set_interval_ns(idle_->interval);
  host_.volume().begin_idle(
      {host_.self(), std::move(first), [this] { return counter(); }, [this] { wake(); }});
  if (!is_unleased()) host_.wake_guests_at_lease_end();
  host_.progress_audit().became_idle(vm_, idle_->interval);
  return true;
}

std::int64_t GuestRunner::idle_writes() const {
  if (!idle_) return 0;
  return (std::min(host_.now(), executes_until() - 1) - idle_->since) / idle_->interval + 1;
}

std::uint64_t GuestRunner::counter() const {
  return guest_ == nullptr ? 0 : guest_->counter() + static_cast<std::uint64_t>(idle_writes());
}

void GuestRunner::wake() {
  if (!idle_) return;
  catch_up();
  const std::int64_t writes = idle_writes();
  const Time next = idle_->since + writes * idle_->interval;
  host_.volume().end_idle(vm_);
  host_.progress_audit().wrote(vm_, next - idle_->interval, idle_->interval);
  guest_->set_counter(counter());
  idle_.reset();
  host_.checker().tell(history::VolumeRecord{vm_, *registered_epoch_, guest_->counter(),
                                             host_.self(), host_.boot_incarnation(),
                                             static_cast<std::uint64_t>(writes)});
  schedule_quantum(std::max<Duration>(next - host_.now(), 0));
}

// ---- Saving -------------------------------------------------------------------------------------

void GuestRunner::save() {
  phase_ = Phase::kSaving;
  settle();
  if (is_appending_) return;
  if (host_.faults().strikes(HostStep::kSave)) {
    phase_ = Phase::kPresent;
    return fail(number(VMTaskResult::kDiskRelatedError), "its saved state cannot be written");
  }
  std::string bytes = encode_saved_state(guest_->device(), order_.machine);
  write_state(std::make_shared<const std::string>(std::move(bytes)), 0);
}

void GuestRunner::write_state(std::shared_ptr<const std::string> bytes, std::uint64_t offset) {
  const std::uint64_t end = std::min<std::uint64_t>(bytes->size(), offset + kStatePieceBytes);
  pb::VolumeRequest asked = request();
  asked.mutable_write_state()->set_offset(offset);
  asked.mutable_write_state()->set_data(bytes->substr(offset, end - offset));
  asked.mutable_write_state()->set_last(end == bytes->size());
  ask(std::move(asked), [this, bytes, end](const pb::VolumeReply& reply) {
    if (!is_done(reply)) {
      phase_ = Phase::kPresent;
      return fail(number(VMTaskResult::kDiskRelatedError),
                  "its saved state cannot be written: " + reply.message());
    }
    if (end < bytes->size()) return write_state(bytes, end);
    destroy();
    phase_ = Phase::kSaved;
    reach_want();
  });
}

// ---- The shared volume --------------------------------------------------------------------------

pb::VolumeRequest GuestRunner::request() const {
  pb::VolumeRequest request;
  request.set_vm(vm_);
  request.mutable_epoch()->set_recovery(order_.epoch.recovery);
  request.mutable_epoch()->set_counter(order_.epoch.counter);
  return request;
}

// A question whose answer was lost, or for which the disk had no place, is asked again: each of
// them may be performed twice. A guest waits for its disk.
void GuestRunner::ask(pb::VolumeRequest&& request,
                      std::function<void(const pb::VolumeReply&)> answered) {
  host_.ask_volume(std::move(request),
                   [this, work = work_, answered = std::move(answered)](
                       const pb::VolumeRequest& asked, const pb::VolumeReply* reply) {
                     if (work != work_) return;
                     if (reply != nullptr && !is_disk_broken(*reply)) return answered(*reply);
                     host_.later(kVolumeRetry, [this, work, asked, answered] {
                       if (work == work_) ask(pb::VolumeRequest(asked), answered);
                     });
                   });
}

}  // namespace failsim::sim
