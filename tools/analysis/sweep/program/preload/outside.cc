// Keeps time from skipping while the program waits for something outside the simulation: for the
// answer to a prompt, or for a server that is not the cluster. Its timeouts would expire at once.
#include <cstdlib>
#include <cstring>

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/preload/shared_clock.h"
#include "tools/analysis/sweep/program/preload/variables.h"

namespace failsim::preload {
namespace {

struct ForeignConnection {
  std::atomic<pid_t> process;  // It is 0 if the descriptor is no such connection.
  int wait;
};

constexpr int kMostDescriptors = 4096;

ForeignConnection foreign_connections[kMostDescriptors];
// The WinRM gateway and this process listen on these ports.
std::atomic<bool> is_own_port[UINT16_MAX + 1];
ino_t prompt_pipe = 0;

__attribute__((constructor)) void read_variables() {
  if (const char* inode = std::getenv(kPromptPipeVariable))
    prompt_pipe = std::strtoull(inode, nullptr, 10);
  const char* const gateway = std::getenv("FAILSIM_WINRM_URL");
  if (const char* colon = gateway == nullptr ? nullptr : std::strrchr(gateway, ':')) {
    const unsigned long port = std::strtoul(colon + 1, nullptr, 10);
    if (port <= UINT16_MAX) is_own_port[port] = true;
  }
}

bool is_internet(const sockaddr* address) {
  return address->sa_family == AF_INET || address->sa_family == AF_INET6;
}

// Both families have the port in the same place.
std::uint16_t port_of(const sockaddr* address) {
  return ntohs(reinterpret_cast<const sockaddr_in*>(address)->sin_port);
}

// Clusters have loopback addresses outside 127.0.0.0/16.
bool is_cluster(const sockaddr* address) {
  in_addr_t number = reinterpret_cast<const sockaddr_in*>(address)->sin_addr.s_addr;
  if (address->sa_family == AF_INET6) {
    const in6_addr& wide = reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr;
    if (!IN6_IS_ADDR_V4MAPPED(&wide)) return false;
    number = wide.s6_addr32[3];
  }
  const std::uint32_t network = ntohl(number) >> 16;
  return network >> 8 == IN_LOOPBACKNET && (network & 0xff) != 0;
}

bool is_stream(int socket) {
  int type = 0;
  socklen_t size = sizeof type;
  return ::getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
}

bool is_prompt(int file) {
  struct stat status;
  return prompt_pipe != 0 && is_attached() && ::fstat(file, &status) == 0 &&
         S_ISFIFO(status.st_mode) && status.st_ino == prompt_pipe;
}

}  // namespace

FAILSIM_REPLACEMENT int listen(int socket, int backlog) noexcept {
  const int result = FAILSIM_ORIGINAL(listen)(socket, backlog);
  sockaddr_storage storage = {};
  auto* const address = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  if (result == 0 && ::getsockname(socket, address, &size) == 0 && is_internet(address))
    is_own_port[port_of(address)] = true;
  return result;
}

FAILSIM_REPLACEMENT int connect(int socket, const sockaddr* address, socklen_t size) {
  if (is_attached() && size >= sizeof(sockaddr_in) && is_internet(address) &&
      !is_cluster(address) && !is_own_port[port_of(address)] && is_stream(socket) &&
      socket < kMostDescriptors && foreign_connections[socket].process != ::getpid()) {
    foreign_connections[socket].wait = begin_wait(lockstep::Verb::kRealTime, now());
    foreign_connections[socket].process = ::getpid();
  }
  return FAILSIM_ORIGINAL(connect)(socket, address, size);
}

FAILSIM_REPLACEMENT int close(int file) {
  if (file >= 0 && file < kMostDescriptors) {
    ForeignConnection& connection = foreign_connections[file];
    if (connection.process != 0 && connection.process == ::getpid()) {
      connection.process = 0;
      end_wait(connection.wait);
    }
  }
  return FAILSIM_ORIGINAL(close)(file);
}

FAILSIM_REPLACEMENT ssize_t read(int file, void* buffer, std::size_t size) {
  const int turn = is_prompt(file) ? begin_wait(lockstep::Verb::kTurn, now()) : -1;
  const ssize_t got = FAILSIM_ORIGINAL(read)(file, buffer, size);
  end_wait(turn);
  return got;
}

}  // namespace failsim::preload
