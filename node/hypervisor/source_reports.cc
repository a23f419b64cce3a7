#include "node/hypervisor/source_reports.h"

#include <algorithm>
#include <utility>

#include "cluster/migration/progress.h"
#include "node/base/boottime.h"

namespace failsim::node {
namespace {

constexpr Duration kReportEvery = 100 * kMillisecond;
// A fast migration that fails before the first timed report must not seem to have sent nothing.
constexpr std::uint32_t kReportEveryPercent = 10;

}  // namespace

SourceReports::SourceReports(const TransferOrder& order, const SharedLink& link,
                             const StreamSignals& signals, ReportTransfer report)
    : order_(order), link_(link), signals_(signals), report_(std::move(report)) {}

// ---- from any thread ----------------------------------------------------------------------------

void SourceReports::repeat() {
  const std::lock_guard lock(mutex_);
  if (last_report_ && !signals_.dropped()) report_(*last_report_);
}

pb::MigrationStatistics SourceReports::statistics() const {
  const std::lock_guard lock(mutex_);
  pb::MigrationStatistics statistics = estimates_;
  statistics.set_bytes_sent(link_.bytes_sent.load());
  statistics.set_zero_pages(link_.zero_pages.load());
  statistics.set_duplicate_pages(link_.copied_pages.load());
  statistics.set_compressed_pages(link_.compressed_pages.load());
  statistics.set_remaining_bytes(bytes_remaining_.load());
  sending_.fill_in_rate(statistics, boottime_now());
  return statistics;
}

std::vector<pb::MigrationRound> SourceReports::rounds() const {
  const std::lock_guard lock(mutex_);
  return rounds_;
}

std::uint32_t SourceReports::first_round_percent() const {
  if (has_ended_round_.load()) return 100;
  const std::uint64_t all = first_round_bytes_.load();
  return all == 0 ? 0 : percent_of(bytes_taken_.load(), all);
}

void SourceReports::take_off(std::uint64_t bytes) {
  bytes_taken_ += bytes;
  std::uint64_t left = bytes_left_.load();
  while (!bytes_left_.compare_exchange_weak(left, left - std::min(left, bytes))) {
  }
}

// ---- of the thread of the transfer --------------------------------------------------------------

void SourceReports::say(pb::TransferStatus status) {
  status_ = status;
  said_at_ = boottime_now();
  {
    const std::lock_guard lock(mutex_);
    sending_.status_changed(status, said_at_);
  }
  tell(report_of(order_, status));
}

bool SourceReports::fail(VMTaskResult result, const std::string& message, pb::Reason::Code code) {
  tell(failure_report(order_, {result, message, code}));
  return false;
}

void SourceReports::tell(TransferReport report) {
  report.statistics = statistics();
  report.post_copy = wants_post_copy_;
  report.percent = first_round_percent();
  percent_.store(report.percent);
  const std::lock_guard lock(mutex_);
  if (signals_.dropped()) return;
  report.rounds = rounds_;
  last_report_ = report;
  report_(report);
}

void SourceReports::keep_policy(const PrecopyPolicy& policy, bool is_forced) {
  const std::lock_guard lock(mutex_);
  keep_estimates(policy, estimates_);
  estimates_.set_forced_switch(is_forced);
  rounds_.assign(policy.record().begin(), policy.record().end());
}

void SourceReports::set_left(std::uint64_t bytes) {
  if (first_round_bytes_.load() == 0) first_round_bytes_.store(bytes);
  bytes_left_.store(bytes);
  bytes_remaining_.store(bytes);
}

void SourceReports::round_ended(std::uint64_t dirty_bytes) {
  has_ended_round_.store(true);
  bytes_remaining_.store(dirty_bytes);
}

void SourceReports::note_sent() {
  bytes_remaining_.store(bytes_left_.load());
  const bool has_progressed = first_round_percent() >= percent_.load() + kReportEveryPercent;
  if (has_progressed || boottime_now() >= said_at_ + kReportEvery) say_again();
}

}  // namespace failsim::node
