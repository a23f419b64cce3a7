// Checks invariants S29 and S30: resources go online and offline in dependency order, and restart
// within their limits.
#pragma once

#include "tools/check/invariants/resource.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class ResourceRules {
 public:
  explicit ResourceRules(Standing& standing) : standing_(standing) {}

  void take(const EventApplied& fact);

 private:
  Standing& standing_;
  invariants::Resources resources_;
};

}  // namespace failsim::history
