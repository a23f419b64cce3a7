#include "tools/backend/program/process_tree.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <sstream>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/system_calls.h"
#include "storage/posix_file.h"
#include "tools/backend/program/host_capabilities.h"
#include "tools/backend/script_programs.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

constexpr int kExitBySignal = 128;

sigset_t guard_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGINT, SIGTERM}) sigaddset(&signals, signal);
  // Linux queues a blocked signal even if it is ignored, as SIGHUP is under nohup.
  struct sigaction hangup = {};
  ::sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler != SIG_IGN) sigaddset(&signals, SIGHUP);
  return signals;
}

void set_signal_mask(const sigset_t& signals) {
  ::sigprocmask(SIG_SETMASK, &signals, nullptr);
}

// The guard of a program is forked from a process with threads, so it must not allocate memory.
bool is_detached(pid_t process) {
  std::array<char, 32> text = {};
  std::snprintf(text.data(), text.size(), "/proc/%d/comm", process);
  const FileDescriptor file(::open(text.data(), O_RDONLY | O_CLOEXEC));
  const ssize_t got = ::read(file.get(), text.data(), text.size());
  return got == sizeof kDetachedName &&
         std::string_view(text.data(), sizeof kDetachedName - 1) == kDetachedName;
}

// Returns false if there was none to kill.
bool kill_children(Detached detached) {
  bool has_killed = false;
  std::array<char, 16384> list;
  const FileDescriptor file(::open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC));
  const ssize_t got = ::read(file.get(), list.data(), list.size());
  const char* const end = list.data() + std::max<ssize_t>(got, 0);
  for (const char* at = list.data(); at < end;) {
    pid_t child = 0;
    at = std::from_chars(at, end, child).ptr;
    if (at++ == end || child <= 0) continue;  // A number at the very end is incomplete.
    if (detached == Detached::kSpared && is_detached(child)) continue;
    ::kill(child, SIGKILL);
    has_killed = true;
  }
  return has_killed;
}

// Passes the signal on, and gives the child a minute to exit. A later signal ends the wait.
void let_child_finish(pid_t child, int signal) {
  using namespace std::chrono_literals;
  const auto began = std::chrono::steady_clock::now();
  const sigset_t signals = guard_signals();
  const timespec pause{1, 0};
  ::kill(child, signal);
  siginfo_t ended = {};
  while (::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOHANG | WNOWAIT) == 0 &&
         ended.si_pid == 0) {
    const int next = ::sigtimedwait(&signals, nullptr, &pause);
    // One Control-C arrives twice: from the terminal, and from the parent.
    const bool is_repeated = next > 0 && next != SIGCHLD;
    if (std::chrono::steady_clock::now() - began > (is_repeated ? 1s : 60s)) return;
  }
}

enum class Guarded : std::uint8_t { kProgram, kOwnProcess };

// Returns the exit status of the child, or that of the signal which interrupted the wait.
int guard(pid_t child, Guarded guarded) {
  const sigset_t signals = guard_signals();
  std::optional<int> result;
  while (!result) {
    const int signal = ::sigwaitinfo(&signals, nullptr);
    if (signal > 0 && signal != SIGCHLD) {
      result = kExitBySignal + signal;
      if (guarded == Guarded::kOwnProcess) let_child_finish(child, signal);
      ::kill(child, SIGKILL);
    }
    int status = 0;
    for (pid_t ended = 0; !result && (ended = ::waitpid(-1, &status, WNOHANG)) > 0;) {
      if (ended == child) result = exit_code_in(status);
    }
  }
  kill_descendants(guarded == Guarded::kProgram ? Detached::kSpared : Detached::kKilled);
  return *result;
}

[[noreturn]] void forward_signals_to(pid_t child) {
  const sigset_t signals = guard_signals();
  int status = 0;
  while (::waitpid(child, &status, WNOHANG) == 0) {
    const int signal = ::sigwaitinfo(&signals, nullptr);
    if (signal > 0 && signal != SIGCHLD) ::kill(child, signal);
  }
  ::_exit(exit_code_in(status));
}

pid_t fork_with_death_signal(int signal) {
  const pid_t child = ::fork();
  if (child < 0) fail_errno("Starting a process failed", "Check the process limit.");
  if (child == 0) ::prctl(PR_SET_PDEATHSIG, signal);
  return child;
}

[[noreturn]] void exit_without_running(std::string_view message) {
  ::_exit(::write(STDERR_FILENO, message.data(), message.size()) < 0 ? kExitFailed
                                                                     : kExitCannotRun);
}

// The end of `output` tells the parent that the guard has exited.
[[noreturn]] void guard_program(char* const* words, char* const* environment, int input, int output,
                                pid_t parent) {
  ::setsid();
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::dup2(input < 0 ? ::open("/dev/null", O_RDONLY) : input, STDIN_FILENO);
  close_descriptors_from(STDERR_FILENO + 1);
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::_exit(kExitCannotRun);
  if (const pid_t child = ::fork())
    ::_exit(child < 0 ? kExitCannotRun : guard(child, Guarded::kProgram));
  ::setpgid(0, 0);  // `kill 0` in a script must not reach the guard.
  if (!drop_host_capabilities())
    exit_without_running(
        "The program was not started, because its privileges cannot be dropped.\n");
  execute(words, environment, Lookup::kAsInShell);
  exit_without_running("The program or its interpreter cannot be started.\n");
}

