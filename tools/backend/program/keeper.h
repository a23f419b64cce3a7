// Makes the user's own program follow the guest of a VM (`failsim guest run`).
//
// The program does not move. The keeper starts it when the guest has booted, stops it while the
// guest makes no progress, and kills it when the guest boots again or is turned off. The old
// processes are dead before the new ones start. docs/reference/guest-programs.md has each case.
//
// Only the keeper knows the command. It takes no orders but signals, so no client of the cluster
// can start a program.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/backend/client/client.h"

namespace failsim::cli {

struct GuestProgramOptions {
  std::string vm;
  std::vector<std::string> command;  // "{address}" stands for the VM's loopback address.
  // It gets whole sentences for the user.
  std::function<void(const std::string&)> say;
};

// Returns the program's exit code when it has exited by itself, or was stopped by a signal to this
// process. Throws a Failure if the VM is deleted or the cluster stops.
int run_guest_program(Client& client, const GuestProgramOptions& options);

// Leaves the program to a keeper in the background. Returns when the program has started, or has to
// wait for its guest. The calling process must have no other threads.
void detach_guest_program(Client& client, const GuestProgramOptions& options);

// Sends the program SIGTERM, and kills it after five seconds. Returns when all its processes have
// ended, or returns false at once if the VM has no program.
bool stop_guest_program(Client& client, const std::string& vm);

}  // namespace failsim::cli
