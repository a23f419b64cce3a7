// Until when a guest may execute, as the checkers know it: a fixed time, or the end of a lease that
// may still be renewed. With the second a renewal is one fact, however many guests the node has.
#pragma once

#include <memory>
#include <utility>

#include "cluster/time.h"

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
