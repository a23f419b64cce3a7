#include "cluster/vm/pause_meter.h"

#include <algorithm>

namespace failsim {
namespace {

// A guest that is stopped again and again may not get to write or to report in between.
constexpr std::size_t kPausesKept = 16;

}  // namespace

void PauseMeter::begin_service(Time now) {
  if (running_ns_ == 0) running_ns_ = dated(now);
}

void PauseMeter::stop(pb::Outage::Cause cause, Time since) {
  end_lease_wait(since);
  count_wait(since);
  is_stopped_ = true;
  recovered_.reset();
  if (is_paused()) return;
  // A node that pauses a guest for lack of storage only continues the guest's own wait.
  const bool is_wait = cause == pb::Outage::STORAGE && is_writing_ && first_wait_;
  open(cause, is_wait ? *first_wait_ : dated(since), is_wait);
}

void PauseMeter::await_first_lease(Time now) {
  if (!awaits_lease_since_) awaits_lease_since_ = now;
}

void PauseMeter::end_lease_wait(Time now) {
  const std::optional<Time> since = std::exchange(awaits_lease_since_, std::nullopt);
  if (since && !is_paused() && rules_->wait_threshold != 0 &&
      now - *since >= rules_->wait_threshold)
    open(pb::Outage::LEASE_EXPIRED, dated(*since), false);
}

void PauseMeter::excuse(Time now) {
  end_lease_wait(now);
  count_wait(now);
  if (is_paused()) close(recovered_.value_or(dated(now)));
  is_stopped_ = true;
  running_ns_ = 0;
  first_wait_.reset();
  waited_ = 0;
}

void PauseMeter::execute(Time now) {
  end_lease_wait(now);
  count_wait(now);
  if (!std::exchange(is_stopped_, false)) return;
  first_wait_.reset();
  if (is_waiting()) first_wait_ = dated(now) + 1;
  if (!is_paused()) return;
  if (!latest_->is_wait()) return close(dated(now));
  if (!is_waiting()) recovered_ = dated(now);
}

void PauseMeter::begin_write(Time now) {
  begin_wait(is_writing_, now);
}

void PauseMeter::end_write(Time now) {
  count_wait(now);
  unwritten_.erase(unwritten_.begin(), unwritten_.begin() + static_cast<std::ptrdiff_t>(
                                                                std::exchange(being_written_, 0)));
  is_writing_ = false;
  waited_ = 0;
  first_wait_.reset();
  if (lacks_page_) first_wait_ = dated(now);
  if (is_stopped_ || !is_paused()) return;
  if (recovered_) return close(*recovered_);
  recovered_ = dated(now);
}

void PauseMeter::begin_page_wait(Time now) {
  begin_wait(lacks_page_, now);
}

void PauseMeter::end_page_wait(Time now) {
  count_wait(now);
  lacks_page_ = false;
}

pb::GuestProgress PauseMeter::progress(NodeId node, Time now, Duration interval) {
  pb::GuestProgress progress;
  progress.set_node(node);
  progress.set_time_ns(dated(now));
  progress.set_interval_ns(interval);
  for (const pb::Outage& pause : unwritten_) *progress.add_pauses() = pause;
  being_written_ = unwritten_.size();
  if (is_paused()) (*progress.add_pauses() = *latest_).set_end_ns(recovered_.value_or(dated(now)));
  return progress;
}

bool PauseMeter::is_short_of_pages(Time now) const {
  const Duration recovered = lacks_page_ ? 0 : now - counted_to_;
  return rules_->wait_threshold != 0 && page_deficit_ - recovered >= rules_->wait_threshold;
}

void PauseMeter::repeat_report() const {
  for (const pb::Outage& pause : earlier_) report_(pause);
  if (latest_) report_(*latest_);
}

void PauseMeter::begin_wait(bool& kind, Time now) {
  count_wait(now);
  kind = true;
  if (!first_wait_) first_wait_ = dated(now);
}

void PauseMeter::count_wait(Time now) {
  const Duration elapsed = now - counted_to_;
  if (elapsed <= 0) return;
  counted_to_ = now;
  page_deficit_ = std::clamp<Duration>(page_deficit_ + (lacks_page_ ? elapsed : -elapsed), 0,
                                       2 * rules_->wait_threshold);
  if (is_stopped_ || !is_waiting()) return;
  waited_ += elapsed;
  if (rules_->wait_threshold == 0 || waited_ < rules_->wait_threshold) return;
  recovered_.reset();
  if (!is_paused())
    open(is_writing_ ? pb::Outage::STORAGE : pb::Outage::PAGE_WAIT, *first_wait_, true);
}

void PauseMeter::open(pb::Outage::Cause cause, std::int64_t start, bool is_wait) {
  if (earlier_.size() == kPausesKept) earlier_.erase(earlier_.begin());
  if (latest_) earlier_.push_back(*latest_);
  latest_.emplace();
  latest_->set_cause(cause);
  latest_->set_start_ns(start);
  latest_->set_is_wait(is_wait);
  report_(*latest_);
}

void PauseMeter::close(std::int64_t end) {
  latest_->set_end_ns(std::max({end, latest_->start_ns(), std::int64_t{1}}));
  recovered_.reset();
  if (unwritten_.size() < kPausesKept) {
    unwritten_.push_back(*latest_);
  } else {
    unwritten_.back().set_end_ns(latest_->end_ns());
    unwritten_.back().set_is_estimate(true);
    being_written_ = std::min(being_written_, unwritten_.size() - 1);
  }
  report_(*latest_);
}

}  // namespace failsim
