// A condition that a simulation checks after every event. Most events change nothing that the
// condition reads, so the last result of each part is kept until they do.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "tools/scenario/condition.h"
#include "tools/scenario/run/backend.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

class WatchedCondition final : public ConditionWatch {
 public:
  // What can change the value of a field. Each includes the one before it.
  enum class Input { kAgreedState, kTrace, kAnything };

  // The condition and the view must outlive this object. `look` reads the values from that view.
  WatchedCondition(const Condition& condition, const VirtualObserver& view, Look look);

  bool reaches(bool value) override { return holds() == value; }
  Look values() override { return look_; }

 private:
  bool holds();
  bool may_have_changed();
  bool evaluate();

  const Condition* condition_;
  const VirtualObserver* view_;
  Look look_;
  std::vector<WatchedCondition> parts_;  // These are the operands of `and`, `or` or `not`.
  Input input_ = Input::kAgreedState;
  std::optional<std::uint64_t> trace_;
  std::optional<VirtualObserver::StateVersion> state_;
  bool holds_ = false;
};

}  // namespace failsim::scenario
