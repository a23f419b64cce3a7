// Checks invariants S18, S26 to S28 and S31: the cluster obeys the settings of its groups.
#pragma once

#include "tools/check/invariants/policy.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class PolicyRules {
 public:
  explicit PolicyRules(Standing& standing) : standing_(standing) {}

  void take(const EventApplied& fact);

 private:
  Standing& standing_;
  invariants::Policies policies_;
};

}  // namespace failsim::history
