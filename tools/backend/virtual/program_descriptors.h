// Finds the descriptors through which a program waits for something that runs in real time.
//
// These are sockets with a peer outside the program, sockets with a timeout, armed timer
// descriptors, and FIFOs that are older than the run. The preloaded library reports the sockets
// and the timers (lockstep_protocol.h). This class keeps none of them open.
#pragma once

#include <cstdint>
#include <ctime>
#include <map>
#include <optional>
#include <set>
#include <string>

#include <sys/socket.h>
#include <sys/types.h>

#include "cluster/base/time.h"
#include "storage/posix_file.h"
#include "tools/backend/program/blocked_call.h"

namespace failsim::cli {

// This describes a wait during which virtual time has to follow real time.
struct RealWait {
  pid_t process = 0;
  std::string what;  // An example is "a connection to 127.0.0.1:5432".
};

class ProgramDescriptors {
 public:
  ProgramDescriptors();

  void note_bound(int socket);
  // If `peer` has the family AF_UNSPEC, the socket's own peer is meant.
  void note_connected(pid_t process, int socket, sockaddr_storage peer);
  void note_socket_timeout(int socket);
  // `number` is the number of the descriptor in that process.
  void note_timer(pid_t process, int number, int timer, Time until);

  std::optional<RealWait> armed_timer(Time now);
  // Call it when the program is blocked, so that it has reported both ends of its own connections.
  std::optional<RealWait> outside_connection();
  // Describes a file of this call that makes it wait in real time, or returns an empty text.
  std::string real_file_of(const BlockedCall& call) const;

 private:
  // An open file is known by the inode of a socket, or by the process and number of a timer.
  using FileId = std::uint64_t;

  void track(int file, FileId id) const;
  std::set<FileId> open_files() const;

  // The kernel removes a file from this epoll instance when its last descriptor is closed.
  const FileDescriptor tracker_;
  timespec began_ = {};
  std::set<std::string> own_addresses_;
  // The key also has the peer's address, as in `own_addresses_`.
  std::map<std::pair<FileId, std::string>, RealWait> connections_;
  std::set<FileId> timed_sockets_;
  std::map<FileId, std::pair<pid_t, Time>> timers_;
};

}  // namespace failsim::cli
