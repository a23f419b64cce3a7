// The time until which a guest may run, as the invariant checkers track it. It is either a fixed
// time or a reference to the end of a renewable lease. With the reference, one renewal updates all
// guests of a node at once.
#pragma once

#include <memory>
#include <utility>

#include "cluster/base/time.h"

namespace failsim::invariants {

class Until {
 public:
  Until(Time fixed = 0) : fixed_(fixed) {}  // NOLINT: it stands for a time
  explicit Until(std::shared_ptr<const Time> lease) : lease_(std::move(lease)) {}

  operator Time() const { return lease_ == nullptr ? fixed_ : *lease_; }  // NOLINT: likewise

 private:
  Time fixed_ = 0;
  std::shared_ptr<const Time> lease_;
};

}  // namespace failsim::invariants
