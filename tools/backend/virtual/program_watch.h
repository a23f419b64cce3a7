// Finds out from /proc whether the programs that share a cluster's clock are all blocked.
//
// A program is a process with its descendants and the members of their sessions. The supervisor's
// own threads and descendants always count, because they work for the programs: these are the
// control endpoint, the gateway, and the commands that the nodes run. A thread that waits for a
// processor or a disk is not blocked, so the result does not depend on the machine's load.
#pragma once

#include <map>
#include <set>

#include <sys/types.h>

#include "cluster/base/time.h"

namespace failsim::cli {

class ProgramWatch {
 public:
  // `watcher` is the thread that reads the program's output and notices its end.
  void add(pid_t program, pid_t watcher);
  void remove(pid_t program);
  bool has_programs() const { return !watchers_.empty(); }
  // Looks for processes that have started or ended, and returns true if there are any.
  bool find_members();
  bool is_in_program(pid_t process) const { return in_programs_.contains(process); }

  // Returns true if there was a moment during the call at which no thread could run.
  bool are_all_blocked();
  // Call it when all are blocked. Returns true if a process of a program has a timeout running but
  // does not use the cluster's clock, as is the case with Go programs and static programs.
  bool has_real_timer();
  // Returns true if no thread of this process can run, apart from the calling one.
  bool is_blocked(pid_t process);
  // Returns what the programs and their ended children have used, to the nearest clock tick.
  Duration processor_time();

 private:
  struct Known {
    pid_t parent = 0;
    pid_t session = 0;
    bool uses_clock = false;
  };

  void add_descendants(std::set<pid_t>& processes) const;
  bool can_run(pid_t process, pid_t thread);

  std::map<pid_t, pid_t> watchers_;
  std::map<pid_t, Known> all_processes_;
  pid_t listed_until_ = 0;  // All members up to this ID are known.
  std::set<pid_t> in_programs_;
  std::set<pid_t> members_;  // These include the supervisor's descendants.
  std::set<pid_t> in_timed_call_;
  pid_t last_running_ = 0;  // This thread is checked first, which is usually enough.
};

}  // namespace failsim::cli
