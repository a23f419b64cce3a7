// Checks invariants S18, S26 to S28 and S31: the cluster obeys the settings of its groups. It also
// checks the part of L13 that holds while faults are active.
#pragma once

#include <map>
#include <string>

#include "tools/check/invariants/policy.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class PolicyRules {
 public:
  explicit PolicyRules(Standing& standing) : standing_(standing) {}

  void take(const EventApplied& fact);
  void take(const InitialProperty& fact) { policies_.property(fact.object, fact.name, fact.value); }

 private:
  void check_comes_to_rest(const pb::EventRecord& event);

  Standing& standing_;
  invariants::Policies policies_;
  // For each VM that is waiting to start, this counts how often each other VM was stopped for it.
  std::map<std::string, std::map<std::string, int>> stops_;
};

}  // namespace failsim::history
