// Actions at times that rules of faults put off. What a rule has added is known by the number of
// the rule: when that is taken away, each action happens as if there had been no such rule, or at
// once.
#pragma once

#include <cstdint>
#include <list>
#include <memory>
#include <utility>
#include <vector>

#include "cluster/time.h"
#include "tools/sim/event_queue.h"

namespace failsim::sim {

class Postponed {
 public:
  using RuleId = std::uint64_t;
  using Added = std::vector<std::pair<RuleId, Duration>>;

  // In order: an action happens after all that were asked for before it.
  explicit Postponed(bool is_in_order) : is_in_order_(is_in_order) {}

  // At `when`, and later by all that was added.
  void at(EventQueue& queue, Time when, Added added, EventQueue::Action action);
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
