// The memory and the clockwork of a virtual guest: a write count for each page instead of its
// bytes, or, for a modelled VM, only how much of it is dirty.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/base/mistakes.h"
#include "cluster/base/time.h"
#include "cluster/migration/dirty_pieces.h"
#include "cluster/proto/state.pb.h"
#include "cluster/vm/guest_model.h"
#include "tools/backend/simulation/dirty_pages.h"

namespace failsim::sim {

// Pages and the counts they had when they were sent.
using PageCounts = std::vector<std::pair<std::uint64_t, std::uint32_t>>;

class Guest {
 public:
  Guest(const pb::VmConfig& config, DeviceState state, Mistakes mistakes = {});

  // It executed for this long.
  void execute(Duration elapsed);
  // The same of a guest that misses pages: returns the first it would have written, where it waits.
  std::optional<std::uint64_t> execute(Duration elapsed,
                                       const std::function<bool(std::uint64_t page)>& is_here);
  // The next value of its counter, for its disk.
  std::uint64_t count() { return model_.count(); }
  void set_counter(std::uint64_t counter);

  const DeviceState& device() const { return model_.state(); }
  const pb::VmConfig& config() const { return config_; }
  void set_dirty_rate(std::uint64_t bytes_per_second);
  std::uint64_t counter() const { return model_.state().counter; }
  // Returns what a real hypervisor would measure by sampling the pages, which a modelled guest
  // does not have.
  std::optional<DirtyHabit> measured_habit() const;

  // From now on written pages are remembered; all of them are at first.
  void track_dirty(std::uint64_t grown_bytes);
  void stop_tracking();
  // Returns null unless writes are tracked.
  DirtyMemory* dirty_memory();
  // Returns the pages that were taken from dirty_memory() since the last call. A modelled VM has
  // none.
  PageCounts collect_taken_pages();

 private:
  pb::VmConfig config_;
  Mistakes mistakes_;
  GuestModel model_;
  std::unique_ptr<DirtyPages> dirty_pages_;
  std::optional<DirtyPieces> dirty_pieces_;
};

}  // namespace failsim::sim
