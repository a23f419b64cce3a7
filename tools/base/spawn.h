// Starts other programs. Every program is executed by execute(), which tests/lint checks.
#pragma once

#include <string>
#include <vector>

#include <unistd.h>

#include "cluster/base/error.h"
#include "tools/base/files.h"

namespace failsim::cli {

enum class Lookup : bool { kExactPath, kAsInShell };

// Raises the soft limit on open files, usually 1,024, to the hard one. Only the children of spawn()
// and run_and_capture() keep it, because other programs may use select(), which needs the low one.
void raise_open_file_limit();

// Replaces this process with the program `words[0]`, in which no signal is blocked. It returns only
// on failure, with errno set. It is safe between fork and exec.
void execute(char* const* words, char* const* environment = environ,
             Lookup lookup = Lookup::kExactPath);
// Returns a list for execute(), which points into `texts`.
std::vector<char*> pointers_to(const std::vector<std::string>& texts);

struct ChildSetup {
  // These are descriptors. With -1, the stream is /dev/null.
  int output = -1;
  int errors = -1;
  bool has_own_session = false;  // If it is set, Control-C does not reach the child.
  std::vector<std::string> added_variables = {};  // Each is NAME=VALUE.
};
// Starts a child that can outlive this process, from any thread. The program is looked up in PATH,
// and reads /dev/null. The caller has to reap the child.
Result<pid_t> start_program(const std::vector<std::string>& command, const ChildSetup& setup);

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

// Returns the path of `failsim` in this build or installation.
std::string command_line_program();

// "exited with status 74" or "was killed by signal 9", of a status of waitpid.
std::string describe_end(int status);

}  // namespace failsim::cli
