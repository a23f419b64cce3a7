#include "tools/backend/program/blocked_call.h"

#include <algorithm>
#include <climits>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli {
namespace {

struct TimedCall {
  long number;
  const char* name;
  std::size_t timeout;  // This is the index of the argument.
  bool is_in_milliseconds = false;
};

constexpr long kEpollPwait2 = 441;  // Older headers lack it. All architectures use this number.

constexpr TimedCall kTimedCalls[] = {
    {SYS_futex, "futex", 3},
    {SYS_nanosleep, "nanosleep", 0},
    {SYS_clock_nanosleep, "clock_nanosleep", 2},
    {SYS_ppoll, "ppoll", 2},
    {SYS_pselect6, "pselect", 4},
    {SYS_epoll_pwait, "epoll_pwait", 3, true},
    {kEpollPwait2, "epoll_pwait2", 3},
    {SYS_rt_sigtimedwait, "sigtimedwait", 2},
    {SYS_semtimedop, "semtimedop", 3},
    {SYS_mq_timedreceive, "mq_timedreceive", 4},
    {SYS_mq_timedsend, "mq_timedsend", 4},
    {SYS_recvmmsg, "recvmmsg", 4},
#ifdef SYS_poll
    {SYS_poll, "poll", 2, true},
    {SYS_select, "select", 4},
    {SYS_epoll_wait, "epoll_wait", 3, true},
#endif
};

// The first argument of these calls is a descriptor.
constexpr long kTransfers[] = {SYS_read,    SYS_readv,    SYS_write,   SYS_writev,  SYS_recvfrom,
                               SYS_recvmsg, SYS_recvmmsg, SYS_sendto,  SYS_sendmsg, SYS_sendmmsg,
                               SYS_accept,  SYS_accept4,  SYS_connect, SYS_splice,  SYS_sendfile};

constexpr long kOtherUntimedCalls[] = {
    SYS_wait4,  SYS_waitid, SYS_rt_sigsuspend, SYS_flock,  SYS_fcntl,
    SYS_openat, SYS_semop,  SYS_msgrcv,        SYS_msgsnd,
#ifdef SYS_poll
    SYS_pause,  SYS_open,
#endif
};

// Only some architectures have the older form of each call.
long newer_form_of(long number) {
#ifdef SYS_poll
  if (number == SYS_poll) return SYS_ppoll;
  if (number == SYS_select) return SYS_pselect6;
  if (number == SYS_epoll_wait) return SYS_epoll_pwait;
#endif
  return number == kEpollPwait2 ? SYS_epoll_pwait : number;
}

}  // namespace

BlockedCall::BlockedCall(std::string thread, const char* text) : thread_(std::move(thread)) {
  char* next = nullptr;
  const long number = std::strtol(text, &next, 10);
  if (next == text) return;
  number_ = number;
  for (std::uint64_t& argument : arguments_) argument = std::strtoull(next, &next, 16);
}

// The result is shorter if the thread has ended, or its memory ends there.
template <typename Element>
std::vector<Element> BlockedCall::array_at(std::uint64_t address, std::size_t count) const {
  std::vector<Element> elements(count);
  const FileDescriptor memory(::open((thread_ + "/mem").c_str(), O_RDONLY | O_CLOEXEC));
  const ssize_t got =
      ::pread(memory.get(), elements.data(), count * sizeof(Element), static_cast<off_t>(address));
  elements.resize(got < 0 ? 0 : static_cast<std::size_t>(got) / sizeof(Element));
  return elements;
}

bool BlockedCall::is_ignored_timeout(std::uint64_t address) const {
  const auto timeout = array_at<lockstep::IgnoredTimeout>(address, 1);
  return !timeout.empty() && timeout.front().mark == lockstep::IgnoredTimeout::kMark;
}

std::string BlockedCall::timed_name() const {
  // After a signal without a handler, this continues a futex, a sleep or a poll with its arguments.
  if (number_ == SYS_restart_syscall) {
    const bool is_untimed = static_cast<int>(arguments_[2]) == -1 ||
                            is_ignored_timeout(arguments_[2]) || is_ignored_timeout(arguments_[3]);
    return is_untimed ? "" : "restart_syscall";
  }
  const TimedCall* const call = std::ranges::find(kTimedCalls, number_, &TimedCall::number);
  if (call != std::end(kTimedCalls)) {
    const std::uint64_t timeout = arguments_.at(call->timeout);
    const bool is_timed = call->is_in_milliseconds ? static_cast<int>(timeout) > 0
                                                   : timeout != 0 && !is_ignored_timeout(timeout);
    return is_timed ? call->name : "";
  }
  const bool is_untimed = number_ < 0 || transferring_descriptor() >= 0 ||
                          std::ranges::count(kOtherUntimedCalls, number_) != 0;
  return is_untimed ? "" : "the system call " + std::to_string(number_);
}

int BlockedCall::transferring_descriptor() const {
  return std::ranges::count(kTransfers, number_) == 0 ? -1 : static_cast<int>(arguments_[0]);
}

std::vector<int> BlockedCall::polled_descriptors(short events) const {
  const long number = newer_form_of(number_);
  const auto limited = [](std::size_t count) { return std::min<std::size_t>(count, FD_SETSIZE); };
  std::vector<int> files;
  if (number == SYS_ppoll) {
    for (const pollfd& one : array_at<pollfd>(arguments_[0], limited(arguments_[1]))) {
      if ((one.events & events) != 0) files.push_back(one.fd);
    }
  } else if (number == SYS_pselect6) {
    for (const auto& [event, address] :
         {std::pair(POLLIN, arguments_[1]), {POLLOUT, arguments_[2]}}) {
      if ((events & event) == 0 || address == 0) continue;
      for (const fd_set& set : array_at<fd_set>(address, 1)) {
        for (std::size_t file = 0; file < limited(arguments_[0]); ++file) {
          if (FD_ISSET(file, &set)) files.push_back(static_cast<int>(file));
        }
      }
    }
  } else if (number == SYS_epoll_pwait) {
    std::ifstream watched(thread_ + "/fdinfo/" + std::to_string(arguments_[0]));
    for (std::string word; watched >> word;) {
      if (int file = 0; word == "tfd:" && watched >> file) files.push_back(file);
    }
  }
  return files;
}

std::vector<std::string> BlockedCall::awaited_files() const {
  const auto path_of = [this](int file) {
    return thread_ + (file == AT_FDCWD ? "/cwd" : "/fd/" + std::to_string(file));
  };
  if (number_ == SYS_openat) {
    std::vector<char> name = array_at<char>(arguments_[1], PATH_MAX);
    name.push_back('\0');
    const std::string folder =
        name.front() == '/' ? thread_ + "/root" : path_of(static_cast<int>(arguments_[0]));
    return {folder + "/" + name.data()};
  }
  if (const int file = transferring_descriptor(); file >= 0) return {path_of(file)};
  std::vector<std::string> paths;
  for (const int file : polled_descriptors(POLLIN | POLLOUT)) paths.push_back(path_of(file));
  return paths;
}

}  // namespace failsim::cli
