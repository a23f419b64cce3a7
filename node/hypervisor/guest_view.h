// What other threads may see of a guest at any moment.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <utility>

#include "cluster/base/time.h"
#include "cluster/migration/dirty_habit.h"

namespace failsim::node {

class GuestView {
 public:
  std::atomic<std::uint64_t> counter = 0;
  std::atomic<std::uint64_t> boot_id = 0;
  std::atomic<bool> exists = false;
  std::atomic<bool> runnable = false;  // it executes whenever the lease allows
  std::atomic<bool> is_unleased = false;
  std::atomic<bool> lacks_storage = false;
  std::atomic<bool> is_short_of_pages = false;

  // How it was seen to dirty its memory, as it is at the time `at`.
  void set_habit(DirtyHabit habit, Time at) {
    const std::lock_guard lock(mutex_);
    habit_ = std::move(habit);
    habit_at_ = at;
  }
  void drop_habit() {
    const std::lock_guard lock(mutex_);
    habit_.reset();
  }
  // As it is `now` if it has executed since; nothing if it was not watched.
  std::optional<DirtyHabit> habit(Time now) const {
    const std::lock_guard lock(mutex_);
    if (!habit_) return std::nullopt;
    return habit_->after(std::max<Duration>(0, now - habit_at_));
  }

 private:
  mutable std::mutex mutex_;
  std::optional<DirtyHabit> habit_;
  Time habit_at_ = 0;
};

}  // namespace failsim::node
