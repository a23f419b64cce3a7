#include "tools/guest/init_loop.h"

#include <csignal>
#include <cstring>

#include <poll.h>
#include <sys/mman.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "tools/base/spawn.h"
#include "tools/guest/channel.h"
#include "tools/guest/trapped_calls.h"

namespace failsim::cli::guest {
namespace {

constexpr std::size_t kCheckOutputKept = 500;

[[noreturn]] void become(const std::vector<std::string>& words, const BootPlan& plan) {
  execute(pointers_to(words).data(), pointers_to(variables_with(plan.environment)).data(),
          Lookup::kAsInShell);
  const std::string message = "failsim: The program or its interpreter cannot be started: " +
                              std::string(std::strerror(errno)) + ".\n";
  ::_exit(::write(STDERR_FILENO, message.data(), message.size()) < 0 ? kExitFailed
                                                                     : kExitCannotRun);
}

// `kill 0` in a script must not reach init.
pid_t fork_group() {
  const pid_t child = must(::fork(), "Starting a process");
  ::setpgid(child, 0);
  return child;
}

class InitLoop {
 public:
  InitLoop(const BootPlan& plan, int channel) : plan_(plan), channel_(channel) {}

  int run() {
    sigset_t children;
    sigemptyset(&children);
    sigaddset(&children, SIGCHLD);
    const FileDescriptor exits(::signalfd(-1, &children, SFD_NONBLOCK | SFD_CLOEXEC));
    start_program(true);
    while (!result_) {
      pollfd waiting[] = {{channel_, POLLIN, 0}, {exits.get(), POLLIN, 0}};
      ::poll(waiting, 2, -1);
      signalfd_siginfo signal = {};
      if (waiting[0].revents != 0) {
        take(receive_message(channel_));
      } else if (::read(exits.get(), &signal, sizeof signal) > 0) {
        reap();
      }
    }
    kill_descendants();
    return *result_;
  }

 private:
  void take(const std::optional<ChannelMessage>& message) {
    const std::string order = message ? message->text : "";
    is_shutting_down_ = is_shutting_down_ || order == boot_message::kShutdown;
    if (!message || (is_shutting_down_ && first_ == 0)) result_ = first_code_.value_or(0);
    if (order == boot_message::kEndCheck && check_ != 0) ::kill(-check_, SIGKILL);
    if (is_shutting_down_) return;
    if (order == boot_message::kRestart && first_ == 0) start_program(false);
    if (order == boot_message::kCheck && first_ != 0 && check_ == 0) start_check();
  }

  void start_program(bool is_first) {
    first_code_.reset();
    first_ = fork_group();
    if (first_ != 0) return;
    std::vector<std::uint32_t> calls = {SYS_listen, SYS_bind};
    if (plan_.isolation == Isolation::kMachine) calls.insert(calls.end(), {SYS_sync, SYS_syncfs});
    trap(boot_message::kTraps, calls);
    if (is_first) send_message(channel_, boot_message::kStarted);
    if (plan_.command.empty()) ::_exit(0);
    if (plan_.terminal >= 0) ::tcsetpgrp(plan_.terminal, ::getpid());
    become(plan_.command, plan_);
  }

  void start_check() {
    check_output_ = FileDescriptor(::memfd_create("healthcheck", MFD_CLOEXEC));
    check_ = fork_group();
    if (check_ != 0) return;
    trap(boot_message::kCheckTraps, {SYS_connect});
    ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) ::dup2(check_output_.get(), stream);
    become({"/bin/sh", "-c", plan_.healthcheck}, plan_);
  }

  void trap(const char* message, const std::vector<std::uint32_t>& calls) const {
    if (plan_.network >= 0) send_message(channel_, message, trap_calls(calls).get());
  }

  void finish_check(int code) {
    ::kill(-check_, SIGKILL);
    while (::waitpid(-check_, nullptr, __WALL) > 0) {
    }
    check_ = 0;
    std::string output(kCheckOutputKept, '\0');
    const ssize_t size = ::pread(check_output_.get(), output.data(), output.size(), 0);
    output.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    send_message(channel_, boot_message::kChecked + std::to_string(code) + " " + output);
  }

  // A daemon's exit code counts if the process that has started it has succeeded.
  void reap() {
    int status = 0;
    pid_t ended = 0;
    while ((ended = ::waitpid(-1, &status, WNOHANG | __WALL)) > 0) {
      if (ended == check_) {
        finish_check(exit_code_in(status));
        continue;
      }
      last_code_ = exit_code_in(status);
      if (ended == first_) first_code_ = last_code_;
    }
    if (first_ == 0 || (ended == 0 && (first_code_.value_or(0) == 0 || is_shutting_down_))) return;
    const int code = first_code_ == 0 && !is_shutting_down_ ? last_code_ : first_code_.value_or(0);
    if (code == 0 || is_shutting_down_ || !plan_.restarts) {
      result_ = code;
      return;
    }
    kill_descendants();
    first_ = check_ = 0;
    send_message(channel_, boot_message::kExited + std::to_string(code));
  }

  const BootPlan& plan_;
  const int channel_;
  pid_t first_ = 0;  // It is 0 while the program waits for its restart.
  std::optional<int> first_code_;
  int last_code_ = 0;
  pid_t check_ = 0;
  FileDescriptor check_output_;
  bool is_shutting_down_ = false;
  std::optional<int> result_;
};

}  // namespace

int supervise_program(const BootPlan& plan, int channel) {
  return InitLoop(plan, channel).run();
}

}  // namespace failsim::cli::guest
