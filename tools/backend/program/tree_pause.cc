#include "tools/backend/program/tree_pause.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>

namespace failsim::cli {
namespace {

// `folder` is that of a process or a thread in /proc. One that is gone counts as stopped.
bool has_stopped(const std::filesystem::path& folder) {
  std::string stat;
  std::getline(std::ifstream(folder / "stat"), stat, '\0');
  const std::size_t name_end = stat.rfind(") ");
  return name_end == std::string::npos ||
         std::string_view("TtZX").find(stat[name_end + 2]) != std::string_view::npos;
}

std::vector<std::filesystem::path> threads_of(pid_t process) {
  std::vector<std::filesystem::path> threads;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread("/proc/" + std::to_string(process) + "/task",
                                                  gone);
       thread != std::filesystem::directory_iterator(); thread.increment(gone)) {
    threads.push_back(thread->path());
  }
  return threads;
}

}  // namespace

void TreePause::complete() {
  if (is_complete_) return;
  const std::size_t known = seen_.size();
  // The root may not have started the program yet.
  is_complete_ = stop_children_of(root_) && seen_.size() == known && known != 0;
}

// A parent is stopped before its children and continued after them, so it never sees them stopped.
bool TreePause::stop_children_of(pid_t process) {
  bool is_still = true;
  for (const std::filesystem::path& thread : threads_of(process)) {
    if (process != root_ && !has_stopped(thread)) {
      is_still = false;
      if (std::ranges::count(signalled_, process) == 0) signalled_.push_back(process);
      ::kill(process, SIGSTOP);
    }
    std::ifstream children(thread / "children");
    for (pid_t child = 0; children >> child && child > 0;) {
      seen_.insert(child);
      is_still = stop_children_of(child) && is_still;
    }
  }
  return is_still;
}

void TreePause::end() const {
  for (auto process = signalled_.rbegin(); process != signalled_.rend(); ++process)
    ::kill(*process, SIGCONT);
}

}  // namespace failsim::cli
