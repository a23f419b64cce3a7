// What remote clients have asked for, and whether it was there: `failsim coverage` prints it.
#pragma once

#include <string>
#include <vector>

#include "tools/client/directory.h"

namespace failsim::remote {

struct Asked {
  std::string kind;  // cmdlet, class, method, action, parameter, property or resource
  std::string name;
  bool is_there = true;
};

// Counts them in DIR/coverage.json. Any thread of any process may call it. Throws where the
// cluster is strict and one of them is not there.
void note_asked(const cli::ClusterDirectory& directory, const std::vector<Asked>& asked);

}  // namespace failsim::remote
