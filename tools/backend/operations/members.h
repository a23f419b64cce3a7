// Creates and retires the databases and processes of members, after the cluster has changed them.
#pragma once

#include "tools/backend/client/client.h"

namespace failsim::cli {

// Implements control::Cluster::admit_members().
void admit_members(Client& client, const std::string& asked_for);

}  // namespace failsim::cli
