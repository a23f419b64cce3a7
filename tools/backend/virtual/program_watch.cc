#include "tools/backend/virtual/program_watch.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <fstream>
#include <string>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "storage/posix_file.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli {
namespace {

// These are fields of a file `stat` in /proc. The defaults describe a task that is gone.
struct TaskStat {
  char state = 'X';
  pid_t parent = 0;
  pid_t session = 0;
  long ticks[4] = {};
};

std::string proc_folder(pid_t process) {
  return "/proc/" + std::to_string(process);
}

std::string proc_folder(pid_t process, pid_t thread) {
  return proc_folder(process) + "/task/" + std::to_string(thread);
}

// Returns the beginning of the file, or nothing if its task is gone.
std::string read_task_file(const std::string& path) {
  const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  char text[512] = {};
  return file.get() >= 0 && ::read(file.get(), text, sizeof text - 1) > 0 ? text : "";
}

// `call` has the number of a system call, and then its arguments.
bool is_timed_call(const std::string& call) {
  char* next = nullptr;
  const long number = std::strtol(call.c_str(), &next, 10);
  std::uint64_t arguments[5] = {};
  for (std::uint64_t& argument : arguments) argument = std::strtoull(next, &next, 16);
  return number == SYS_nanosleep || number == SYS_clock_nanosleep ||
         (number == SYS_futex && arguments[3] != 0) || (number == SYS_ppoll && arguments[2] != 0) ||
         (number == SYS_pselect6 && arguments[4] != 0) ||
#ifdef SYS_poll
         (number == SYS_poll && static_cast<int>(arguments[2]) > 0) ||
         (number == SYS_epoll_wait && static_cast<int>(arguments[3]) > 0) ||
#endif
         (number == SYS_epoll_pwait && static_cast<int>(arguments[3]) > 0);
}

bool has_mapped_clock(pid_t process) {
  const std::string page = std::string(lockstep::kFolder) + "/" + lockstep::kPageFile;
  std::ifstream maps(proc_folder(process) + "/maps");
  for (std::string line; std::getline(maps, line);) {
    if (line.ends_with(page)) return true;
  }
  return false;
}

TaskStat read_task_stat(const std::string& folder) {
  const std::string text = read_task_file(folder + "/stat");
  const char* const name_end = std::strrchr(text.c_str(), ')');
  if (name_end == nullptr) return {};
  TaskStat stat;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): The kernel wrote the numbers.
  std::sscanf(name_end, ") %c %d %*s %d %*s %*s %*s %*s %*s %*s %*s %ld %ld %ld %ld", &stat.state,
              &stat.parent, &stat.session, &stat.ticks[0], &stat.ticks[1], &stat.ticks[2],
              &stat.ticks[3]);
  return stat;
}

// Returns no IDs for a process that is gone.
std::vector<pid_t> task_ids_in(const std::string& folder) {
  std::vector<pid_t> ids;
  DIR* const listing = ::opendir(folder.c_str());
  if (listing == nullptr) return ids;
  while (const dirent* entry = ::readdir(listing)) {
    if (const long id = std::strtol(entry->d_name, nullptr, 10); id > 0)
      ids.push_back(static_cast<pid_t>(id));
  }
  ::closedir(listing);
  return ids;
}

Duration exact_processor_time(const std::set<pid_t>& processes) {
  Duration sum = 0;
  for (const pid_t process : processes) {
    clockid_t clock = 0;
    timespec used = {};
    if (::clock_getcpuclockid(process, &clock) == 0 && ::clock_gettime(clock, &used) == 0)
      sum += used.tv_sec * kSecond + used.tv_nsec;
  }
  return sum;
}

// Returns the processor time of each other thread of this process. The control endpoint has some.
std::map<pid_t, Duration> own_thread_times() {
  std::map<pid_t, Duration> times;
  for (const pid_t thread : task_ids_in("/proc/self/task")) {
    // This is how pthread_getcpuclockid() names the clock of a thread.
    const auto clock = static_cast<clockid_t>((~static_cast<unsigned>(thread) << 3U) | 6U);
    timespec used = {};
    if (::clock_gettime(clock, &used) == 0) times[thread] = used.tv_sec * kSecond + used.tv_nsec;
  }
  times.erase(current_thread_id());
  return times;
}

// Returns 0 if /proc/loadavg is only an imitation, as it is in some containers.
pid_t newest_task_id() {
  struct statfs system = {};
  if (::statfs("/proc/loadavg", &system) != 0 || system.f_type != PROC_SUPER_MAGIC) return 0;
  const std::string text = read_task_file("/proc/loadavg");
  return static_cast<pid_t>(std::strtol(text.c_str() + (text.rfind(' ') + 1), nullptr, 10));
}

// Most new IDs belong to threads, and asking for each costs much less than listing /proc.
bool may_have_process_between(pid_t after, pid_t last) {
  constexpr pid_t kMostAsked = 256;
  if (after == 0 || last < after || last - after > kMostAsked) return true;
  for (pid_t id = after + 1; id <= last; ++id) {
    if (clockid_t clock = 0; ::clock_getcpuclockid(id, &clock) == 0) return true;
  }
  return false;
}

