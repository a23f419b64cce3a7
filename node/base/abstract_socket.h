// Non-blocking sockets of the type SOCK_SEQPACKET in the abstract namespace of unix(7).
//
// They need no file, so they work on a full disk. Any user can take a name or connect to it, so
// both ends check each other.
#pragma once

#include <cerrno>
#include <optional>
#include <string>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "storage/posix_file.h"

namespace failsim {

// `use` is bind or connect. The result is empty if it fails, and errno says why.
inline FileDescriptor open_abstract_socket(const std::string& name,
                                           int (*use)(int, const sockaddr*, socklen_t)) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  name.copy(address.sun_path + 1, sizeof address.sun_path - 1);
  FileDescriptor socket(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (socket.get() < 0 ||
      use(socket.get(), reinterpret_cast<sockaddr*>(&address), sizeof address) == 0)
    return socket;
  const int reason = errno;
  socket = FileDescriptor();
  errno = reason;
  return socket;
}

inline std::optional<ucred> peer_of_socket(int socket) {
  ucred peer{};
  socklen_t size = sizeof peer;
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0) return std::nullopt;
  return peer;
}

inline bool is_peer_own_user(int socket) {
  const std::optional<ucred> peer = peer_of_socket(socket);
  return peer && peer->uid == ::geteuid();
}

// The result is empty unless this process listens there.
inline FileDescriptor connect_to_process(const std::string& name, pid_t process) {
  FileDescriptor socket = open_abstract_socket(name, ::connect);
  const std::optional<ucred> peer = peer_of_socket(socket.get());
  return peer && peer->pid == process ? std::move(socket) : FileDescriptor();
}

}  // namespace failsim
