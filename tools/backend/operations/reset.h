// Implements `failsim reset`: heals the faults, starts the stopped members, and has the cluster
// return its database to the state at creation (cluster/apply/reset.h).
#pragma once

#include <cstdint>

#include "tools/backend/client/client.h"

namespace failsim::cli {

struct ResetDone {
  std::uint64_t faults = 0;      // healed
  std::uint64_t nodes = 0;       // started, resumed or let out of quarantine
  std::uint64_t groups = 0;      // deleted, those of VMs included
  std::uint64_t properties = 0;  // restored, including names and the memory of nodes
};

json::object to_json(const ResetDone& done);

// Returns when the reset is complete. If the client's time limit expires first, throws a Failure
// that names what remains.
ResetDone reset_cluster(Client& client);

}  // namespace failsim::cli
