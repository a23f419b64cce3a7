// The computers of a local cluster as a client sees and controls them. None of this needs quorum.
#pragma once

#include <string>

#include "node/power/power.h"
#include "tools/backend/client/client.h"

namespace failsim::cli {

node::ComputerStatus computer_status(const RunningProcesses& running, NodeId member);
node::ComputerStatus computer_status(const ClusterDirectory& directory, NodeId member);
bool runs_service(const ClusterDirectory& directory, NodeId member);

// Returns when the boot or shutdown of the computer has ended, however long it takes. Throws a
// Failure once a fault has held it up for the client's time limit.
void wait_for_computer(Client& client, NodeId member);

// Begins or schedules a shutdown. Without a delay, it returns when the process has ended.
void shut_down(Client& client, NodeId member, const node::Power::Shutdown& shutdown);
// Returns when the service has stopped.
void stop_service(Client& client, NodeId member);
// Kills the process, or interrupts the boot. Returns the process ID, or 0 if there was no process.
pid_t cut_power(const ClusterDirectory& directory, NodeId member);
// Ends all boots, shutdowns and scheduled shutdowns, which leaves each computer on or off.
void reset_power(Client& client);

}  // namespace failsim::cli
