#include "tools/backend/directory_cleanup.h"

#include <chrono>
#include <csignal>
#include <fstream>
#include <utility>

#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/units.h"
#include "node/journal/program_files.h"
#include "tools/backend/client/nodes.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kDownLimit{15'000};
constexpr std::chrono::milliseconds kKillLimit{5'000};

// Every sandbox mounts the file remote/ACCOUNT/passwd of its cluster.
bool is_sandbox_of(const ClusterDirectory& directory, const fs::path& process) {
  std::string name;
  std::ifstream(process / "comm") >> name;
  struct stat status = {};
  if (name != "bwrap" || ::stat(process.c_str(), &status) != 0 || status.st_uid != ::geteuid())
    return false;
  std::ifstream words(process / "cmdline");
  std::error_code absent;
  for (std::string word; std::getline(words, word, '\0');) {
    if (word.ends_with("/passwd") &&
        fs::equivalent(fs::path(word).parent_path().parent_path(), directory.remote(), absent))
      return true;
  }
  return false;
}

// The keeper of a guest program notices by itself that the supervisor has ended.
void wait_for_programs(const ClusterDirectory& directory) {
  for (const ProgramStatus& program : node::read_programs(directory.path())) {
    const fs::path folder = directory.path() / node::kProgramsFolder / program.vm_id;
    if (poll_until_true(kDownLimit, [&folder] { return !node::is_program_kept(folder); })) continue;
    fail(Code::kTimeout, "The program in VM '" + program.vm + "' does not exit.",
         "End it with: failsim guest stop " + shell_word(program.vm));
  }
}

}  // namespace

void kill_sandboxes(const ClusterDirectory& directory) {
  // A sandbox can fork during the search, so the search is repeated until it finds none.
  for (bool searches = fs::exists(directory.remote()); std::exchange(searches, false);) {
    for (const fs::directory_entry& entry : fs::directory_iterator("/proc")) {
      if (!is_sandbox_of(directory, entry.path())) continue;
      const std::optional<ProcessMark> sandbox = mark_of(std::stoi(entry.path().filename()));
      if (sandbox && send_signal(*sandbox, SIGKILL))
        searches |= wait_until_gone(*sandbox, kKillLimit);
    }
  }
}

void wait_or_kill(const ProcessMark& process) {
  if (wait_until_gone(process, kDownLimit)) return;
  send_signal(process, SIGKILL);
  wait_until_gone(process, kKillLimit);
}

bool kill_leftovers(const ClusterDirectory& directory) {
  wait_for_programs(directory);
  const std::optional<RunningProcesses> running = directory.processes();
  if (!running) return false;
  bool any = false;
  for (const RunningChild& child : running->children) {
    any |= send_signal(child.process, SIGKILL);
  }
  for (const RunningChild& child : running->children) {
    if (wait_until_gone(child.process, kKillLimit)) continue;
    fail(Code::kTimeout,
         child.name + " (process " + std::to_string(child.process.pid) + ") does not exit.",
         "See what blocks it with: ps -o stat,wchan " + std::to_string(child.process.pid));
  }
  remove_file(directory.processes_file());
  remove_file(directory.endpoints_file());
  remove_file(directory.winrm_file());
  remove_file(directory.strict_file());
  return any;
}

void remove_tree(const fs::path& path) {
  std::error_code error;
  fs::remove_all(path, error);
  if (!error) return;
  fail(Code::kWriteFault, path.string() + " cannot be removed: " + error.message() + ".",
       "Remove it yourself.");
}

}  // namespace failsim::cli
