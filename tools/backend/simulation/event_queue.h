// Virtual time: what happens next, in one order that depends on nothing but what was asked for.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "cluster/base/time.h"
#include "cluster/base/wide.h"

namespace failsim::sim {

class EventQueue {
 public:
  using Action = std::function<void()>;

  Time now() const { return now_; }
  std::uint64_t executed() const { return executed_; }  // actions so far

  // At equal times the action that was asked for first runs first.
  void at(Time when, Action action) {
    assert(when >= now_);
    if (free_.empty()) {
      free_.push_back(actions_.size());
      actions_.emplace_back();
    }
    const std::uint64_t slot = free_.back();
    free_.pop_back();
    actions_[slot].swap(action);
    assert(slot <= kSlotMask);
    heap_.push_back(Key{static_cast<std::uint64_t>(when)} << 64 | next_order_++ << kSlotBits |
                    slot);
    std::push_heap(heap_.begin(), heap_.end(), std::greater<>());
  }
  void after(Duration delay, Action action) { at(now_ + delay, std::move(action)); }

  // Runs the earliest action that is due by `end`. False when there is none: then it is `end`.
  bool run_next(Time end) {
    if (heap_.empty() || time_of(heap_.front()) > end) {
      now_ = std::max(now_, end);
      return false;
    }
    std::pop_heap(heap_.begin(), heap_.end(), std::greater<>());
    const Key key = heap_.back();
    heap_.pop_back();
    free_.push_back(static_cast<std::uint64_t>(key) & kSlotMask);
    Action action;
    action.swap(actions_[free_.back()]);
    now_ = time_of(key);
    ++executed_;
    action();
    return true;
  }

 private:
  // One number that sorts as the actions run: the time, the order of asking, and where the action
  // lies. The heap moves nothing else.
  using Key = Wide;
  static constexpr unsigned kSlotBits = 24;
  static constexpr std::uint64_t kSlotMask = (std::uint64_t{1} << kSlotBits) - 1;
  static Time time_of(Key key) { return static_cast<Time>(key >> 64); }

  Time now_ = 0;
  std::uint64_t next_order_ = 0;
  std::uint64_t executed_ = 0;
  std::vector<Key> heap_;
  std::vector<Action> actions_;      // by slot
  std::vector<std::uint64_t> free_;  // slots
};

}  // namespace failsim::sim
