// Suspends and resumes the live migration of a VM, for the command line and for scenarios.
#pragma once

#include <string>

#include "cluster/migration/job.h"
#include "tools/backend/client/client.h"

namespace failsim::cli {

// Returns the migration once its job has reached the state, and otherwise throws a Failure. Only
// Data Transfer can be suspended, so a suspend waits for the end of Setup.
json::object suspend_or_resume(Client& client, const std::string& vm, RequestedState state);

}  // namespace failsim::cli
