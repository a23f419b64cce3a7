// Finds the single losses that interrupt one group, for `failsim explain group`. The results are
// those of `failsim whatif` for the same cases.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/whatif/prediction.h"

namespace failsim::whatif {

struct Risk {
  Case loss;
  GroupOutcome outcome;
  bool is_after_balancing = false;  // The outcome applies once VM load balancing has moved VMs.
};

// The losses after which the group stays down come first. Returns nothing for a group that is not
// in service, and for a core group.
std::optional<std::vector<Risk>> risks_of(const Forecast& cluster, const std::string& group);

}  // namespace failsim::whatif
