// Starting a child that cannot outlive its parent.
#pragma once

#include <string>
#include <vector>

#include <sys/types.h>

#include "cluster/base/error.h"
#include "tools/base/files.h"

namespace failsim::cli {

inline constexpr int kInheritedListener = 3;

struct Place {
  int network = -1;
  int listener = -1;
};

// Runs the command with its output appended to the log file, in a process group of its own; it is
// killed when the calling thread's process dies. To be called from the main thread only, because
// the kernel ties the child to the thread that forked it.
//
// The child inherits `listener` as descriptor kInheritedListener, and runs in the network namespace
// of `network`; where these are -1, in that of the caller and without one. It reads the descriptor
// `input`, unless that is -1.
pid_t spawn(const std::vector<std::string>& command, const fs::path& log, Place place = {},
            int input = -1);

struct Finished {
  bool has_succeeded = false;
  std::string printed;  // both output streams
};
// Runs the command to its end, from any thread. It reads the descriptor `input`, unless that is -1.
Result<Finished> run_and_capture(const std::vector<std::string>& command, Place place = {},
                                 int input = -1);

// Runs the command to its end; what it printed is the reason if it fails. `what` begins that
// Failure's sentence, and `next` says what to do.
void run_to_end(const std::vector<std::string>& command, const std::string& what,
                const std::string& next);

// "exited with status 74" or "was killed by signal 9", of a status of waitpid.
std::string describe_end(int status);

}  // namespace failsim::cli
