#include "tools/backend/simulation/transfer.h"

#include <algorithm>

#include "cluster/vm/task_result.h"
#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/progress_audit.h"

namespace failsim::sim {
namespace {

// Checking the pages of an image: 4 GiB a second.
constexpr std::uint64_t kPagesCheckedPerMillisecond = 1024;

}  // namespace

Receiver::~Receiver() {
  host_.release(reserved_bytes_);
}

void Receiver::later(Duration delay, std::function<void(Receiver&)> step) {
  host_.later(delay, [host = &host_, vm = order_.vm, job = order_.job, attempt = order_.attempt,
                      step = std::move(step)] {
    if (Receiver* receiver = host->receiver(vm, job, attempt)) step(*receiver);
  });
}

void Receiver::say(pb::TransferStatus status) {
  host_.report(TransferReport{order_.vm, order_.job, order_.attempt, status, 0, "", statistics_,
                              release_.rounds});
}

void Receiver::fail(std::uint32_t task_result, const std::string& why) {
  status_ = pb::TRANSFER_FAILED;
  host_.report(
      TransferReport{order_.vm,
                     order_.job,
                     order_.attempt,
                     pb::TRANSFER_FAILED,
                     task_result,
                     node_name(host_.self()) + " cannot take VM '" + order_.vm + "': " + why + ".",
                     {}});
}

void Receiver::prepare() {
  if (status_ == pb::TRANSFER_READY) return say(pb::TRANSFER_READY);
  if (host_.hits_breakpoint(order_, {MigrationState::kSetup, 0})) {
    return later(0, &Receiver::prepare);
  }
  if (host_.faults().strikes(HostStep::kFindMemory)) {
    return fail(number(VMTaskResult::kOutOfMemoryError), "it cannot allocate the guest's memory");
  }
  if (host_.faults().strikes(HostStep::kPrepare)) {
    return fail(number(VMTaskResult::kUnexpectedError), "the node refuses it");
  }
  const std::uint64_t memory = order_.config.memory_bytes();
  if (!host_.reserve(memory)) {
    return fail(number(VMTaskResult::kOutOfMemoryError), "it has insufficient memory");
  }
  reserved_bytes_ = memory;
  if (!order_.config.modelled()) counts_.assign(memory / kPageBytes, 0);
  const Duration time = std::min(duration_at(memory, host_.quality().prepare_bytes_per_second),
                                 host_.quality().longest_preparation);
  later(time, [](Receiver& self) {
    self.status_ = pb::TRANSFER_READY;
    self.say(pb::TRANSFER_READY);
  });
}

void Receiver::take_pages(const PageCounts& pages, std::uint64_t bytes) {
  host_.checker().tell(history::MemoryReceived{host_.self(), order_.job, order_.attempt, bytes});
  for (const auto& [page, count] : pages) counts_[page] = count;
}

void Receiver::take_following(const PageCounts& pages, std::uint64_t modelled_bytes) {
  if (!following_) return;
  const bool were_missing = !following_->missing().empty();
  if (GuestRunner* runner = host_.runner(order_.vm)) runner->catch_up();  // without them
  for (const auto& [page, count] : pages) {
    if (following_->take(page)) counts_[page] = count;
  }
  following_->take_modelled(modelled_bytes);
  if (were_missing && status_ == pb::TRANSFER_RESUMED) note_pages_here();
}

void Receiver::take_release(Release release) {
  if (const Duration rest = release.paused_at + order_.parameters.blackout_ns() - host_.now(); rest > 0) {
    return later(rest, [release](Receiver& self) { self.take_release(release); });
  }
  release_ = std::move(release);
  holds_image_ = true;
  statistics_ = release_.statistics;
  if (release_.missing) {
    following_.emplace(host_, order_, *release_.missing);
    host_.checker().job_step(handover::Step::kHoldState, host_.process(), order_.vm, order_.job);
  } else {
    host_.checker().job_step(handover::Step::kHoldAll, host_.process(), order_.vm, order_.job);
  }
  status_ = following_ ? pb::TRANSFER_HOLDS_STATE : pb::TRANSFER_HOLDS_ALL;
  say(status_);
}

Duration Receiver::time_before_resume() const {
  if (order_.parameters.verify() != pb::VERIFY_BEFORE_RESUME || following_) return 0;
  return static_cast<Duration>(counts_.size() / kPagesCheckedPerMillisecond) * kMillisecond;
}

std::uint64_t Receiver::hand_over_memory() {
  holds_image_ = false;  // it is the guest's, and changes: nobody can begin with it again
  return std::exchange(reserved_bytes_, 0);
}

void Receiver::resumed() {
  status_ = pb::TRANSFER_RESUMED;
  const Duration downtime = host_.now() - release_.paused_at;
  statistics_.set_total_ns(host_.now() - release_.started_at);
  statistics_.set_downtime_ns(downtime);
  const Duration limit = order_.parameters.downtime_limit_ns();
  if (limit > 0 && downtime > limit + order_.parameters.blackout_ns()) {
    const bool is_sending = release_.sent_at - release_.paused_at > downtime / 2;
    statistics_.set_downtime_cause(is_sending ? "the last pages took longer than the limit"
                                              : "the commit took longer than the limit");
  }
  say(pb::TRANSFER_RESUMED);
  if (following_) return note_pages_here();
  begin_check();
}

// The last of them lets the check begin.
void Receiver::note_pages_here() {
  statistics_.set_followed_pages(following_->followed());
  statistics_.set_requested_pages(following_->requested());
  statistics_.set_stalled_ns(following_->stalled());
  statistics_.set_remaining_bytes(0);
  statistics_.set_bytes_sent(release_.statistics.bytes_sent() +
                             following_->followed() * kPageBytes);
  if (!following_->missing().empty()) return;
  host_.checker().job_step(handover::Step::kHoldPages, host_.process(), order_.vm, order_.job);
  status_ = pb::TRANSFER_HOLDS_PAGES;
  say(status_);
  begin_check();
}

void Receiver::begin_check() {
  const auto time = static_cast<Duration>(counts_.size() / kPagesCheckedPerMillisecond + 1);
  later(time * kMillisecond, &Receiver::verified);
}

void Receiver::verified() {
  const bool match = counts_ == release_.device.write_counts;
  host_.checker().tell(history::ImageVerified{host_.self(), order_.vm, order_.job, match});
  if (!match) host_.progress_audit().memory_damaged(order_.vm, device().boot_id);
  status_ = pb::TRANSFER_VERIFIED;
  statistics_.set_digest(match ? pb::MigrationStatistics::DIGEST_MATCH
                               : pb::MigrationStatistics::DIGEST_MISMATCH);
  say(pb::TRANSFER_VERIFIED);
}

}  // namespace failsim::sim
