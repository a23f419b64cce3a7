#include "tools/analysis/sweep/program/preload/shared_clock.h"

#include <algorithm>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <link.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

namespace failsim::preload {
namespace {

// Programs take a monotonic time of 0 for the distant past.
constexpr Nanoseconds kUptimeAtStart = 86400 * kSecond;

const lockstep::Page* page = nullptr;
char clock_folder[PATH_MAX];

// Go makes its system calls itself, so its C code must keep the same clocks.
bool is_go_program() {
  const auto find_note = [](dl_phdr_info* program, std::size_t, void*) {
    constexpr char kTypeAndName[] = "\4\0\0\0Go\0";
    for (int i = 0; i < program->dlpi_phnum; ++i) {
      const auto& segment = program->dlpi_phdr[i];
      // NOLINTNEXTLINE(performance-no-int-to-ptr): The loader gives addresses as numbers.
      const auto* notes = reinterpret_cast<const void*>(program->dlpi_addr + segment.p_vaddr);
      if (segment.p_type == PT_NOTE &&
          ::memmem(notes, segment.p_memsz, kTypeAndName, sizeof kTypeAndName) != nullptr) {
        return 1;
      }
    }
    return -1;  // The program comes first, and the libraries do not matter.
  };
  return ::dl_iterate_phdr(find_note, nullptr) == 1;
}

// The program must not notice the library's own calls.
class Unnoticed {
 public:
  Unnoticed() { ::pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancel_state_); }
  ~Unnoticed() {
    ::pthread_setcancelstate(cancel_state_, nullptr);
    errno = error_;
  }
  Unnoticed(const Unnoticed&) = delete;
  Unnoticed& operator=(const Unnoticed&) = delete;

