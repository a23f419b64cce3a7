// Performs the supervisor's commands that start and stop computers, on either backend.
#pragma once

#include <string>

#include "tools/backend/backend.h"

namespace failsim::cli {

// tools/backend/client/control.h lists the commands. Throws a Failure for any other.
void perform_machine_command(const BackendHost& host, Backend& backend, const std::string& verb,
                             const json::object& command);

// Returns true if the start mode of the computer's Cluster service is Automatic.
bool starts_service_at_boot(const BackendHost& host, NodeId node);

}  // namespace failsim::cli
