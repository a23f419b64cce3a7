// Records which Windows features remote clients have requested, and whether failsim simulates them.
// `failsim coverage` prints the result.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::remote {

struct Asked {
  std::string kind;  // cmdlet, class, method, action, parameter, property or resource
  std::string name;
  bool is_there = true;
};

// Counts the requests in DIR/coverage.json. Safe to call from any thread of any process. Throws if
// the cluster runs in strict mode and one of the features is not simulated.
void note_asked(const cli::ClusterDirectory& directory, const std::vector<Asked>& asked);

// Records a call that has failed because it is not simulated, such as "cmdlet Get-ADUser", if the
// cluster belongs to a sweep or a single run.
void note_missing_command(const cli::ClusterDirectory& directory, const std::string& call);

}  // namespace failsim::remote
