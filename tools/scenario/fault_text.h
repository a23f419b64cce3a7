// Reads, writes and completes the fault of a `fault` step.
#pragma once

#include <string>

#include "cluster/fault/order.h"

namespace failsim::scenario {

// Accepts the quoting of a shell, and rejects a power failure with evidence=reported.
Result<fault::Order> parse_fault(const std::string& text, const ClusterNames& names = {});
// Returns the line that parse_fault reads back to the same fault.
std::string fault_text(const fault::Order& order);
// Returns the fault that a runner injects. Nothing reports a power failure to the other nodes.
fault::Order fault_to_inject(fault::Order order);

}  // namespace failsim::scenario
