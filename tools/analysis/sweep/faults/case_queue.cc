#include "tools/analysis/sweep/faults/case_queue.h"

#include <algorithm>

namespace failsim::cli::sweep {

std::optional<std::size_t> CaseQueue::take() {
  const std::lock_guard lock(mutex_);
  for (; next_ < cases_.size(); ++next_) {
    if (!is_likely_to_hang(cases_[next_])) return next_++;
    postponed_.insert(next_);
  }
  if (postponed_.empty()) return std::nullopt;
  return postponed_.extract(postponed_.begin()).value();
}

void CaseQueue::note_hang(const Case& faults) {
  const std::lock_guard lock(mutex_);
  hanging_.insert(family_of(faults));
}

void CaseQueue::clear() {
  const std::lock_guard lock(mutex_);
  next_ = cases_.size();
  postponed_.clear();
}

bool CaseQueue::is_likely_to_hang(const Case& faults) const {
  return hanging_.contains(family_of(faults)) ||
         std::ranges::any_of(faults, [](const Step& step) { return step.fault->is_endless(); });
}

}  // namespace failsim::cli::sweep
