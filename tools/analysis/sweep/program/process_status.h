// Reads from /proc what a process and its descendants are doing. They may end at any moment.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include <sys/types.h>

namespace failsim::cli::sweep {

// It includes the descendants that have ended.
std::chrono::milliseconds processor_time_of_tree(pid_t root);

struct PipeReader {
  std::string program;    // This is the name of its executable file.
  std::size_t bytes = 0;  // It has asked for this many.
};

// Returns a process that is blocked in reading the pipe with this inode number.
std::optional<PipeReader> find_pipe_reader(pid_t root, ino_t pipe);
// Returns true if a process waits for the pipe with poll, select or epoll, as ssh and Node.js do.
bool is_pipe_polled(pid_t root, ino_t pipe);
// Returns false if the kernel hides the system calls of this child, and so every reader.
bool shows_system_calls(pid_t child);

}  // namespace failsim::cli::sweep
