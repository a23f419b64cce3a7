// Starts and stops the user's own program in a VM, for the command line and the service sweep.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/backend/client/client.h"

namespace failsim::cli::guest {

struct ProgramOptions {
  std::string vm;
  std::vector<std::string> command;   // "{address}" stands for the VM's loopback address.
  std::string healthcheck = {};       // This is a line for sh, which may have "{address}", too.
  bool restarts = false;              // The program is started again if it fails.
  std::vector<fs::path> shares = {};  // These folders bypass the disk.
  std::optional<std::uint64_t> disk_seed = {};
  bool is_signals_only = false;
  // It gets whole sentences for the user.
  std::function<void(const std::string&)> say = nullptr;
};

// The calling process of these three must have no other thread.

// Returns the program's exit code when it has exited by itself, or was stopped by a signal to this
// process. Throws a Failure if the VM is deleted or the cluster stops.
int run_program(Client& client, const ProgramOptions& options);
// Leaves the program to a keeper in the background. Returns when the program has started, or has to
// wait for its guest.
void detach_program(Client& client, const ProgramOptions& options);
// Runs a command on the network of a node, and returns like run_program().
int run_on_node(Client& client, const std::string& node, const std::vector<std::string>& command,
                const std::function<void(const std::string&)>& say);

// Sends the program SIGTERM, and kills it after five seconds. Returns when all its processes have
// ended, or returns false at once if the VM has no program.
bool stop_program(Client& client, const std::string& vm);

}  // namespace failsim::cli::guest
