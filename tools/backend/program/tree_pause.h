// Stops all descendants of a process, and continues them later.
//
// A process can fork while its signal is on the way. The tree is therefore searched again until
// every thread in it has stopped. The root must be a subreaper, so that no daemon leaves the tree.
#pragma once

#include <set>
#include <vector>

#include <sys/types.h>

namespace failsim::cli {

class TreePause {
 public:
  // Sends the first signals. The root itself goes on running.
  explicit TreePause(pid_t root) : root_(root) { complete(); }

  // Stops the processes that have appeared since. The caller repeats this while the pause lasts.
  void complete();
  // Continues the processes, apart from those that the program itself had stopped.
  void end() const;

 private:
  // Returns true if all threads below the process have stopped.
  bool stop_children_of(pid_t process);

  pid_t root_;
  std::set<pid_t> seen_;
  std::vector<pid_t> signalled_;  // A parent comes before its children.
  bool is_complete_ = false;
};

}  // namespace failsim::cli
