// The supervisor's commands that start and stop computers, on either backend.
#pragma once

#include <string>

#include "tools/backend/backend.h"

namespace failsim::cli {

// Returns the order in the form of the supervisor's protocol (tools/backend/client/control.h).
json::object machine_command(const control::MachineOrder& order);
bool is_machine_command(const std::string& verb);
// Performs such a command. Throws a Failure for any other.
void perform_machine_command(const BackendHost& host, Backend& backend, const std::string& verb,
                             const json::object& command);

// Returns true if the start mode of the computer's Cluster service is Automatic.
bool starts_service_at_boot(const BackendHost& host, NodeId node);

}  // namespace failsim::cli
