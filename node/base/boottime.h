// The clock of a node process.
#pragma once

#include <cstdint>

#include "cluster/base/time.h"

namespace failsim::node {

// Returns CLOCK_BOOTTIME, plus any drift. The result never decreases.
Time boottime_now();

// The functions below serve only the fault clock-drift.

// From now on, the clock gains `ppm` millionths, or loses them if `ppm` is negative. It keeps what
// it has gained so far.
void set_clock_drift(std::int64_t ppm);
// Returns the kernel's clock.
Time true_boottime_now();
// Returns the kernel's time at which this process will read `at`.
Time true_boottime_of(Time at);

}  // namespace failsim::node
