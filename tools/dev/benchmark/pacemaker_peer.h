// The baseline for `failsim whatif`: Pacemaker's scheduler, given the same number of nodes and
// equally sized VMs without constraints.
//
// The function returns the CPU time of one run of crm_simulate in milliseconds. If crm_simulate is
// not installed, it notes that in the report and returns nothing.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

// Measures the plan after the first node fails while all VMs run.
std::optional<double> pacemaker_loss_ms(std::uint32_t nodes, std::uint32_t vms,
                                        const Report& report);

}  // namespace failsim::bench
