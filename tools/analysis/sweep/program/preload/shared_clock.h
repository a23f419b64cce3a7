// The cluster's clock, as the preloaded library sees it.
//
// The library replaces the clocks, timed waits and timers of the C library in the user's program.
// Its code may run in signal handlers and in allocators, so it never allocates memory. Without the
// variable FAILSIM_CLOCK, every function behaves like the one that it replaces.
#pragma once

#include <atomic>
#include <cerrno>
#include <cstdint>
#include <ctime>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/time.h>

#include "tools/analysis/sweep/program/preload/original.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::preload {

using Nanoseconds = std::int64_t;

inline constexpr Nanoseconds kMicrosecond = 1000;
inline constexpr Nanoseconds kMillisecond = 1000 * kMicrosecond;
inline constexpr Nanoseconds kSecond = 1000 * kMillisecond;
// Longer times are cut to this, so that the sum of two times cannot overflow.
inline constexpr Nanoseconds kLongest = INT64_MAX / 2 - kSecond;

Nanoseconds nanoseconds_in(const timespec& time);
Nanoseconds nanoseconds_in(const timeval& time);
timespec as_timespec(Nanoseconds time);
timeval as_timeval(Nanoseconds time);
bool is_valid(const timespec* time);

// It runs when the library is loaded. The constructor of another library may need it earlier.
void attach();
bool is_attached();
// Returns false for the clocks that count processor time.
bool is_virtual(clockid_t clock);
// Timed locks support only these two clocks.
inline bool is_clock_of_locks(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC;
}
// All deadlines in the library are on this clock.
Nanoseconds now();
Nanoseconds time_on(clockid_t clock);
Nanoseconds deadline_at(clockid_t clock, const timespec& time);
Nanoseconds deadline_after(const timespec& duration);
Nanoseconds real_now(clockid_t clock = CLOCK_MONOTONIC);
// Converts a time of a real clock to the real CLOCK_REALTIME.
timespec on_real_wall_clock(clockid_t clock, const timespec& time);

// Returns a message of a program about this time of the library's clock.
lockstep::Message message_at(lockstep::Verb verb, Nanoseconds deadline);

// The following functions preserve errno, and are no cancellation points.

// Opens a connection to the backend and sends the message. If `signal` is not 0, the kernel sends
// it to this thread when the reply comes or the cluster is reset. Returns -1 if that fails.
int begin_wait(const lockstep::Message& message, int signal = 0);
// Sends a message whose reply comes at once. Returns false if the backend cannot be reached.
bool ask_backend(const lockstep::Message& message, lockstep::Reply& reply);
// Sends the message with a copy of the descriptor, and with the address if there is one.
void report_descriptor(lockstep::Message message, int file, const sockaddr* address = nullptr,
                       socklen_t size = 0);
// Cancels the wait, also if a child has inherited the connection.
void end_wait(int connection);

}  // namespace failsim::preload
