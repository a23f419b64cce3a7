// Processes named so that a recycled process id is never mistaken for them.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include <sys/types.h>

#include "storage/posix_file.h"
#include "tools/base/json.h"

namespace failsim::cli {

// A process id is reused; together with the start time and the boot of the machine it is not.
struct ProcessMark {
  pid_t pid = 0;
  std::uint64_t start_ticks = 0;  // after boot, field 22 of /proc/PID/stat
  std::string boot_id;
  std::uint64_t pid_namespace = 0;  // This is the inode of the namespace, or 0 if it is unknown.

  bool operator==(const ProcessMark& other) const {
    return pid == other.pid && start_ticks == other.start_ticks && boot_id == other.boot_id;
  }
};

json::object to_json(const ProcessMark& mark);
ProcessMark mark_from_json(const json::object& object);

// The mark of a process that still has a thread that has not exited.
std::optional<ProcessMark> mark_of(pid_t pid);
bool is_alive(const ProcessMark& mark);
// The mark is from another PID namespace, as in a VM's program, so the process may well be alive.
bool is_hidden(const ProcessMark& mark);
// It exists and does nothing: SIGSTOP.
bool is_stopped(const ProcessMark& mark);
// The process is alive, and neither stopped nor ending.
bool can_run(const ProcessMark& mark);
// The process is alive, but it was killed or has begun to exit. A slow disk can keep it so.
bool is_ending(const ProcessMark& mark);

// Returns a descriptor that becomes readable when the process has ended. It is -1 if the process is
// gone, or if the kernel has no pidfd.
FileDescriptor descriptor_of(const ProcessMark& mark);
// Sends the signal to that very process; false if it is gone.
bool send_signal(const ProcessMark& mark, int signal);
// Returns when the process has ended (it may still wait to be reaped); false after `limit`.
bool wait_until_gone(const ProcessMark& mark, std::chrono::milliseconds limit);

}  // namespace failsim::cli
