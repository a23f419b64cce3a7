// Stops all descendants of a process, and continues them later, without their noticing.
//
// Each thread is held with ptrace, so it gets no signal and its parent is not told. A thread that
// cannot be traced, such as one under a debugger, gets SIGSTOP instead. Nothing here waits: a
// thread that is blocked on its disk stops when its request has been answered.
//
// The root must be a subreaper, so that no daemon leaves the tree. One thread has to make all
// calls.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include <sys/types.h>

namespace failsim::cli::guest {

// A parent comes before its children.
std::vector<pid_t> descendants_of(pid_t root);

class TreePause {
 public:
  // The root itself goes on running.
  explicit TreePause(pid_t root) : root_(root) {}

  void begin();
  void end();
  // Takes a status that waitpid() has reported for another task than the root.
  void take(pid_t thread, int status);
  // A thread may have forked before it stopped, so call this after the statuses.
  void complete();

 private:
  const pid_t root_;
  bool is_paused_ = false;
  // Once a traced thread has stopped, the value is the signal that it was about to get, or 0.
  std::map<pid_t, std::optional<int>> traced_;
  std::vector<pid_t> signalled_;
};

}  // namespace failsim::cli::guest
