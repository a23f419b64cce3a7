// Hands the cases of a sweep to its jobs, and keeps those that are likely to hang for the end.
//
// A hang takes as long as many other runs together. A case is likely to hang if its fault is
// endless, or if the same kind of fault has caused a hang at the same step of the program.
#pragma once

#include <cstddef>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "tools/analysis/sweep/faults/cases.h"

namespace failsim::cli::sweep {

// Several threads may call the methods at once.
class CaseQueue {
 public:
  // `cases` must outlive the queue.
  explicit CaseQueue(const std::vector<Case>& cases) : cases_(cases) {}

  // Returns the index of the next case, or nothing if no case is left.
  std::optional<std::size_t> take();
  void note_hang(const Case& faults);
  void clear();

 private:
  bool is_likely_to_hang(const Case& faults) const;

  const std::vector<Case>& cases_;
  std::mutex mutex_;  // This guards the members below.
  std::size_t next_ = 0;
  std::set<std::size_t> postponed_;
  std::set<CaseFamily> hanging_;
};

}  // namespace failsim::cli::sweep
