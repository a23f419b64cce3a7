#include "tools/analysis/sweep/program/process_status.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <vector>

#include <poll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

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

std::string link_to_pipe(ino_t pipe) {
  return "pipe:[" + std::to_string(pipe) + "]";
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

struct SystemCall {
  long number = -1;  // It is -1 unless the thread is blocked in a call.
  std::array<std::size_t, 3> arguments = {};
};

SystemCall system_call_of(const fs::path& thread) {
  std::istringstream line(status_line(thread / "syscall"));
  SystemCall call;
  line >> call.number >> std::hex;
  for (std::size_t& argument : call.arguments) line >> argument;
  return line ? call : SystemCall();
}

bool is_pipe_of(const fs::path& thread, std::size_t file, ino_t pipe) {
  std::error_code ended;
  return fs::read_symlink(thread / "fd" / std::to_string(file), ended) == link_to_pipe(pipe);
}

// Returns nothing if the thread has ended.
template <typename Element>
std::vector<Element> array_of_thread(const fs::path& thread, std::size_t address,
                                     std::size_t count) {
  std::vector<Element> elements(count);
  std::ifstream memory(thread / "mem", std::ios::binary);
  memory.seekg(static_cast<std::streamoff>(address));
  memory.read(reinterpret_cast<char*>(elements.data()),
              static_cast<std::streamsize>(count * sizeof(Element)));
  return memory ? elements : std::vector<Element>();
}

// Only some architectures have the older form of each call.
long newer_form_of(long number) {
#ifdef SYS_poll
  if (number == SYS_poll) return SYS_ppoll;
  if (number == SYS_select) return SYS_pselect6;
  if (number == SYS_epoll_wait) return SYS_epoll_pwait;
#endif
  return number;
}

std::vector<std::size_t> polled_descriptors(const fs::path& thread) {
  const SystemCall call = system_call_of(thread);
  const long number = newer_form_of(call.number);
  const auto limited = [](std::size_t count) { return std::min<std::size_t>(count, FD_SETSIZE); };
  std::vector<std::size_t> files;
  if (number == SYS_ppoll) {
    for (const pollfd& one :
         array_of_thread<pollfd>(thread, call.arguments[0], limited(call.arguments[1]))) {
      if ((one.events & POLLIN) != 0) files.push_back(static_cast<std::size_t>(one.fd));
    }
  } else if (number == SYS_pselect6) {
    for (const fd_set& set : array_of_thread<fd_set>(thread, call.arguments[1], 1)) {
      for (std::size_t file = 0; file < limited(call.arguments[0]); ++file) {
        if (FD_ISSET(file, &set)) files.push_back(file);
      }
    }
  } else if (number == SYS_epoll_pwait) {
    std::ifstream watched(thread / "fdinfo" / std::to_string(call.arguments[0]));
    for (std::string word; watched >> word;) {
      if (std::size_t file = 0; word == "tfd:" && watched >> file) files.push_back(file);
    }
  }
  return files;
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
    const SystemCall call = system_call_of(thread);
    if (call.number != SYS_read || !is_pipe_of(thread, call.arguments[0], pipe)) continue;
    std::error_code ended;
    return PipeReader{fs::read_symlink(thread / "exe", ended).filename(), call.arguments[2]};
  }
  return std::nullopt;
}

bool is_pipe_polled(pid_t root, ino_t pipe) {
  for (const fs::path& thread : members_of_tree(root).threads) {
    for (const std::size_t file : polled_descriptors(thread)) {
      if (is_pipe_of(thread, file, pipe)) return true;
    }
  }
  return false;
}

bool shows_system_calls(pid_t child) {
  return !status_line(folder_of_process(child) / "syscall").empty();
}

}  // namespace failsim::cli::sweep
