#include "tools/backend/virtual/program_watch.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/resource.h>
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
  // No caller holds a lock here, but the analyzer takes std::weak_ptr::lock() for one.
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection)
  const ssize_t got = ::read(file.get(), text, sizeof text);
  return {text, got < 0 ? 0 : static_cast<std::size_t>(got)};
}

// The descriptors of the sleeping threads' connections must still fit.
bool can_spare_descriptor(int file) {
  rlimit limit = {};
  return ::getrlimit(RLIMIT_NOFILE, &limit) == 0 && static_cast<rlim_t>(file) < limit.rlim_cur / 4;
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

// Returns the positive numbers that name entries, and none for a process that is gone.
std::vector<pid_t> numbers_in_folder(const std::string& folder) {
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
  for (const pid_t thread : numbers_in_folder("/proc/self/task")) {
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

std::string name_of_process(pid_t process) {
  const std::string name = read_task_file(proc_folder(process) + "/comm");
  return name.substr(0, name.rfind('\n'));
}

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

bool ProgramWatch::shares_clock(pid_t process) {
  if (process == ::getpid() || process == ::getppid()) return true;
  if (!members_.contains(process)) find_members();
  return members_.contains(process);
}

// The first process of a program is its guard, or the worker of a script.
bool ProgramWatch::is_failsim(pid_t process) const {
  if (watchers_.contains(process)) return true;
  const std::string name = name_of_process(process);
  return name == "failsim" || name == "failsim-remote" || name == "bwrap";
}

// The threads are read one after another. One of them may wake an earlier one and then block, but
// not without using processor time.
bool ProgramWatch::are_all_blocked() {
  to_examine_.clear();
  ++looks_;
  const std::map<pid_t, Duration> own_before = own_thread_times();
  if (!has_programs() && own_children() == OwnChildren::kNone)
    return is_blocked(::getpid()) && own_thread_times() == own_before;
  if (const pid_t thread = std::exchange(last_running_, 0); thread != 0 && can_run(thread, thread))
    return false;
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
  const bool has_lost_member = std::ranges::any_of(
      members_, [](pid_t member) { return ::kill(member, 0) != 0 && errno == ESRCH; });
  if ((has_lost_member || may_have_process_between(listed_until_, newest)) && find_members())
    return false;
  if (own_children() == OwnChildren::kOneHasEnded || exact_processor_time(members_) != before ||
      own_thread_times() != own_before)
    return false;
  listed_until_ = newest;  // No member was in the middle of a fork.
  if (looks_ > swept_at_ + 64) {
    std::erase_if(threads_, [this](const auto& thread) { return thread.second.look != looks_; });
    swept_at_ = looks_;
  }
  return true;
}

bool ProgramWatch::is_blocked(pid_t process) {
  const pid_t self = current_thread_id();
  return std::ranges::none_of(numbers_in_folder(proc_folder(process) + "/task"), [&](pid_t thread) {
    return thread != self && can_run(process, thread);
  });
}

// A thread that was preempted on its way into a wait already has the state S, but its file
// `syscall` says "running". Where ptrace is restricted, that file reads as empty.
bool ProgramWatch::can_run(pid_t process, pid_t thread) {
  Thread& known = threads_[thread];
  known.look = looks_;
  const auto read_call = [&] {
    const ssize_t got = ::pread(known.call_file.get(), known.call, sizeof known.call - 1, 0);
    known.call[got < 0 ? 0 : got] = '\0';
    return got > 0;
  };
  if (!read_call()) {
    const std::string path = proc_folder(process, thread) + "/syscall";
    known.call_file = FileDescriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!read_call() || !can_spare_descriptor(known.call_file.get())) known.call_file = {};
  }
  if (known.call[0] != '\0' && known.harmless_call == known.call) return false;  // Most end here.
  char state = 'S';
  if (std::strncmp(known.call, "running", 7) == 0) {
    state = 'R';
  } else if (std::strtol(known.call, nullptr, 10) != SYS_futex) {
    state = read_task_stat(proc_folder(process, thread)).state;
  }
  if (state == 'S' && is_in_program(process)) to_examine_.emplace_back(process, thread);
  if (state != 'R' && state != 'D') return false;
  last_running_ = thread;
  return true;
}

std::optional<RealWait> ProgramWatch::real_wait() {
  for (const auto& [process, thread] : to_examine_) {
    std::string what = real_wait_of(process, thread);
    if (!what.empty() && !is_failsim(process)) return RealWait{process, std::move(what)};
  }
  return descriptors_.outside_connection();
}

// Yama hides the calls of every process, because the supervisor is not their ancestor. It does not
// hide that a process has the preloaded library, which covers the waits of the C library.
std::string ProgramWatch::real_wait_of(pid_t process, pid_t thread) {
  Thread& known = threads_[thread];
  if (known.call[0] == '\0') return uses_clock(process) ? "" : "a wait that may not be inspected";
  const BlockedCall call(proc_folder(process, thread), known.call);
  if (std::string name = call.timed_name(); !name.empty()) return name;
  if ((call.number() == SYS_flock || call.number() == SYS_fcntl) &&
      !holds_lock_on(call.thread() + "/fd/" + std::to_string(call.argument(0))))
    return "a file lock that is held outside the program";
  // The same arguments of a call without descriptors always mean the same.
  if (call.number() == SYS_futex || (call.number() == SYS_ppoll && call.argument(1) == 0))
    known.harmless_call = known.call;
  return descriptors_.real_file_of(call);
}

bool ProgramWatch::holds_lock_on(const std::string& file) const {
  return std::ranges::any_of(members_, [&](pid_t member) {
    const std::string folder = proc_folder(member);
    return std::ranges::any_of(numbers_in_folder(folder + "/fd"), [&](int descriptor) {
      const std::string number = std::to_string(descriptor);
      std::error_code closed;
      return std::filesystem::equivalent(file, folder + "/fd/" + number, closed) &&
             read_task_file(folder + "/fdinfo/" + number).find("\nlock:") != std::string::npos;
    });
  });
}

bool ProgramWatch::uses_clock(pid_t process) {
  const auto known = all_processes_.find(process);
  const std::string image = read_task_file(proc_folder(process) + "/auxv");
  if (known == all_processes_.end() || image.empty()) return false;
  if (known->second.image_with_clock != image && has_mapped_clock(process))
    known->second.image_with_clock = image;
  return known->second.image_with_clock == image;
}

// Not every kernel lists the children of a process, so this lists all processes.
bool ProgramWatch::find_members() {
  const std::vector<pid_t> present = numbers_in_folder("/proc");
  auto known = all_processes_.begin();
  for (const pid_t process : present) {  // The kernel lists them in ascending order.
    while (known != all_processes_.end() && known->first < process)
      known = all_processes_.erase(known);
    if (known != all_processes_.end() && known->first == process) {
      ++known;
    } else {
      const TaskStat stat = read_task_stat(proc_folder(process));
      if (stat.state != 'X') all_processes_[process] = {stat.parent, stat.session, ""};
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
