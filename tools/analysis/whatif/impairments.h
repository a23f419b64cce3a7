// Finds what is wrong with a cluster before anything more is lost. A what-if case counts only the
// groups that it stops, so every verdict is shown together with these findings.
#pragma once

#include <string>
#include <vector>

#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/names.h"

namespace failsim::whatif {

struct Impairments {
  std::size_t running_groups = 0;
  std::size_t down_groups = 0;  // These groups should run, but serve no clients.
  std::vector<std::string> sentences;
};

Impairments impairments_of(const DryRun& cluster, const Names& names);

}  // namespace failsim::whatif
