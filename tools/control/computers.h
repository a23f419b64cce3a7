// Starts and stops the computers of members, and their Cluster services. None of this needs quorum,
// and none of it protects the quorum: nodes.h has the operations that users call.
#pragma once

#include "tools/control/cluster.h"

namespace failsim::control {

// Begins to start the member. Unless it starts as usual, a process that runs is ended first. If the
// computer is on, only its Cluster service is started.
Task<> begin_start(Cluster& cluster, NodeId member, Start how, bool boots);
// Waits for the boot, and returns the process once it responds, with or without quorum.
Task<Process> wait_until_served(Cluster& cluster, NodeId member);
// Performs these two steps, without the time of a boot.
Task<Process> start_at_once(Cluster& cluster, NodeId member, Start how);
// Throws if the Cluster service of a member that was just started has ended.
void require_started(const Cluster& cluster, NodeId member);

// Begins or schedules a shutdown. Without a delay, it returns when the process has ended.
Task<> shut_down(Cluster& cluster, NodeId member, node::Power::Shutdown shutdown);
// Returns when the service has stopped.
Task<> stop_service(Cluster& cluster, NodeId member, bool protects_quorum);
// Sends the signal to each member, and returns when their processes have ended.
Task<> end_processes(Cluster& cluster, std::vector<NodeId> members, Signal signal);
// Kills the process, or interrupts the boot. Returns the process ID, or 0 if there was no process.
Task<int> cut_power(Cluster& cluster, NodeId member);
// Ends all boots, shutdowns and scheduled shutdowns, which leaves each computer on or off.
Task<> reset_power(Cluster& cluster);

// Returns the cluster's time limit for a message.
std::string time_limit_text(const Cluster& cluster);

}  // namespace failsim::control
