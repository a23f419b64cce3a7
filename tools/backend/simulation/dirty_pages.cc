#include "tools/backend/simulation/dirty_pages.h"

#include <algorithm>

#include "cluster/vm/guest_model.h"

namespace failsim::sim {

DirtyPages::DirtyPages(const pb::VmConfig& config, std::uint64_t grown_bytes, Mistakes mistakes)
    : working_set_pages_(working_set_pages_of(config)),
      is_sequential_(config.pattern() == pb::PATTERN_SEQUENTIAL),
      dirty_(pages_of(config), mistakes),
      grown_bytes_(grown_bytes) {
  const std::uint64_t pages_in_use = bytes_in_use(config) / kPageBytes;
  if (pages_in_use == dirty_.pages()) {
    dirty_.set_all();
  } else {
    for (std::uint64_t page = 0; page < pages_in_use; ++page) dirty_.set(page);
  }
}

void DirtyPages::begin_round() {
  ++rounds_begun_;
  ranges_begun_ = 1;
  next_page_ = working_set_pages_;
  end_page_ = dirty_.pages();
}

bool DirtyPages::next_range() {
  if (ranges_begun_ == 3) return false;
  if (++ranges_begun_ == 2) {
    if (is_sequential_ && rounds_begun_ == 1)
      entry_page_ = behind_writer(last_written_, working_set_pages_);
    next_page_ = entry_page_;
    end_page_ = working_set_pages_;
  } else {
    next_page_ = 0;
    end_page_ = entry_page_;
  }
  return true;
}

std::uint64_t DirtyPages::take(std::uint64_t most) {
  if (grown_bytes_ > 0) {
    const std::uint64_t bytes = std::min(most, grown_bytes_);
    grown_bytes_ -= bytes;
    return bytes;
  }
  PageRuns runs;
  do {
    next_page_ = dirty_.take_runs(next_page_, std::min(most, kFramePageBytesMax) / kPageBytes, runs,
                                  end_page_);
  } while (runs.pages == 0 && next_range());
  for (const PageRun& run : runs.runs) {
    for (std::uint64_t page = run.first; page < run.first + run.count; ++page)
      taken_.push_back(page);
  }
  return runs.pages * kPageBytes;
}

}  // namespace failsim::sim
