// Schedules simulated actions that faults delay. Each delay is tracked by the id of the fault rule
// that added it. When the rule is removed, each action runs at the time it would have had without
// the rule, or immediately if that time has passed.
#pragma once

#include <cstdint>
#include <list>
#include <memory>
#include <utility>
#include <vector>

#include "cluster/base/time.h"
#include "tools/backend/simulation/event_queue.h"

namespace failsim::sim {

class Postponed {
 public:
  using RuleId = std::uint64_t;
  using Added = std::vector<std::pair<RuleId, Duration>>;

  // If `is_in_order`, an action runs only after all actions that were scheduled before it.
  explicit Postponed(bool is_in_order) : is_in_order_(is_in_order) {}

  // Schedules `action` for `when` plus all delays in `added`.
  void at(EventQueue& queue, Time when, Added&& added, EventQueue::Action&& action);
  void forget(EventQueue& queue, RuleId rule);

 private:
  struct Waiting {
    Time wanted = 0;
    Time when = 0;
    Added added;
    EventQueue::Action action;  // empty once it has happened
  };

  void drop_done();
  // After the one before it.
  Time in_turn(Time wanted);
  static void schedule(EventQueue& queue, const std::shared_ptr<Waiting>& waiting);

  const bool is_in_order_;
  Time last_ = 0;
  Time last_before_ = 0;                         // of those before the first that waits
  std::list<std::shared_ptr<Waiting>> waiting_;  // unlike a deque, it takes no memory while empty
};

}  // namespace failsim::sim
