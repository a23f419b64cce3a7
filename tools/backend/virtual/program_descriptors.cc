#include "tools/backend/virtual/program_descriptors.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <utility>

#include <fcntl.h>
#include <linux/magic.h>
#include <netdb.h>
#include <sys/epoll.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/vfs.h>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// The port is empty for a Unix socket. The host is empty for an unnamed one, and for any family
// that has no peers.
struct SocketAddress {
  explicit SocketAddress(const sockaddr_storage& address) {
    char name[NI_MAXHOST] = {};
    char number[NI_MAXSERV] = {};
    if (address.ss_family == AF_UNIX) {
      const auto& path = reinterpret_cast<const sockaddr_un&>(address).sun_path;
      host.assign(path, sizeof path);
      host.resize(std::min(host.find('\0', 1), host.size()));
      if (host.front() == '\0') host.replace(0, 1, host.size() == 1 ? "" : "@");
    } else if (::getnameinfo(reinterpret_cast<const sockaddr*>(&address), sizeof address, name,
                             sizeof name, number, sizeof number,
                             NI_NUMERICHOST | NI_NUMERICSERV) == 0) {
      host = name;
      port = number;
    }
  }

  std::string text() const {
    if (port.empty()) return host;
    return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + port;
  }

  bool is_loopback() const {
    return host.starts_with("127.") || host.starts_with("::ffff:127.") || host == "::1" ||
           host == "0.0.0.0" || host == "::";
  }

  std::string host;
  std::string port;
};

sockaddr_storage address_by(decltype(&::getsockname) query, int socket) {
  sockaddr_storage address = {};
  socklen_t size = sizeof address;
  if (query(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0) return {};
  return address;
}

int socket_type_of(int socket) {
  int type = 0;
  socklen_t size = sizeof type;
  return ::getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &size) == 0 ? type : 0;
}

// A socket may be bound to all of the computer's addresses, so only its port identifies it.
std::string local_address_key(int socket, const SocketAddress& address) {
  return std::to_string(socket_type_of(socket)) +
         (address.port.empty() ? " " + address.host : ":" + address.port);
}

ino_t inode_of_descriptor(int file) {
  struct stat status = {};
  return ::fstat(file, &status) == 0 ? status.st_ino : 0;
}

}  // namespace

ProgramDescriptors::ProgramDescriptors() : tracker_(::epoll_create1(EPOLL_CLOEXEC)) {
  if (tracker_.get() < 0)
    fail_errno("Opening an epoll instance failed", "Check the limit of open files.");
  ::clock_gettime(CLOCK_REALTIME_COARSE, &began_);  // The times of files come from this clock.
}

void ProgramDescriptors::note_bound(int socket) {
  const SocketAddress local(address_by(::getsockname, socket));
  if (!local.host.empty()) own_addresses_.insert(local_address_key(socket, local));
}

void ProgramDescriptors::note_connected(pid_t process, int socket, sockaddr_storage peer) {
  note_bound(socket);
  if (peer.ss_family == AF_UNSPEC) peer = address_by(::getpeername, socket);
  const SocketAddress local(address_by(::getsockname, socket));
  const SocketAddress remote(peer);
  // A datagram socket without an address, such as that of syslog(), cannot get a response.
  const bool can_receive = socket_type_of(socket) != SOCK_DGRAM || !local.host.empty();
  if (!can_receive || (peer.ss_family != AF_UNIX && remote.host.empty())) return;
  const bool is_local = remote.port.empty() || remote.is_loopback() || remote.host == local.host;
  const std::string key = is_local ? local_address_key(socket, remote) : "";
  if (own_addresses_.contains(key)) return;
  const FileId id = inode_of_descriptor(socket);
  track(socket, id);
  connections_[{id, key}] = {process,
                             "a connection to " + (remote.host.empty() ? local : remote).text()};
}

void ProgramDescriptors::note_socket_timeout(int socket) {
  const FileId id = inode_of_descriptor(socket);
  timed_sockets_.erase(id);
  for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO}) {
    timeval limit = {};
    socklen_t size = sizeof limit;
    if (::getsockopt(socket, SOL_SOCKET, option, &limit, &size) == 0 && timerisset(&limit))
      timed_sockets_.insert(id);
  }
}

void ProgramDescriptors::note_timer(pid_t process, int number, int timer, Time until) {
  const FileId id = static_cast<FileId>(process) << 32U | static_cast<std::uint32_t>(number);
  track(timer, id);
  timers_[id] = {process, until};
}

// A client may send a file that epoll does not support, which then counts as closed.
void ProgramDescriptors::track(int file, FileId id) const {
  epoll_event event = {0, {.u64 = id}};
  if (::epoll_ctl(tracker_.get(), EPOLL_CTL_ADD, file, &event) == 0) return;
  if (errno == ENOMEM || errno == ENOSPC)
    fail_errno("Watching a descriptor of the program failed", "Raise fs.epoll.max_user_watches.");
}

std::set<ProgramDescriptors::FileId> ProgramDescriptors::open_files() const {
  std::set<FileId> ids;
  std::ifstream tracked("/proc/self/fdinfo/" + std::to_string(tracker_.get()));
  for (std::string word; tracked >> word;) {
    if (FileId id = 0; word == "data:" && tracked >> std::hex >> id) ids.insert(id);
  }
  return ids;
}

std::optional<RealWait> ProgramDescriptors::armed_timer(Time now) {
  if (timers_.empty()) return std::nullopt;
  const std::set<FileId> open = open_files();
  std::erase_if(timers_, [&](const auto& timer) {
    return timer.second.second <= now || !open.contains(timer.first);
  });
  if (timers_.empty()) return std::nullopt;
  return RealWait{timers_.begin()->second.first, "a timerfd"};
}

std::optional<RealWait> ProgramDescriptors::outside_connection() {
  if (connections_.empty()) return std::nullopt;
  const std::set<FileId> open = open_files();
  std::erase_if(connections_, [&](const auto& one) {
    return own_addresses_.contains(one.first.second) || !open.contains(one.first.first);
  });
  if (connections_.empty()) return std::nullopt;
  return connections_.begin()->second;
}

std::string ProgramDescriptors::real_file_of(const BlockedCall& call) const {
  for (const std::string& path : call.awaited_files()) {
    struct statx file = {};
    if (::statx(AT_FDCWD, path.c_str(), 0, STATX_TYPE | STATX_INO | STATX_BTIME, &file) != 0)
      continue;
    if (S_ISSOCK(file.stx_mode) && call.transferring_descriptor() >= 0 &&
        timed_sockets_.contains(file.stx_ino))
      return "a socket with SO_RCVTIMEO or SO_SNDTIMEO";
    // The program inherits no pipe from outside.
    struct statfs system = {};
    if (!S_ISFIFO(file.stx_mode) || ::statfs(path.c_str(), &system) != 0 ||
        system.f_type == PIPEFS_MAGIC)
      continue;
    const timespec created = {file.stx_btime.tv_sec, file.stx_btime.tv_nsec};
    if ((file.stx_mask & STATX_BTIME) == 0 ||
        std::pair(created.tv_sec, created.tv_nsec) < std::pair(began_.tv_sec, began_.tv_nsec))
      return "a FIFO that is older than the run";
  }
  return "";
}

}  // namespace failsim::cli
