// The variables by which the user's commands find the cluster of their run.
#pragma once

#include "tools/analysis/sweep/program/program.h"
#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

// `folder` is the state directory of the cluster. The Ansible inventory is written there.
Environment environment_for(const Client& client, const fs::path& folder);
void set_computer_name(Environment& environment, const ClusterDirectory& directory);

}  // namespace failsim::cli::sweep
