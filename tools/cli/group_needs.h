// The part of `failsim explain group` that shows what a group needs, and which single losses
// interrupt it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/state/needs.h"
#include "tools/analysis/whatif/group_risks.h"
#include "tools/cli/context.h"

namespace failsim::cli {

class GroupNeeds {
 public:
  // Throws a Failure if the state has no such group.
  GroupNeeds(const ClusterState& state, const std::string& group);

  // Adds the fields `needs` and `losses`.
  void add_to(json::object& explanation) const;
  void print(Output& output) const;

 private:
  whatif::Names names_;
  std::vector<Need> needs_;
  std::optional<std::vector<whatif::Risk>> risks_;
};

}  // namespace failsim::cli
