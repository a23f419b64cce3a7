#include "tools/analysis/sweep/report/progress.h"

#include <algorithm>
#include <condition_variable>
#include <vector>

#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/wording.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::chrono::seconds kRefreshInterval{1};
// With a refresh that comes late, the next line still follows within ten seconds.
constexpr std::chrono::seconds kLogInterval{8};
// The median of at least five durations ignores two hangs. The median of the latest ones follows
// the slow cases at the end of a sweep.
constexpr std::size_t kFewestDurations = 5;
constexpr std::size_t kMostDurations = 21;

std::string progress_time_text(std::chrono::milliseconds time) {
  return wording::time_text(static_cast<std::uint64_t>(time.count()));
}

}  // namespace

SweepProgress::SweepProgress(bool is_enabled, std::optional<std::chrono::milliseconds> budget,
                             std::size_t jobs, Clock::time_point now)
    : output_(is_enabled), jobs_(jobs), budget_(budget), last_line_(now) {}

void SweepProgress::keep_showing() {
  if (!output_.enabled()) return;
  refresher_ = std::jthread([this](const std::stop_token& stop) {
    std::condition_variable_any timer;
    std::mutex timer_mutex;
    std::unique_lock lock(timer_mutex);
    while (!timer.wait_for(lock, stop, kRefreshInterval, [&stop] { return stop.stop_requested(); }))
      refresh();
  });
}

void SweepProgress::refresh(Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  show(now);
}

void SweepProgress::status(const std::string& text, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  status_ = {text, now};
  show(now);
}

void SweepProgress::say(const std::string& line) {
  const std::lock_guard lock(mutex_);
  output_.phase(as_lines(line));
}

void SweepProgress::plan(std::size_t more_runs) {
  const std::lock_guard lock(mutex_);
  planned_ += more_runs;
}

void SweepProgress::started(const std::string& name, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  status_ = {};
  if (budget_ && !deadline_) deadline_ = now + *budget_;
  running_.push_back({name, now});
  show(now);
}

void SweepProgress::finished(const json::object& run, Clock::time_point now) {
  constexpr std::size_t kFindingsShown = 20;
  const std::lock_guard lock(mutex_);
  const std::string name = text_at(run, "case");
  if (const auto one = std::ranges::find(running_, name, &Activity::name); one != running_.end()) {
    latest_durations_.push_back(now - one->since);
    if (latest_durations_.size() > kMostDurations) latest_durations_.pop_front();
    running_.erase(one);
  }
  ++finished_;
  if (run.at("verdict") == "fail") ++failed_;
  if (run.at("verdict") == "inconclusive") ++inconclusive_;
  const bool is_news = run.at("verdict") != "pass" && causes_.size() < kFindingsShown &&
                       causes_.insert(finding_key(run)).second;
  const bool is_first_or_last = finished_ == 1 || finished_ == planned_;
  if (!is_news && (!is_first_or_last || output_.on_terminal())) return;
  output_.phase(count_text() + wording::verdict_label(run) + "  " + as_one_line(name) +
                (is_news && run.contains("service")
                     ? ": " + as_one_line(plain(run.at("problems").at(0)))
                     : "") +
                "  (" + state_text(now) + ")");
  last_line_ = now;
}

void SweepProgress::show(Clock::time_point now) {
  if (running_.empty() && status_.name.empty()) return;
  const Activity& activity = running_.empty() ? status_ : running_.front();
  const auto taken = std::chrono::floor<std::chrono::seconds>(now - activity.since);
  const std::string text = (running_.empty() ? "" : count_text() + state_text(now) + "; running ") +
                           as_one_line(activity.name) +
                           (taken.count() > 0 ? " for " + progress_time_text(taken) : "");
  output_.draw(text);
  if (output_.on_terminal() || now - last_line_ < kLogInterval) return;
  output_.phase(text);
  last_line_ = now;
}

std::string SweepProgress::count_text() const {
  return "[" + std::to_string(finished_) + "/" + std::to_string(planned_) + "] ";
}

std::string SweepProgress::state_text(Clock::time_point now) const {
  return std::to_string(failed_) + " failed" +
         (inconclusive_ == 0 ? "" : ", " + std::to_string(inconclusive_) + " inconclusive") +
         time_left(now);
}

std::string SweepProgress::time_left(Clock::time_point now) const {
  if (finished_ >= planned_ || latest_durations_.size() < kFewestDurations) return "";
  std::vector<Clock::duration> durations(latest_durations_.begin(), latest_durations_.end());
  std::ranges::sort(durations);
  const std::size_t rounds = (planned_ - finished_ + jobs_ - 1) / jobs_;
  Clock::duration left = durations[durations.size() / 2] * static_cast<Clock::rep>(rounds);
  if (deadline_) left = std::min(left, std::max(*deadline_, now) - now);
  const std::chrono::milliseconds rounded = left < std::chrono::minutes(1)
                                                ? std::chrono::ceil<std::chrono::seconds>(left)
                                                : std::chrono::round<std::chrono::minutes>(left);
  return ", about " + progress_time_text(rounded) + " left";
}

}  // namespace failsim::cli::sweep
