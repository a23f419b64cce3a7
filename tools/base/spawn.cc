#include "tools/base/spawn.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <optional>

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// execute() restores this limit.
std::optional<rlimit> former_open_files;

// Between fork and exec: only calls that are safe there.
[[noreturn]] void become(char* const* words, int log, int input, Place place, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(125);  // it died before the line above
  ::setpgid(0, 0);
  ::dup2(input, STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  if (place.network >= 0 && ::setns(place.network, CLONE_NEWNET) != 0) ::_exit(126);
  if (place.listener >= 0) {
    // A duplicate stays open in the program; the descriptor itself has to be told so.
    if (place.listener != kInheritedListener) ::dup2(place.listener, kInheritedListener);
    ::fcntl(kInheritedListener, F_SETFD, 0);
  }
  // Asio does not open its sockets with close-on-exec.
  close_descriptors_from(place.listener >= 0 ? kInheritedListener + 1 : kInheritedListener);
  ::signal(SIGPIPE, SIG_DFL);
  former_open_files.reset();
  execute(words);
  ::_exit(127);
}

// Without `input`, the child reads /dev/null. Returns -1 if it cannot be started.
pid_t start_child(const std::vector<std::string>& command, int output, int input, Place place) {
  const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  const std::vector<char*> words = pointers_to(command);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child == 0) become(words.data(), output, input < 0 ? nothing : input, place, parent);
  ::close(nothing);
  return child;
}

// Sets `failure` to errno if the program cannot be executed. Unlike fork, vfork does not copy the
// page tables of a large simulation, and it lets the child write to `failure`.
// NOLINTBEGIN(bugprone-unsafe-functions,clang-analyzer-*vfork,clang-analyzer-unix.Vfork)
pid_t fork_and_execute(char* const* words, char* const* environment, const ChildSetup& setup,
                       volatile int& failure) {
  const pid_t child = ::vfork();
  if (child < 0) failure = errno;
  if (child != 0) return child;
  if (setup.has_own_session) ::setsid();
  const int nothing = ::open("/dev/null", O_RDWR);
  ::dup2(setup.output < 0 ? nothing : setup.output, STDOUT_FILENO);
  ::dup2(setup.errors < 0 ? nothing : setup.errors, STDERR_FILENO);
  ::dup2(nothing, STDIN_FILENO);
  close_descriptors_from(STDERR_FILENO + 1);
  execute(words, environment, Lookup::kAsInShell);
  failure = errno;
  ::_exit(127);
}
// NOLINTEND(bugprone-unsafe-functions,clang-analyzer-*vfork,clang-analyzer-unix.Vfork)

}  // namespace

void raise_open_file_limit() {
  rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  const rlimit raised = {limit.rlim_max, limit.rlim_max};
  if (::setrlimit(RLIMIT_NOFILE, &raised) == 0) former_open_files = limit;
}

void execute(char* const* words, char* const* environment, Lookup lookup) {
  if (former_open_files) ::setrlimit(RLIMIT_NOFILE, &*former_open_files);
  sigset_t none;
  sigemptyset(&none);
  ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
  (lookup == Lookup::kAsInShell ? ::execvpe : ::execve)(words[0], words, environment);
}

std::vector<char*> pointers_to(const std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  for (std::size_t i = 0; i < texts.size(); ++i) pointers[i] = const_cast<char*>(texts[i].c_str());
  return pointers;
}

Result<pid_t> start_program(const std::vector<std::string>& command, const ChildSetup& setup) {
  std::vector<std::string> variables = setup.added_variables;  // The first of a name counts.
  for (char** entry = environ; *entry != nullptr; ++entry) variables.emplace_back(*entry);
  volatile int failure = 0;
  const pid_t child =
      fork_and_execute(pointers_to(command).data(), pointers_to(variables).data(), setup, failure);
  if (failure == 0) return child;
  if (child > 0) ::waitpid(child, nullptr, 0);
  return Error{Code::kNoSystemResources,
               "Starting " + command.front() + " failed: " + std::strerror(failure) + ".",
               "Check that it is installed, and try again."};
}

pid_t spawn(const std::vector<std::string>& command, const fs::path& log, Place place, int input) {
  const int output = ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (output < 0) fail_errno("Opening " + log.string() + " failed", "Check the permissions there.");
  const pid_t child = start_child(command, output, input, place);
  ::close(output);
  if (child < 0) fail_errno("Starting " + command.front() + " failed", "Check the process limit.");
  return child;
}

Result<Finished> run_and_capture(const std::vector<std::string>& command, Place place, int input) {
  const auto not_started = [&command] {
    return Error{Code::kNoSystemResources,
                 "Starting " + command.front() + " failed: " + std::strerror(errno) + ".",
                 "Try again."};
  };
  int channel[2];
  if (::pipe2(channel, O_CLOEXEC) != 0) return not_started();
  const pid_t child = start_child(command, channel[1], input, place);
  ::close(channel[1]);
  const std::string printed = read_to_end(channel[0]).value_or("");
  ::close(channel[0]);
  int status = 0;
  if (child < 0 || TEMP_FAILURE_RETRY(::waitpid(child, &status, 0)) != child) return not_started();
  return Finished{WIFEXITED(status) && WEXITSTATUS(status) == 0, printed};
}

void run_to_end(const std::vector<std::string>& command, const std::string& what,
                const std::string& next) {
  auto [has_succeeded, printed] = must(run_and_capture(command));
  if (has_succeeded) return;
  while (!printed.empty() && printed.back() == '\n') printed.pop_back();
  fail(Code::kWriteFault, what + " failed: " + (printed.empty() ? command.front() : printed), next);
}

// A build has it beside this program, and a package in bin/.
std::string command_line_program() {
  const fs::path folder = fs::read_symlink("/proc/self/exe").parent_path();
  const fs::path beside = folder / "failsim";
  return fs::exists(beside) ? beside : folder.parent_path().parent_path() / "bin/failsim";
}

std::string describe_end(int status) {
  if (WIFSIGNALED(status)) return "was killed by signal " + std::to_string(WTERMSIG(status));
  return "exited with status " + std::to_string(WEXITSTATUS(status));
}

}  // namespace failsim::cli
