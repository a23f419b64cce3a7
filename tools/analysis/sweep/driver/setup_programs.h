// Gives every run of a sweep the guest programs of --setup, and no others.
//
// A guest program belongs to the cluster, so it outlives the command that has started it. A reset
// to a snapshot boots it again.
#pragma once

#include <map>
#include <string>

#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

class SetupPrograms {
 public:
  // Takes the programs that the cluster has now for those of the set-up.
  void note(const ClusterDirectory& directory) { keepers_ = keepers_of(directory); }
  // Stops the programs that the last run has started. If it has ended one of the set-up, this stops
  // all programs and returns false.
  bool stop_others(const ClusterDirectory& directory) const;
  // Call it after the reset. Throws a Failure if a program does not start in a running VM.
  void wait_until_started(Client& client, std::int64_t since_ns) const;

 private:
  using Keepers = std::map<std::string, ProcessMark>;  // The key is the ID of the VM.

  static Keepers keepers_of(const ClusterDirectory& directory);

  Keepers keepers_;
};

}  // namespace failsim::cli::sweep
