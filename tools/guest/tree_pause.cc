#include "tools/guest/tree_pause.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/user.h>
#include <sys/wait.h>

namespace failsim::cli::guest {
namespace {

std::vector<pid_t> threads_of(pid_t process) {
  std::vector<pid_t> threads;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread("/proc/" + std::to_string(process) + "/task",
                                                  gone);
       thread != std::filesystem::directory_iterator(); thread.increment(gone)) {
    threads.push_back(std::stoi(thread->path().filename()));
  }
  return threads;
}

std::ifstream task_file(pid_t thread, const char* name) {
  const std::string id = std::to_string(thread);
  return std::ifstream("/proc/" + id + "/task/" + id + "/" + name);
}

// A thread that is gone counts as stopped.
bool has_stopped(pid_t thread) {
  std::string stat;
  std::getline(task_file(thread, "stat"), stat, '\0');
  const std::size_t name_end = stat.rfind(") ");
  return name_end == std::string::npos ||
         std::string_view("TtZX").find(stat[name_end + 2]) != std::string_view::npos;
}

// Linux does not restart some calls after a stop, such as epoll_wait (see signal(7)). With the
// kernel's own code for that, it does, unless a handler of a real signal has to run.
void restart_interrupted_call([[maybe_unused]] pid_t thread) {
#ifdef __x86_64__
  constexpr long long kRestartUnlessHandled = -514;
  user_regs_struct registers = {};
  if (::ptrace(PTRACE_GETREGS, thread, nullptr, &registers) != 0) return;
  const auto call = static_cast<long long>(registers.orig_rax);
  if (call < 0 || call == SYS_close || static_cast<long long>(registers.rax) != -EINTR) return;
  registers.rax = static_cast<unsigned long long>(kRestartUnlessHandled);
  ::ptrace(PTRACE_SETREGS, thread, nullptr, &registers);
#endif
}

void detach(pid_t thread, int signal) {
  ::ptrace(PTRACE_DETACH, thread, nullptr, static_cast<long>(signal));
}

}  // namespace

std::vector<pid_t> descendants_of(pid_t root) {
  std::vector<pid_t> processes = {root};
  for (std::size_t next = 0; next < processes.size(); ++next) {
    for (const pid_t thread : threads_of(processes[next])) {
      std::ifstream children = task_file(thread, "children");
      for (pid_t child = 0; children >> child && child > 0;) processes.push_back(child);
    }
  }
  processes.erase(processes.begin());
  return processes;
}

void TreePause::begin() {
  is_paused_ = true;
  complete();
}

void TreePause::complete() {
  if (!is_paused_) return;
  for (const pid_t process : descendants_of(root_)) {
    for (const pid_t thread : threads_of(process)) {
      if (traced_.contains(thread)) continue;
      if (::ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) == 0) {
        traced_[thread];
        ::ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
      } else if (!has_stopped(thread) && std::ranges::count(signalled_, process) == 0) {
        signalled_.push_back(process);
        ::kill(process, SIGSTOP);
      }
    }
  }
}

void TreePause::take(pid_t thread, int status) {
  traced_.erase(thread);
  if (!WIFSTOPPED(status)) return;
  restart_interrupted_call(thread);
  const int signal = status >> 16 == 0 ? WSTOPSIG(status) : 0;
  is_paused_ ? void(traced_[thread] = signal) : detach(thread, signal);
}

// A parent is continued after its children, so that it never sees them stopped.
void TreePause::end() {
  is_paused_ = false;
  std::erase_if(traced_, [](const auto& thread) {
    if (thread.second) detach(thread.first, *thread.second);
    return thread.second.has_value();
  });
  for (; !signalled_.empty(); signalled_.pop_back()) ::kill(signalled_.back(), SIGCONT);
}

}  // namespace failsim::cli::guest
