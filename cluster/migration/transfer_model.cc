#include "cluster/migration/transfer_model.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/migration/deadlines.h"
#include "cluster/migration/precopy.h"
#include "cluster/migration/transfer_rate.h"

namespace failsim {
namespace {

// A thread on a busy machine wakes late. It may make up for this much.
constexpr Duration kRecoverableLateness = 50 * kMillisecond;

}  // namespace

void TransferModel::set_rate(std::uint64_t bytes_per_second, Time now) {
  assert(bytes_per_second > 0);
  const std::uint64_t former = std::exchange(rate_, bytes_per_second);
  if (former == rate_ || part_bytes_ == 0 || part_ends_at_ <= now) return;
  part_ends_at_ = add(now, time_to_send(bytes_in(part_ends_at_ - now, former), rate_));
}

void TransferModel::begin_round(Round round, DirtyMemory& memory, Time now) {
  if (first_round_bytes_ == 0) first_round_bytes_ = memory.dirty_bytes();
  memory.begin_round();
  round_ = round;
  round_began_at_ = now;
  sent_before_round_ = sent_bytes_;
  has_taken_all_ = false;
  resting_since_ = kNever;
  rested_ = 0;
}

void TransferModel::acknowledge(std::uint64_t bytes, Time now) {
  assert(bytes <= unacknowledged_bytes());
  acknowledged_bytes_ += bytes;
  acknowledged_at_ = now;
}

std::uint64_t TransferModel::usual_part() const {
  return std::max(bytes_in(kPartTime, rate_), kPageBytes);
}

std::uint64_t TransferModel::fine_part() const {
  return std::clamp(first_round_bytes_ / 100, kPageBytes, usual_part());
}

TransferModel::Step TransferModel::next(Time now, DirtyMemory& memory, std::uint64_t largest_part) {
  if (part_bytes_ > 0)
    return now < part_ends_at_ ? Step{Action::kWait, part_ends_at_} : send_part(now);

  const Time link_free_at =
      std::clamp(std::exchange(part_ends_at_, kNever), now - kRecoverableLateness, now);
  const bool may_send = largest_part > 0;
  if (may_send && resting_since_ != kNever) rested_ += now - std::exchange(resting_since_, kNever);
  if (may_send && !has_taken_all_ && unacknowledged_bytes() <= bytes_in(kWindowTime, rate_)) {
    part_bytes_ = memory.take(largest_part);
    has_taken_all_ = part_bytes_ == 0;
    if (!has_taken_all_) {
      part_ends_at_ = add(link_free_at, time_to_send(part_bytes_, rate_));
      return {Action::kWait, std::max(part_ends_at_, now)};
    }
  }
  if (has_taken_all_ && round_ == Round::kLast) return end_round(now, memory);
  if (unacknowledged_bytes() > 0) {
    const Time deadline = add(acknowledged_at_, kStreamSilenceLimit);
    return {now < deadline ? Action::kWait : Action::kTimeOut, deadline};
  }
  if (may_send) return end_round(now, memory);
  resting_since_ = std::min(resting_since_, now);
  return {Action::kStandBy};
}

TransferModel::Step TransferModel::send_part(Time now) {
  // A source that was frozen itself does not blame the target for that time.
  acknowledged_at_ =
      unacknowledged_bytes() == 0 ? now : std::min(now, acknowledged_at_ + (now - part_ends_at_));
  sent_bytes_ += part_bytes_;
  return {.action = Action::kSend, .bytes = std::exchange(part_bytes_, 0)};
}

TransferModel::Step TransferModel::end_round(Time now, const DirtyMemory& memory) const {
  return {.action = Action::kEndRound,
          .round = {sent_bytes_ - sent_before_round_, now - round_began_at_ - rested_,
                    memory.dirty_bytes(), rested_}};
}

}  // namespace failsim
