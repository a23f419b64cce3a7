#include "tools/analysis/sweep/report/progress.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/wording.h"

namespace failsim::cli::sweep {

SweepProgress::SweepProgress(bool is_enabled, std::optional<std::chrono::milliseconds> budget,
                             Clock::time_point now)
    : output_(is_enabled), began_(now), last_line_(now) {
  if (budget) deadline_ = now + *budget;
}

void SweepProgress::status(const std::string& text) {
  const std::lock_guard lock(mutex_);
  output_.draw(as_one_line(text));
}

void SweepProgress::say(const std::string& line) {
  const std::lock_guard lock(mutex_);
  output_.phase(as_lines(line));
}

void SweepProgress::plan(std::size_t more_runs, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  if (planned_ == 0) began_ = now;
  planned_ += more_runs;
  if (more_runs != 0) output_.draw("Trying " + counted(more_runs, "case") + ".");
}

void SweepProgress::finished(const json::object& run, Clock::time_point now) {
  constexpr std::size_t kFindingsShown = 20;
  const std::lock_guard lock(mutex_);
  ++finished_;
  if (run.at("verdict") == "fail") ++failed_;
  if (run.at("verdict") == "inconclusive") ++inconclusive_;
  const bool has_passed = run.at("verdict") == "pass";
  const std::string count = "[" + std::to_string(finished_) + "/" + std::to_string(planned_) + "] ";
  const std::string name = as_one_line(text_at(run, "case"));
  const std::string state =
      std::to_string(failed_) + " failed" +
      (inconclusive_ == 0 ? "" : ", " + std::to_string(inconclusive_) + " inconclusive") +
      time_left(now);
  const bool is_news =
      !has_passed && causes_.size() < kFindingsShown && causes_.insert(finding_key(run)).second;
  // The lines of a log become rarer, but some CI servers stop a job that is silent for 10 minutes.
  const auto interval = std::clamp<Clock::duration>((now - began_) / 5, std::chrono::seconds(10),
                                                    std::chrono::minutes(5));
  const bool is_due = finished_ == 1 || finished_ == planned_ || now - last_line_ >= interval;
  if (is_news || (is_due && !output_.on_terminal())) {
    output_.phase(count + wording::verdict_label(run) + "  " + name + "  (" + state + ")");
    last_line_ = now;
  }
  if (finished_ >= planned_) return output_.clear();
  output_.draw(count + state);
}

std::string SweepProgress::time_left(Clock::time_point now) const {
  if (finished_ >= planned_) return "";
  Clock::duration left = (now - began_) / static_cast<Clock::rep>(finished_) *
                         static_cast<Clock::rep>(planned_ - finished_);
  if (deadline_) left = std::min(left, std::max(*deadline_, now) - now);
  const std::chrono::milliseconds rounded = left < std::chrono::minutes(1)
                                                ? std::chrono::ceil<std::chrono::seconds>(left)
                                                : std::chrono::round<std::chrono::minutes>(left);
  return ", about " + wording::time_text(static_cast<std::uint64_t>(rounded.count())) + " left";
}

}  // namespace failsim::cli::sweep
