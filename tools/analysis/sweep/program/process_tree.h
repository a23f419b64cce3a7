// Runs programs so that none of their processes is left behind, not even a daemon.
//
// A guard process is the subreaper of the program (PR_SET_CHILD_SUBREAPER), so orphans become its
// children. When the program exits or the guard is signalled, the guard kills all its children
// until it has none.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "storage/posix_file.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// Returns the list in this environment variable, with `value` as its first item.
std::string in_front_of(const char* variable, const std::string& value, char separator);

// Returns the executable file of the program. A name without a slash is sought in PATH.
std::optional<std::filesystem::path> find_program(const std::string& program);
// Throws a usage error unless there is such a file.
void check_program(const std::string& program);

// Runs a program, and kills it when the object is destroyed or the creating thread ends. The
// program lacks the capability to set the computer's clock.
class GuardedProgram {
 public:
  // Without the descriptor `input`, the standard input is empty.
  GuardedProgram(std::vector<std::string> words, const Environment& changes, int input = -1);
  ~GuardedProgram() { kill(); }
  GuardedProgram(const GuardedProgram&) = delete;
  GuardedProgram& operator=(const GuardedProgram&) = delete;

  pid_t guard() const { return guard_; }
  // This descriptor is readable when read() has something to do.
  int output() const { return output_.get(); }
  // Appends the available output, and returns the exit code once the program has ended.
  std::optional<int> read(std::string& text);
  // Returns when all processes of the program have ended.
  void kill();

 private:
  int wait();

  FileDescriptor output_;
  pid_t guard_ = 0;
};

// Runs one of the sweep's own programs in real time, without input. Any thread may call this.
ProgramEnd run_program(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit);

// Returns only in a new process that has a guard. After the last process has ended, also after
// Control-C, the guard calls `clean_up`, and the calling process exits with the new one's status.
// A signal is passed on to the new process, which has a minute to exit.
// There must be no other thread yet.
void continue_under_guard(const std::function<void()>& clean_up);

// Returns the output without the escape sequences of terminals, as valid UTF-8.
std::string printable(const std::string& output);
// Returns the last line that is not blank, shortened for a message.
std::string last_line_of(const std::string& output);

}  // namespace failsim::cli::sweep
