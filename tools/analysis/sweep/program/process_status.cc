#include "tools/analysis/sweep/program/process_status.h"

#include <fstream>
#include <sstream>
#include <vector>

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/backend/program/blocked_call.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {
namespace {

fs::path folder_of_process(pid_t process) {
  return fs::path("/proc") / std::to_string(process);
}

std::string status_line(const fs::path& file) {
  std::string line;
  std::getline(std::ifstream(file), line);
  return line;
}

struct TreeMembers {
  std::vector<pid_t> processes;
  std::vector<fs::path> threads;
};

TreeMembers members_of_tree(pid_t root) {
  TreeMembers tree = {{root}, {}};
  for (std::size_t i = 0; i < tree.processes.size(); ++i) {
    std::error_code ended;
    for (fs::directory_iterator thread(folder_of_process(tree.processes[i]) / "task", ended), end;
         !ended && thread != end; thread.increment(ended)) {
      tree.threads.push_back(thread->path());
      std::istringstream children(status_line(thread->path() / "children"));
      for (pid_t child = 0; children >> child;) tree.processes.push_back(child);
    }
  }
  return tree;
}

BlockedCall system_call_of(const fs::path& thread) {
  return {thread, status_line(thread / "syscall").c_str()};
}

bool is_pipe_of(const fs::path& thread, int file, ino_t pipe) {
  std::error_code ended;
  return fs::read_symlink(thread / "fd" / std::to_string(file), ended) ==
         "pipe:[" + std::to_string(pipe) + "]";
}

}  // namespace

std::chrono::milliseconds processor_time_of_tree(pid_t root) {
  // In proc(5), the name is field 2, and the four times are the fields 14 to 17.
  std::int64_t ticks = 0;
  for (const pid_t process : members_of_tree(root).processes) {
    const std::string line = status_line(folder_of_process(process) / "stat");
    std::istringstream fields(line.substr(line.rfind(')') + 1));
    std::string skipped;
    for (int field = 3; field < 14; ++field) fields >> skipped;
    for (std::int64_t field = 14, time = 0; field <= 17 && fields >> time; ++field) ticks += time;
  }
  return std::chrono::milliseconds(ticks * 1000 / ::sysconf(_SC_CLK_TCK));
}

std::optional<PipeReader> find_pipe_reader(pid_t root, ino_t pipe) {
  for (const fs::path& thread : members_of_tree(root).threads) {
    const BlockedCall call = system_call_of(thread);
    if (call.number() != SYS_read || !is_pipe_of(thread, call.transferring_descriptor(), pipe))
      continue;
    std::error_code ended;
    return PipeReader{fs::read_symlink(thread / "exe", ended).filename(), call.argument(2)};
  }
  return std::nullopt;
}

bool is_pipe_polled(pid_t root, ino_t pipe) {
  for (const fs::path& thread : members_of_tree(root).threads) {
    for (const int file : system_call_of(thread).polled_descriptors(POLLIN)) {
      if (is_pipe_of(thread, file, pipe)) return true;
    }
  }
  return false;
}

bool shows_system_calls(pid_t child) {
  return !status_line(folder_of_process(child) / "syscall").empty();
}

}  // namespace failsim::cli::sweep