enum class OwnChildren : std::uint8_t { kNone, kAlive, kOneHasEnded };

OwnChildren own_children() {
  siginfo_t ended = {};
  if (::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) != 0) return OwnChildren::kNone;
  return ended.si_pid == 0 ? OwnChildren::kAlive : OwnChildren::kOneHasEnded;
}

}  // namespace

void ProgramWatch::add(pid_t program, pid_t watcher) {
  watchers_[program] = watcher;
  find_members();
}

void ProgramWatch::remove(pid_t program) {
  watchers_.erase(program);
  in_programs_.clear();
  last_running_ = 0;
  find_members();
}

// The threads are read one after another. One of them may wake an earlier one and then block, but
// not without using processor time.
bool ProgramWatch::are_all_blocked() {
  const std::map<pid_t, Duration> own_before = own_thread_times();
  if (!has_programs() && own_children() == OwnChildren::kNone)
    return is_blocked(::getpid()) && own_thread_times() == own_before;
  if (const pid_t thread = std::exchange(last_running_, 0); thread != 0 && can_run(thread, thread))
    return false;
  in_timed_call_.clear();
  const Duration before = exact_processor_time(members_);
  const auto are_watchers_blocked = [this] {
    return std::ranges::none_of(
        watchers_, [this](const auto& one) { return can_run(one.second, one.second); });
  };
  // A watcher can wake a member, but its processor time is not measured.
  if (!are_watchers_blocked() || !is_blocked(::getpid())) return false;
  for (const pid_t member : members_) {
    if (!is_blocked(member)) return false;
  }
  if (!is_blocked(::getpid()) || !are_watchers_blocked()) return false;
  const pid_t newest = newest_task_id();
  if (may_have_process_between(listed_until_, newest) && find_members()) return false;
  if (own_children() == OwnChildren::kOneHasEnded || exact_processor_time(members_) != before ||
      own_thread_times() != own_before)
    return false;
  listed_until_ = newest;  // No member was in the middle of a fork.
  return true;
}

bool ProgramWatch::is_blocked(pid_t process) {
  const pid_t self = current_thread_id();
  return std::ranges::none_of(task_ids_in(proc_folder(process) + "/task"), [&](pid_t thread) {
    return thread != self && can_run(process, thread);
  });
}

// A thread that was preempted on its way into a wait already has the state S, but its file
// `syscall` says "running". Where ptrace is restricted, that file reads as empty.
bool ProgramWatch::can_run(pid_t process, pid_t thread) {
  const std::string folder = proc_folder(process, thread);
  const std::string call = read_task_file(folder + "/syscall");
  if (is_in_program(process) && is_timed_call(call)) in_timed_call_.insert(process);
  if (std::strtol(call.c_str(), nullptr, 10) == SYS_futex) return false;  // Most threads end here.
  const char state = call.starts_with("running") ? 'R' : read_task_stat(folder).state;
  if (state != 'R' && state != 'D') return false;
  last_running_ = thread;
  return true;
}

bool ProgramWatch::has_real_timer() {
  return std::ranges::any_of(in_timed_call_, [this](pid_t process) {
    if (!is_in_program(process)) return false;
    bool& uses_clock = all_processes_.at(process).uses_clock;
    uses_clock = uses_clock || has_mapped_clock(process);
    return !uses_clock;
  });
}

// Not every kernel lists the children of a process, so this lists all processes.
bool ProgramWatch::find_members() {
  const std::vector<pid_t> present = task_ids_in("/proc");
  auto known = all_processes_.begin();
  for (const pid_t process : present) {  // The kernel lists them in ascending order.
    while (known != all_processes_.end() && known->first < process)
      known = all_processes_.erase(known);
    if (known != all_processes_.end() && known->first == process) {
      ++known;
    } else {
      const TaskStat stat = read_task_stat(proc_folder(process));
      if (stat.state != 'X') all_processes_[process] = {stat.parent, stat.session};
    }
  }
  all_processes_.erase(known, all_processes_.end());

  for (const auto& [program, watcher] : watchers_) in_programs_.insert(program);
  add_descendants(in_programs_);
  std::erase_if(in_programs_, [this](pid_t process) { return !all_processes_.contains(process); });
  std::set<pid_t> members = {::getpid()};
  if (own_children() != OwnChildren::kNone) add_descendants(members);
  members.erase(::getpid());
  members.insert(in_programs_.begin(), in_programs_.end());
  members_.swap(members);
  return members_ != members;
}

void ProgramWatch::add_descendants(std::set<pid_t>& processes) const {
  for (std::size_t before = 0; before != processes.size();) {
    before = processes.size();
    for (const auto& [process, known] : all_processes_) {
      if (processes.contains(known.parent) || processes.contains(known.session))
        processes.insert(process);
    }
  }
}

Duration ProgramWatch::processor_time() {
  find_members();
  Duration sum = 0;
  for (const pid_t member : members_) {
    const TaskStat stat = read_task_stat(proc_folder(member));
    for (const long ticks : stat.ticks) sum += ticks * (kSecond / ::sysconf(_SC_CLK_TCK));
  }
  return sum;
}

}  // namespace failsim::cli
