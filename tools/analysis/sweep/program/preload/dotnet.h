// Separates the .NET runtime's own use of time from that of the program which it runs.
//
// The garbage collector and the compiler measure themselves and wait for each other. In virtual
// time they would stall, or would let time pass by an amount that depends on the machine's load.
#pragma once

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {

enum class ThreadRole : std::uint8_t { kNotDotnet, kProgram, kTimers, kPoolWorker, kHousekeeping };

// Looks for the runtime's native library. It takes the loader's lock, so it must not run in a
// signal handler.
void find_runtime();
// Returns true if this code address is in the runtime's native library.
bool is_in_runtime(void* address);
ThreadRole role_of_this_thread();

// The runtime gets real time from CLOCK_MONOTONIC. It also adds the program's timeouts to that
// time, so runtime_deadline_at() converts the sum by this thread's last reading.
Nanoseconds read_clock_for_runtime();
Nanoseconds runtime_deadline_at(const timespec& time);

}  // namespace failsim::preload