 private:
  const int error_ = errno;
  int cancel_state_ = 0;
};

// The path of the socket may be too long for an address, so it is reached through its folder.
int connect_to_backend() {
  const int folder = ::open(clock_folder, O_PATH | O_CLOEXEC);
  if (folder < 0) return -1;
  sockaddr_un address = {AF_UNIX, {}};
  std::snprintf(address.sun_path, sizeof address.sun_path, "/proc/thread-self/fd/%d/%s", folder,
                lockstep::kSocketFile);
  const int connection = ::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  const int result =
      FAILSIM_ORIGINAL(connect)(connection, reinterpret_cast<sockaddr*>(&address), sizeof address);
  ::close(folder);
  if (result != 0) end_wait(connection);
  return result == 0 ? connection : -1;
}

bool have_same_peer(int first, int second) {
  ucred peers[2] = {};
  socklen_t size = sizeof(ucred);
  return ::getsockopt(first, SOL_SOCKET, SO_PEERCRED, &peers[0], &size) == 0 &&
         ::getsockopt(second, SOL_SOCKET, SO_PEERCRED, &peers[1], &size) == 0 &&
         peers[0].pid == peers[1].pid && peers[0].uid == peers[1].uid;
}

bool is_wall_clock(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
         clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

}  // namespace

Nanoseconds nanoseconds_in(const timespec& time) {
  return time.tv_sec >= kLongest / kSecond ? kLongest : time.tv_sec * kSecond + time.tv_nsec;
}

Nanoseconds nanoseconds_in(const timeval& time) {
  return nanoseconds_in(timespec{time.tv_sec, time.tv_usec * kMicrosecond});
}

timespec as_timespec(Nanoseconds time) {
  return time < 0 ? timespec{} : timespec{time / kSecond, time % kSecond};
}

timeval as_timeval(Nanoseconds time) {
  const timespec exact = as_timespec(time);
  return {exact.tv_sec, exact.tv_nsec / kMicrosecond};
}

bool is_valid(const timespec* time) {
  return time != nullptr && time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < kSecond;
}

// If this fails, the process keeps real time, and the backend marks the run as not exact.
__attribute__((constructor)) void attach() {
  const char* const path = std::getenv(lockstep::kFolderVariable);
  if (is_attached() || path == nullptr || is_go_program()) return;
  std::snprintf(clock_folder, sizeof clock_folder, "%s", path);
  const int folder = ::open(clock_folder, O_PATH | O_CLOEXEC);
  if (folder < 0) return;
  const int file = ::openat(folder, lockstep::kPageFile, O_RDONLY | O_CLOEXEC);
  ::close(folder);
  if (file < 0) return;
  void* const memory = ::mmap(nullptr, sizeof *page, PROT_READ, MAP_SHARED, file, 0);
  ::close(file);
  if (memory != MAP_FAILED) page = static_cast<const lockstep::Page*>(memory);
}

bool is_attached() {
  return page != nullptr;
}

bool is_virtual(clockid_t clock) {
  return is_attached() &&
         (is_wall_clock(clock) || clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE ||
          clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_BOOTTIME || clock == CLOCK_BOOTTIME_ALARM);
}

Nanoseconds now() {
  return kUptimeAtStart + page->steady_ns;
}

Nanoseconds time_on(clockid_t clock) {
  return is_wall_clock(clock) ? page->unix_ns.load() : now();
}

Nanoseconds deadline_at(clockid_t clock, const timespec& time) {
  return nanoseconds_in(time) - (is_wall_clock(clock) ? page->unix_ns - now() : 0);
}

Nanoseconds deadline_after(const timespec& duration) {
  return now() + nanoseconds_in(duration);
}

Nanoseconds real_now(clockid_t clock) {
  timespec time = {};
  FAILSIM_ORIGINAL(clock_gettime)(clock, &time);
  return nanoseconds_in(time);
}

timespec on_real_wall_clock(clockid_t clock, const timespec& time) {
  if (clock == CLOCK_REALTIME) return time;
  return as_timespec(nanoseconds_in(time) - real_now(clock) + real_now(CLOCK_REALTIME));
}

lockstep::Message message_at(lockstep::Verb verb, Nanoseconds deadline) {
  return {.value = deadline - kUptimeAtStart, .verb = verb, .needs_watch = 1};
}

int begin_wait(const lockstep::Message& message, int signal) {
  const Unnoticed unnoticed;
  const int connection = connect_to_backend();
  const f_owner_ex owner = {F_OWNER_TID, static_cast<pid_t>(FAILSIM_ORIGINAL(syscall)(SYS_gettid))};
  const bool is_sent = (signal == 0 || (::fcntl(connection, F_SETSIG, signal) == 0 &&
                                        ::fcntl(connection, F_SETOWN_EX, &owner) == 0 &&
                                        ::fcntl(connection, F_SETFL, O_ASYNC) == 0)) &&
                       ::send(connection, &message, sizeof message, MSG_NOSIGNAL) > 0;
  if (!is_sent) end_wait(connection);
  return is_sent ? connection : -1;
}

bool ask_backend(const lockstep::Message& message, lockstep::Reply& reply) {
  const Unnoticed unnoticed;
  const int connection = begin_wait(message);
  const auto got = TEMP_FAILURE_RETRY(::recv(connection, &reply, sizeof reply, 0));
  end_wait(connection);
  return got == sizeof reply;
}

void report_descriptor(lockstep::Message message, int file, const sockaddr* address,
                       socklen_t size) {
  const Unnoticed unnoticed;
  iovec parts[] = {{&message, sizeof message}, {const_cast<sockaddr*>(address), size}};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof file)] = {};
  const msghdr packet = {nullptr, 0, parts, 2, control, sizeof control, 0};
  cmsghdr* const rights = CMSG_FIRSTHDR(&packet);
  rights->cmsg_len = CMSG_LEN(sizeof file);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  std::memcpy(CMSG_DATA(rights), &file, sizeof file);
  // The backend closes the connection when it has closed its copy. Until then, the program could
  // not release an address, for example. The backend may be blocked in reading its own sockets.
  const int connection = connect_to_backend();
  if (!have_same_peer(connection, file) &&
      FAILSIM_ORIGINAL(sendmsg)(connection, &packet, MSG_NOSIGNAL) > 0)
    TEMP_FAILURE_RETRY(::recv(connection, control, 1, 0));
  end_wait(connection);
}

void end_wait(int connection) {
  if (connection < 0) return;
  const Unnoticed unnoticed;
  ::fcntl(connection, F_SETFL, 0);
  ::shutdown(connection, SHUT_RDWR);
  ::close(connection);
}

}  // namespace failsim::preload
