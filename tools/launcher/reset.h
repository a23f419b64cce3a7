// Brings a running cluster back to what it was after its birth, by requests that anybody may make.
//
// What a cluster cannot take back stays: its members and witness, its events and tasks, the clock
// of its policies.
#pragma once

#include <cstdint>

#include "tools/client/client.h"

namespace failsim::cli {

struct ResetDone {
  std::uint64_t faults = 0;      // healed
  std::uint64_t nodes = 0;       // started, resumed or let out of quarantine
  std::uint64_t groups = 0;      // deleted, those of VMs included
  std::uint64_t properties = 0;  // written
};

// Returns when nothing is left to do. After the limit of the client that is a Failure, which says
// what.
ResetDone reset_cluster(Client& client);

}  // namespace failsim::cli
