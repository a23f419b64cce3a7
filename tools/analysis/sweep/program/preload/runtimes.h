// Separates a language runtime's own use of time from that of the program which it runs.
//
// The garbage collector and the compiler of .NET measure themselves and wait for each other, and
// the threads of Python wait for the interpreter's lock. In virtual time they would stall, or would
// let time pass by an amount that depends on the machine's load.
#pragma once

#include "tools/analysis/sweep/program/preload/shared_clock.h"

namespace failsim::preload {

enum class ThreadRole : std::uint8_t { kNotDotnet, kProgram, kTimers, kPoolWorker, kHousekeeping };

// Looks for the native code of the runtimes. It takes the loader's lock, so it must not run in a
// signal handler.
void find_runtimes();
// These return true if the code address is in the native code of that runtime.
bool is_in_dotnet(void* address);
bool is_in_python(void* address);
ThreadRole role_of_this_thread();

// .NET gets real time from CLOCK_MONOTONIC. It also adds the program's timeouts to that
// time, so runtime_deadline_at() converts the sum by this thread's last reading.
Nanoseconds read_clock_for_runtime();
Nanoseconds runtime_deadline_at(const timespec& time);

}  // namespace failsim::preload
