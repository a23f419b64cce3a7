// The scheduler of Pacemaker, for as many nodes and VMs, which have one size and no rules.
//
// Each figure is the processor time of one run of crm_simulate, in milliseconds; nothing if that is
// not installed, which the report is told.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/benchmark/report.h"

namespace failsim::bench {

// The plan that starts every VM.
std::optional<double> pacemaker_start_ms(std::uint32_t nodes, std::uint32_t vms,
                                         const Report& report);
// The plan when they run, and the first node is lost.
std::optional<double> pacemaker_loss_ms(std::uint32_t nodes, std::uint32_t vms,
                                        const Report& report);

}  // namespace failsim::bench
