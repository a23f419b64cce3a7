// Makes the bound of one kind of lease follow the length that the properties ask for.
//
// A new leader waits for the bound, so the bound may fall only when no longer lease can be in
// force. The leader therefore waits for the old bound, counted from the last change of the length.
#pragma once

#include "cluster/leader/decision.h"
#include "cluster/state/leases.h"

namespace failsim {

class LeaseBoundWatch {
 public:
  explicit LeaseBoundWatch(LeaseKind kind) : kind_(kind) {}

  void elected() { shorter_since_ = kNever; }
  void decide(Decision& decision);
  bool is_waiting() const { return shorter_since_ != kNever; }

 private:
  LeaseKind kind_;
  Duration length_ = 0;
  Time shorter_since_ = kNever;
};

}  // namespace failsim
