// Finds out from /proc whether the programs that share a cluster's clock are all blocked.
//
// A program is a process with its descendants and the members of their sessions. The supervisor's
// own threads and descendants always count, because they work for the programs: these are the
// control endpoint, the gateway, and the commands that the nodes run. A thread that waits for a
// processor or a disk is not blocked, so the result does not depend on the machine's load.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "cluster/base/time.h"
#include "storage/posix_file.h"
#include "tools/backend/virtual/program_descriptors.h"

namespace failsim::cli {

// Returns the name of the process as `ps` shows it, or an empty text if it is gone.
std::string name_of_process(pid_t process);

class ProgramWatch {
 public:
  // `watcher` is the thread that reads the program's output and notices its end.
  void add(pid_t program, pid_t watcher);
  void remove(pid_t program);
  bool has_programs() const { return !watchers_.empty(); }
  // Looks for processes that have started or ended, and returns true if there are any.
  bool find_members();
  bool is_in_program(pid_t process) const { return in_programs_.contains(process); }
  // Returns true if the process existed when the members were last sought.
  bool is_known(pid_t process) const { return all_processes_.contains(process); }
  // Returns true if the process is part of a program, of the supervisor or of the sweep.
  bool shares_clock(pid_t process);
  // Returns true for failsim's own processes, whose real timeouts only guard against faults.
  bool is_failsim(pid_t process) const;
  ProgramDescriptors& descriptors() { return descriptors_; }

  // Returns true if there was a moment during the call at which no thread could run.
  bool are_all_blocked();
  // Call it when all are blocked. Returns a wait of a program that may end in real time.
  std::optional<RealWait> real_wait();
  // Returns the thread that last kept the programs from being blocked.
  pid_t last_running() const { return last_running_; }
  pid_t newest_process() const { return in_programs_.empty() ? 0 : *in_programs_.rbegin(); }
  // Returns true if no thread of this process can run, apart from the calling one.
  bool is_blocked(pid_t process);
  // Returns what the programs and their ended children have used, to the nearest clock tick.
  Duration processor_time();

 private:
  struct Known {
    pid_t parent = 0;
    pid_t session = 0;
    // This is its auxiliary vector when it was last seen with the clock. An execve() changes it.
    std::string image_with_clock;
  };
  struct Thread {
    FileDescriptor call_file;   // It stays open, because opening costs more than reading.
    char call[192] = {};        // This is the content of that file.
    std::string harmless_call;  // This content is known to be no wait in real time.
    std::uint64_t look = 0;     // This look has last seen the thread.
  };

  void add_descendants(std::set<pid_t>& processes) const;
  bool can_run(pid_t process, pid_t thread);
  std::string real_wait_of(pid_t process, pid_t thread);
  bool holds_lock_on(const std::string& file) const;
  bool uses_clock(pid_t process);

  std::map<pid_t, pid_t> watchers_;
  std::map<pid_t, Known> all_processes_;
  pid_t listed_until_ = 0;  // All members up to this ID are known.
  std::set<pid_t> in_programs_;
  std::set<pid_t> members_;  // These include the supervisor's descendants.
  std::map<pid_t, Thread> threads_;
  // The last look has found these threads blocked, each with its process, in calls to examine.
  std::vector<std::pair<pid_t, pid_t>> to_examine_;
  std::uint64_t looks_ = 0;
  std::uint64_t swept_at_ = 0;  // This look has last removed the threads that have ended.
  pid_t last_running_ = 0;      // This thread is checked first, which is usually enough.
  ProgramDescriptors descriptors_;
};

}  // namespace failsim::cli
