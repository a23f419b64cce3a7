#include "tools/base/process.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <sstream>
#include <string>
#include <thread>

#include <boost/algorithm/string/trim.hpp>
#include <poll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli {
namespace {

// The calls of <sys/pidfd.h> go by their numbers: the header of glibc 2.36 is not usable from C++.
// Headers older than Linux 5.3 lack the numbers, too.
#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif
#ifndef SYS_pidfd_send_signal
#define SYS_pidfd_send_signal 424
#endif

const std::string& boot_id() {
  static const std::string id =
      boost::trim_copy(read_file("/proc/sys/kernel/random/boot_id").value_or(""));
  return id;
}

std::uint64_t own_pid_namespace() {
  struct stat status = {};
  return ::stat("/proc/self/ns/pid", &status) == 0 ? status.st_ino : 0;
}

}  // namespace

json::object to_json(const ProcessMark& mark) {
  return {{"pid", mark.pid}, {"start_ticks", mark.start_ticks}, {"boot_id", mark.boot_id},
          {"pid_namespace", mark.pid_namespace}};
}

ProcessMark mark_from_json(const json::object& object) {
  return {static_cast<pid_t>(number_in(object, "pid")), number_in(object, "start_ticks"),
          text_in(object, "boot_id"), number_in(object, "pid_namespace"_opt)};
}

namespace {

// What /proc tells of a process that exists.
struct ProcessStat {
  std::string state;  // "R", "S", "T", "Z", ...
  std::uint64_t start_ticks = 0;
  // The state is that of the main thread, which is a zombie as soon as it has exited. Another
  // thread may still wait for the disk, and until it returns the process keeps its files and locks
  // and cannot be reaped.
  bool has_ended = false;
  bool is_ending = false;  // the main thread was killed, or has begun to exit
};

std::optional<ProcessStat> stat_of(pid_t pid) {
  std::optional<std::string> stat;
  try {
    stat = read_file("/proc/" + std::to_string(pid) + "/stat");
  } catch (const Failure&) {
    return std::nullopt;  // it ended between open and read (ESRCH)
  }
  if (!stat) return std::nullopt;
  // The second field, the name in parentheses, may hold anything; the third is the state.
  const std::size_t name_end = stat->rfind(')');
  if (name_end == std::string::npos) return std::nullopt;
  std::istringstream fields(stat->substr(name_end + 1));
  ProcessStat read;
  fields >> read.state;
  std::array<std::string, 32> field;  // numbered as in proc_pid_stat(5)
  for (std::size_t number = 4; number < field.size(); ++number) fields >> field[number];
  if (!fields) return std::nullopt;
  constexpr std::uint64_t kExiting = 4;  // PF_EXITING among the kernel's flags
  const std::uint64_t flags = std::stoull(field[9]);
  const std::uint64_t threads = std::stoull(field[20]);
  const std::uint64_t pending_signals = std::stoull(field[31]);
  read.start_ticks = std::stoull(field[22]);
  read.has_ended = (read.state == "Z" || read.state == "X") && threads <= 1;
  read.is_ending = (flags & kExiting) != 0 || (pending_signals & (1U << (SIGKILL - 1))) != 0;
  return read;
}

bool poll_until_gone(const ProcessMark& mark, std::chrono::steady_clock::time_point deadline) {
  using namespace std::chrono_literals;
  for (auto pause = 1ms; is_alive(mark); pause = std::min(2 * pause, 50ms)) {
    const auto now = std::chrono::steady_clock::now();
    if (now >= deadline) return false;
    std::this_thread::sleep_until(std::min(now + pause, deadline));
  }
  return true;
}

}  // namespace

std::optional<ProcessMark> mark_of(pid_t pid) {
  const std::optional<ProcessStat> stat = stat_of(pid);
  if (!stat || stat->has_ended) return std::nullopt;
  return ProcessMark{pid, stat->start_ticks, boot_id(), own_pid_namespace()};
}

bool is_hidden(const ProcessMark& mark) {
  return mark.pid_namespace != 0 && mark.pid_namespace != own_pid_namespace() &&
         mark.boot_id == boot_id();
}

bool is_stopped(const ProcessMark& mark) {
  if (!is_alive(mark)) return false;
  const std::optional<ProcessStat> stat = stat_of(mark.pid);
  return stat && stat->state == "T";
}

bool can_run(const ProcessMark& mark) {
  const std::optional<ProcessStat> stat = stat_of(mark.pid);
  return stat && stat->start_ticks == mark.start_ticks && stat->state != "T" && !stat->is_ending;
}

bool is_ending(const ProcessMark& mark) {
  if (!is_alive(mark)) return false;
  const std::optional<ProcessStat> stat = stat_of(mark.pid);
  return stat && stat->is_ending;
}

bool is_alive(const ProcessMark& mark) {
  return mark.pid > 0 && mark_of(mark.pid) == mark;
}

FileDescriptor descriptor_of(const ProcessMark& mark) {
  FileDescriptor process(static_cast<int>(::syscall(SYS_pidfd_open, mark.pid, 0)));
  // From here on, the descriptor cannot mean another process.
  return is_alive(mark) ? std::move(process) : FileDescriptor();
}

bool send_signal(const ProcessMark& mark, int signal) {
  const FileDescriptor process = descriptor_of(mark);
  if (process.get() >= 0 &&
      ::syscall(SYS_pidfd_send_signal, process.get(), signal, nullptr, 0) == 0)
    return true;
  if (!is_alive(mark)) return false;
  if (::kill(mark.pid, signal) == 0) return true;
  if (errno == ESRCH) return false;
  fail_errno("Signalling process " + std::to_string(mark.pid) + " failed",
             "Use the account that started the cluster.");
}

bool wait_until_gone(const ProcessMark& mark, std::chrono::milliseconds limit) {
  const FileDescriptor process = descriptor_of(mark);
  const auto deadline = std::chrono::steady_clock::now() + limit;
  if (process.get() < 0) return poll_until_gone(mark, deadline);
  while (true) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
        deadline - std::chrono::steady_clock::now());
    pollfd waiting{process.get(), POLLIN, 0};
    const int ready = ::poll(&waiting, 1, left.count() < 0 ? 0 : static_cast<int>(left.count()));
    if (ready > 0) return true;
    if (ready == 0) return false;
    if (errno != EINTR) fail_errno("Waiting for a process failed", "Try again.");
  }
}

}  // namespace failsim::cli
