// Runs programs so that none of their processes is left behind, not even a daemon.
//
// A guard process is the subreaper of the program (PR_SET_CHILD_SUBREAPER), so orphans become its
// children. When the program exits or the guard is signalled, the guard kills all its children
// until it has none.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace failsim::cli::sweep {

// Changes to the environment of this process. An empty value removes the variable.
using Environment = std::map<std::string, std::string>;

// Returns the list in this environment variable, with `value` as its first item.
std::string in_front_of(const char* variable, const std::string& value, char separator);

struct ProgramEnd {
  std::optional<int> exit;  // 128 plus the number of a signal; nothing if the time limit expired
  std::chrono::milliseconds limit{0};
  std::chrono::milliseconds duration{0};
  std::string output;  // the end of standard output and standard error
};

// Returns the executable file of the program. A name without a slash is sought in PATH.
std::optional<std::filesystem::path> find_program(const std::string& program);
// Throws a usage error unless there is such a file.
void check_program(const std::string& program);

// Runs the program without standard input. `meanwhile` is called every few milliseconds. Any thread
// may call this.
ProgramEnd run_program(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit,
                       const std::function<void()>& meanwhile = nullptr);

// Returns only in a new process that has a guard. After the last process has ended, also after
// Control-C, the guard calls `clean_up`, and the calling process exits with the new one's status.
// There must be no other thread yet.
void continue_under_guard(const std::function<void()>& clean_up);

// Returns the output without the escape sequences of terminals, as valid UTF-8.
std::string printable(const std::string& output);
// Returns the last line that is not blank, shortened for a message.
std::string last_line_of(const std::string& output);

}  // namespace failsim::cli::sweep