bool is_executable(const fs::path& file) {
  std::error_code absent;
  return fs::is_regular_file(file, absent) && ::access(file.c_str(), X_OK) == 0;
}

}  // namespace

std::vector<std::string> variables_with(const Environment& changes) {
  std::vector<std::string> variables;
  for (char** at = environ; *at != nullptr; ++at) {
    const std::string variable = *at;
    if (!changes.contains(variable.substr(0, variable.find('=')))) variables.push_back(variable);
  }
  for (const auto& [name, value] : changes) {
    if (!value.empty()) variables.push_back(std::string(name).append("=").append(value));
  }
  return variables;
}

int exit_code_in(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : kExitBySignal + WTERMSIG(status);
}

void kill_descendants(Detached detached) {
  while (kill_children(detached) && ::waitpid(-1, nullptr, __WALL) > 0) {
  }
}

std::optional<fs::path> find_program(const std::string& program) {
  if (program.find('/') != std::string::npos) {
    return is_executable(program) ? std::optional<fs::path>(program) : std::nullopt;
  }
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "" : path);
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (is_executable(fs::path(folder) / program)) return fs::path(folder) / program;
  }
  return std::nullopt;
}

void check_program(const std::string& program) {
  if (find_program(program)) return;
  const std::string name = "\"" + as_one_line(program) + "\"";
  std::error_code absent;
  if (program.find('/') != std::string::npos) {
    if (!fs::exists(program, absent)) fail_usage("The command " + name + " does not exist.", "");
    fail_usage("The command " + name + " is not executable.",
               "Name its interpreter first, such as pwsh or python3.");
  }
  if (program == "pwsh")
    fail_usage("The command " + name + " is not on the PATH.", kInstallPowerShell);
  fail_usage("The command " + name + " is not on the PATH.",
             fs::exists(program, absent)
                 ? "For the file in this directory, write " + shell_word("./" + program) + "."
                 : "");
}

GuardedProgram::GuardedProgram(std::vector<std::string> words, const Environment& changes,
                               int input) {
  std::vector<std::string> variables = variables_with(changes);
  const std::vector<char*> arguments = pointers_to(words);
  const std::vector<char*> environment = pointers_to(variables);
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) fail_errno("Opening a pipe failed", "Try again.");
  output_ = FileDescriptor(ends[0]);
  const FileDescriptor written(ends[1]);
  ::fcntl(output_.get(), F_SETFL, O_NONBLOCK);
  const pid_t parent = ::getpid();
  // The guard starts with its signals blocked, so that it cannot miss an early kill().
  const sigset_t signals = guard_signals();
  sigset_t before;
  ::pthread_sigmask(SIG_BLOCK, &signals, &before);
  guard_ = ::fork();
  if (guard_ == 0)
    guard_program(arguments.data(), environment.data(), input, written.get(), parent);
  set_signal_mask(before);
  if (guard_ < 0) fail_errno("Starting " + words.front() + " failed", "Check the process limit.");
}

std::optional<int> GuardedProgram::read(std::string& text) {
  std::array<char, 65536> buffer;
  const ssize_t got = ::read(output_.get(), buffer.data(), buffer.size());
  if (got > 0) text.append(buffer.data(), static_cast<std::size_t>(got));
  return got == 0 ? std::optional(wait()) : std::nullopt;
}

std::string GuardedProgram::kill() {
  std::string rest;
  if (guard_ <= 0 || ::kill(guard_, SIGTERM) != 0) return rest;
  wait();
  std::array<char, 65536> buffer;
  for (ssize_t got = 0; (got = ::read(output_.get(), buffer.data(), buffer.size())) > 0;)
    rest.append(buffer.data(), static_cast<std::size_t>(got));
  return rest;
}

int GuardedProgram::wait() {
  int status = 0;
  while (::waitpid(guard_, &status, 0) < 0 && errno == EINTR) {
  }
  guard_ = 0;
  return exit_code_in(status);
}

void continue_under_guard(const std::function<void()>& clean_up) {
  std::cout << std::flush;
  const sigset_t signals = guard_signals();
  sigset_t before;
  ::signal(SIGCHLD, SIG_DFL);
  ::sigprocmask(SIG_BLOCK, &signals, &before);
  // This process cannot be the guard, because it may have inherited children through exec.
  if (const pid_t guarding = fork_with_death_signal(SIGTERM)) forward_signals_to(guarding);
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t child = fork_with_death_signal(SIGKILL);
  if (child == 0) return set_signal_mask(before);
  ::setsid();  // The guard has to survive a SIGKILL of the process group.
  const int status = guard(child, Guarded::kOwnProcess);
  clean_up();
  ::_exit(status);
}

}  // namespace failsim::cli
