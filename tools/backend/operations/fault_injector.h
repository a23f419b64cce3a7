// Implements control::Faults for the clients of a supervised cluster.
//
// The supervisor of a virtual cluster resolves and performs a whole fault. On real processes, the
// client resolves the target, and sends each node and the supervisor its part. If one of them
// refuses, the other parts are healed. The supervisor keeps the part of a node that is down or
// frozen until that node runs again.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/backend/client/fault_rows.h"

namespace failsim::cli {

// `by` names the caller in lists and events. On real processes, `seed` decides which nodes a
// subset such as "minority" stands for. The client must outlive the result.
std::unique_ptr<control::Faults> faults_of(Client& client, std::string by = "",
                                           std::uint64_t seed = 0);

// `row` is the answer of a virtual cluster's supervisor to the injection of `order`.
control::InjectedFault simulated_fault(const json::object& row, const fault::Order& order,
                                       const ClusterNames& names);

// Networks can be renamed, so only the cluster knows their current names.
ClusterNames names_with_networks(Client& client);
// Returns true if the words of a fault name a network. Other faults need no answer from the
// cluster.
bool needs_network_names(const std::vector<std::string>& words);

}  // namespace failsim::cli
