// Runs programs so that none of their processes is left behind, not even a daemon.
//
// A guard process is the subreaper of the program (PR_SET_CHILD_SUBREAPER), so orphans become its
// children. When the program exits or the guard is signalled, the guard kills all its children
// until it has none. In a PID namespace, a second guard is process 1, so that the processes end
// even if both guards are killed.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "storage/posix_file.h"

namespace failsim::cli {

// These are changes to the environment of this process. An empty value removes the variable.
using Environment = std::map<std::string, std::string>;

// Returns the executable file of the program. A name without a slash is sought in PATH.
std::optional<std::filesystem::path> find_program(const std::string& program);
// Throws a usage error unless there is such a file.
void check_program(const std::string& program);

struct Guarding {
  int input = -1;  // Without this descriptor, the standard input is empty.
  bool shares_output =
      false;  // The program prints where this process does, and read() gets nothing.
  bool has_namespaces = false;  // See namespaces.h.
  int held = -1;                // The guard keeps this descriptor until the last process has ended.
};

// Runs a program, and kills it when the object is destroyed or the creating thread ends. The
// program lacks the capabilities to restart the computer and to set its clock.
class GuardedProgram {
 public:
  GuardedProgram(std::vector<std::string> words, const Environment& changes,
                 const Guarding& how = {});
  ~GuardedProgram() { kill(); }
  GuardedProgram(const GuardedProgram&) = delete;
  GuardedProgram& operator=(const GuardedProgram&) = delete;

  pid_t guard() const { return guard_; }
  // This descriptor is readable when read() has something to do.
  int output() const { return output_.get(); }
  // Appends the available output, and returns the exit code once the program has ended.
  std::optional<int> read(std::string& text);
  // Sends SIGTERM to the first process of the program.
  void terminate() const;
  // Returns the unread output when all processes of the program have ended.
  std::string kill();

 private:
  int wait();

  FileDescriptor output_;
  pid_t guard_ = 0;
};

// Returns only in a new process that has a guard. After the last process has ended, also after
// Control-C, the guard calls `clean_up`, and the calling process exits with the new one's status.
// A signal is passed on to the new process, which has a minute to exit.
// There must be no other thread yet.
void continue_under_guard(const std::function<void()>& clean_up);

}  // namespace failsim::cli
