#include "tools/backend/simulation/guest.h"

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

#include "cluster/migration/transfer_rate.h"

namespace failsim::sim {

Guest::Guest(const pb::VmConfig& config, DeviceState state, Mistakes mistakes)
    : config_(config), mistakes_(mistakes), model_(config, std::move(state)) {}

void Guest::set_dirty_rate(std::uint64_t bytes_per_second) {
  if (config_.dirty_bytes_per_second() == bytes_per_second) return;
  config_.set_dirty_bytes_per_second(bytes_per_second);
  model_ = GuestModel(config_, model_.state());
  if (dirty_pieces_) dirty_pieces_->set_steps_per_second(bytes_per_second);
}

void Guest::set_counter(std::uint64_t counter) {
  DeviceState state = model_.state();
  state.counter = counter;
  model_ = GuestModel(config_, std::move(state));
}

void Guest::execute(Duration elapsed) {
  if (config_.modelled()) {
    if (dirty_pieces_) dirty_pieces_->execute(elapsed);
    return;
  }
  // The model owes no more than the writes of a second, and nobody may have looked for longer.
  for (Duration rest = elapsed; rest > 0; rest -= kSecond) {
    model_.execute(std::min(rest, kSecond), std::numeric_limits<std::uint64_t>::max(),
                   [this](std::uint64_t page, std::uint32_t) {
                     if (dirty_pages_) dirty_pages_->written(page);
                   });
  }
}

std::optional<std::uint64_t> Guest::execute(
    Duration elapsed, const std::function<bool(std::uint64_t page)>& is_here) {
  if (config_.modelled()) {
    execute(elapsed);
    return std::nullopt;
  }
  return model_.execute_until(elapsed, std::numeric_limits<std::uint64_t>::max(), is_here,
                              [this](std::uint64_t page, std::uint32_t) {
                                if (dirty_pages_) dirty_pages_->written(page);
                              });
}

std::optional<DirtyHabit> Guest::measured_habit() const {
  if (config_.modelled()) return std::nullopt;
  const DirtyHabit habit = habit_of(config_);
  if (habit.is_sweep()) {
    return DirtyHabit::sweep(habit.in_numbers(), device().next_sequential_page * kPageBytes);
  }
  constexpr Duration kLongestWindow = 5 * kSecond;
  const std::uint64_t bytes = habit.working_set_bytes();
  const std::uint64_t part_bytes = bytes / kDirtyParts;
  std::vector<DirtySpread> samples;
  for (Duration window = kMillisecond; window <= kLongestWindow; window += window / 2) {
    DirtySpread& sample = samples.emplace_back(DirtySpread{window, {}});
    for (std::size_t part = 0; part < kDirtyParts; ++part) {
      sample.bytes[part] = habit.dirty_bytes(part * part_bytes, (part + 1) * part_bytes, 0,
                                             bytes_in(window, habit.steps_per_second()));
    }
  }
  return DirtyHabit::watched({std::move(samples), bytes});
}

void Guest::track_dirty(std::uint64_t grown_bytes) {
  if (config_.modelled()) {
    dirty_pieces_ = modelled_memory(config_, grown_bytes);
  } else {
    dirty_pages_ = std::make_unique<DirtyPages>(config_, grown_bytes, mistakes_);
    const std::uint64_t pages = working_set_pages_of(config_);
    dirty_pages_->written((device().next_sequential_page + pages - 1) % pages);
  }
}

void Guest::stop_tracking() {
  dirty_pages_.reset();
  dirty_pieces_.reset();
}

DirtyMemory* Guest::dirty_memory() {
  if (dirty_pieces_) return &*dirty_pieces_;
  return dirty_pages_.get();
}

PageCounts Guest::collect_taken_pages() {
  PageCounts counts;
  if (!dirty_pages_) return counts;
  const std::vector<std::uint64_t> pages = dirty_pages_->collect_taken();
  counts.reserve(pages.size());
  for (const std::uint64_t page : pages) counts.emplace_back(page, device().write_counts[page]);
  return counts;
}

}  // namespace failsim::sim
