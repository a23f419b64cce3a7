// A condition that a simulation checks after every event. Most events change nothing that the
// condition reads, so the last result of each part is kept until they do.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "tools/scenario/condition.h"
#include "tools/scenario/virtual/view.h"

namespace failsim::scenario {

class WatchedCondition {
 public:
  // What can change the value of a field. Each includes the one before it.
  enum class Input { kAgreedState, kTrace, kAnything };

  // The condition and the view must outlive this object. `look` reads the values from that view.
  WatchedCondition(const Condition& condition, const View& view, Look look);

  bool holds();

 private:
  bool may_have_changed();
  bool evaluate();

  const Condition* condition_;
  const View* view_;
  Look look_;
  std::vector<WatchedCondition> parts_;  // These are the operands of `and`, `or` or `not`.
  Input input_ = Input::kAgreedState;
  std::optional<std::uint64_t> trace_;
  std::optional<View::StateVersion> state_;
  bool holds_ = false;
};

}  // namespace failsim::scenario
