// The dirty pages of a simulated guest during a migration, in the order in which the sender of real
// pages takes them. The TransferModel asks for bytes, and the Sender then collects their pages.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "cluster/base/mistakes.h"
#include "cluster/migration/dirty_memory.h"
#include "cluster/migration/precopy.h"
#include "cluster/proto/state.pb.h"

namespace failsim::sim {

class DirtyPages final : public DirtyMemory {
 public:
  // At first, every page that is in use is dirty. The `grown_bytes` have no pages, and go first.
  DirtyPages(const pb::VmConfig& config, std::uint64_t grown_bytes, Mistakes mistakes);

  void written(std::uint64_t page) {
    dirty_.set(page);
    last_written_ = page;
  }

  std::uint64_t dirty_bytes() const override { return grown_bytes_ + dirty_.count() * kPageBytes; }
  void begin_round() override;
  std::uint64_t take(std::uint64_t most) override;

  // Returns the pages that were taken since the last call.
  std::vector<std::uint64_t> collect_taken() { return std::exchange(taken_, {}); }

 private:
  // Moves on to the next range of this round, and returns false if there is none.
  bool next_range();

  const std::uint64_t working_set_pages_;
  const bool is_sequential_;
  DirtyBitmap dirty_;
  std::uint64_t grown_bytes_;
  std::uint64_t last_written_ = 0;
  std::vector<std::uint64_t> taken_;

  // A round has three ranges: the pages beyond the working set, the working set from `entry_page_`
  // on, and the pages before that one.
  std::uint32_t rounds_begun_ = 0;
  std::uint32_t ranges_begun_ = 0;
  std::uint64_t entry_page_ = 0;
  std::uint64_t next_page_ = 0;
  std::uint64_t end_page_ = 0;
};

}  // namespace failsim::sim
