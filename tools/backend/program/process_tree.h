// Runs programs so that none of their processes is left behind, not even a daemon.
//
// A guard process is the subreaper of the program (PR_SET_CHILD_SUBREAPER), so orphans become its
// children. When the program exits or the guard is signalled, the guard kills all its children
// until it has none.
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

// Returns the environment of this process with the changes, as NAME=VALUE.
std::vector<std::string> variables_with(const Environment& changes);

inline constexpr int kExitCannotRun = 126;
// `status` is that of waitpid(). A signal counts as 128 plus its number.
int exit_code_in(int status);
// A process with this name belongs to the cluster, so the guard of a program leaves it running.
inline constexpr char kDetachedName[] = "failsim-guest";
enum class Detached : bool { kKilled, kSpared };
// Kills and reaps the children of this thread until it has none. The process must be a subreaper.
void kill_descendants(Detached detached = Detached::kKilled);

// Runs a program, and kills it when the object is destroyed or the creating thread ends. The
// program lacks the capabilities to restart the computer and to set its clock. Without the
// descriptor `input`, its standard input is empty.
class GuardedProgram {
 public:
  GuardedProgram(std::vector<std::string> words, const Environment& changes, int input = -1);
  ~GuardedProgram() { kill(); }
  GuardedProgram(const GuardedProgram&) = delete;
  GuardedProgram& operator=(const GuardedProgram&) = delete;

  pid_t guard() const { return guard_; }
  // This descriptor is readable when read() has something to do.
  int output() const { return output_.get(); }
  // Appends the available output, and returns the exit code once the program has ended.
  std::optional<int> read(std::string& text);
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
