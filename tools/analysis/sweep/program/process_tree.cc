#include "tools/analysis/sweep/program/process_tree.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <sstream>

#include <boost/algorithm/string/trim.hpp>
#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/system_calls.h"
#include "storage/posix_file.h"
#include "tools/analysis/sweep/program/clock_capability.h"
#include "tools/backend/script_programs.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {
namespace {

constexpr int kExitCannotRun = 126;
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

int exit_code_in(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : kExitBySignal + WTERMSIG(status);
}

void set_signal_mask(const sigset_t& signals) {
  ::sigprocmask(SIG_SETMASK, &signals, nullptr);
}

// The guard of a program is forked from a process with threads, so it must not allocate memory.
// Returns false if the kernel does not list children.
bool kill_children() {
  std::array<char, 16384> list;
  const FileDescriptor file(::open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC));
  const ssize_t got = ::read(file.get(), list.data(), list.size());
  const char* const end = list.data() + std::max<ssize_t>(got, 0);
  for (const char* at = list.data(); at < end;) {
    pid_t child = 0;
    at = std::from_chars(at, end, child).ptr;
    if (at++ < end && child > 0) ::kill(child, SIGKILL);  // A number at the very end is incomplete.
  }
  return got >= 0;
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

// Returns the exit status of the child, or that of the signal which interrupted the wait.
int guard(pid_t child, bool lets_finish = false) {
  const sigset_t signals = guard_signals();
  std::optional<int> result;
  while (!result) {
    const int signal = ::sigwaitinfo(&signals, nullptr);
    if (signal > 0 && signal != SIGCHLD) {
      result = kExitBySignal + signal;
      if (lets_finish) let_child_finish(child, signal);
      ::kill(child, SIGKILL);
    }
    int status = 0;
    for (pid_t ended = 0; !result && (ended = ::waitpid(-1, &status, WNOHANG)) > 0;) {
      if (ended == child) result = exit_code_in(status);
    }
  }
  while (kill_children() && ::waitpid(-1, nullptr, 0) > 0) {
  }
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

[[noreturn]] void guard_program(char* const* words, char* const* environment, int input, int output,
                                pid_t parent) {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::_exit(kExitCannotRun);
  ::setsid();
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::dup2(input < 0 ? ::open("/dev/null", O_RDONLY) : input, STDIN_FILENO);
  close_descriptors_from(STDERR_FILENO + 1);
  const pid_t child = ::fork();
  if (child != 0) ::_exit(child < 0 ? kExitCannotRun : guard(child));
  ::setpgid(0, 0);  // `kill 0` in a script must not reach the guard.
  sigset_t none;
  sigemptyset(&none);
  set_signal_mask(none);
  if (!drop_clock_capability())
    exit_without_running("The program was not started, because CAP_SYS_TIME cannot be dropped.\n");
  ::execvpe(words[0], words, environment);
  exit_without_running("The program or its interpreter cannot be started.\n");
}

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

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
  return pointers;
}

bool is_executable(const fs::path& file) {
  std::error_code absent;
  return fs::is_regular_file(file, absent) && ::access(file.c_str(), X_OK) == 0;
}

}  // namespace

std::string in_front_of(const char* variable, const std::string& value, char separator) {
  const char* const present = std::getenv(variable);
  return present == nullptr || *present == '\0' ? value : value + separator + present;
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

void GuardedProgram::kill() {
  if (guard_ > 0 && ::kill(guard_, SIGTERM) == 0) wait();
}

int GuardedProgram::wait() {
  int status = 0;
  while (::waitpid(guard_, &status, 0) < 0 && errno == EINTR) {
  }
  guard_ = 0;
  return exit_code_in(status);
}

ProgramEnd run_program(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point began = Clock::now();
  ProgramEnd end;
  end.limit = limit;
  GuardedProgram program(words, environment);
  while (!end.exit && end.duration < limit && end.output.size() <= kMostOutputBytes) {
    pollfd readable{program.output(), POLLIN, 0};
    ::poll(&readable, 1, static_cast<int>((limit - end.duration).count()));
    end.exit = program.read(end.output);
    end.duration = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
  }
  if (!end.exit) end.stopped = end.duration < limit ? StopReason::kFlood : StopReason::kTimeLimit;
  return end;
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
  const int status = guard(child, true);
  clean_up();
  ::_exit(status);
}

std::string printable(const std::string& output) {
  std::string text;
  for (std::size_t at = 0; at < output.size(); ++at) {
    if (output.compare(at, 2, "\x1b[") == 0) {
      at = output.find_first_not_of("0123456789;?", at + 2);
      if (at == std::string::npos) break;
    } else if (output[at] != '\r') {
      text += output[at] == '\t' ? ' ' : output[at];
    }
  }
  return as_lines(text);
}

std::string last_line_of(const std::string& output) {
  constexpr std::size_t kColumns = 200;
  std::string text = boost::trim_copy(printable(output));
  // PowerShell prints the position and the category of an error below its message.
  if (text.find("+ FullyQualifiedErrorId", text.rfind('\n') + 1) != std::string::npos) {
    for (std::size_t end = text.rfind('\n'); end != std::string::npos; end = text.rfind('\n')) {
      const std::string line = boost::trim_copy(text.substr(end));
      if (!line.empty() && !line.starts_with('+') && !line.starts_with("At ")) break;
      text.resize(end);
    }
  }
  return cut_to_columns(boost::trim_copy(text.substr(text.rfind('\n') + 1)), kColumns);
}

}  // namespace failsim::cli::sweep
