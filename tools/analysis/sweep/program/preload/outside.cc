// Keeps time from skipping while the program waits for something outside the simulation: for the
// answer to a prompt, or for the peer of a socket. Its timeouts would expire at once. The backend
// decides which peers are outside (tools/backend/virtual/program_descriptors.h).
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

ino_t prompt_pipe = 0;
unsigned long gateway_port = 0;

__attribute__((constructor)) void read_variables() {
  if (const char* inode = std::getenv(kPromptPipeVariable))
    prompt_pipe = std::strtoull(inode, nullptr, 10);
  const char* const gateway = std::getenv("FAILSIM_WINRM_URL");
  if (const char* colon = gateway == nullptr ? nullptr : std::strrchr(gateway, ':'))
    gateway_port = std::strtoul(colon + 1, nullptr, 10);
}

// Clusters have loopback addresses outside 127.0.0.0/16. The WinRM gateway has a port of its own.
bool is_cluster(const sockaddr* address, socklen_t size) {
  if (size < sizeof(sockaddr_in)) return false;
  const auto* const narrow = reinterpret_cast<const sockaddr_in*>(address);
  in_addr_t number = narrow->sin_addr.s_addr;
  if (address->sa_family == AF_INET6) {
    const in6_addr& wide = reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr;
    number = IN6_IS_ADDR_V4MAPPED(&wide) ? wide.s6_addr32[3] : 0;
  } else if (address->sa_family != AF_INET) {
    return false;
  }
  const std::uint32_t network = ntohl(number) >> 16;
  return ntohs(narrow->sin_port) == gateway_port ||
         (network >> 8 == IN_LOOPBACKNET && (network & 0xff) != 0);
}

bool is_prompt(int file) {
  struct stat status;
  return prompt_pipe != 0 && is_attached() && ::fstat(file, &status) == 0 &&
         S_ISFIFO(status.st_mode) && status.st_ino == prompt_pipe;
}

// Reports the socket unless the call that returned `result` has failed.
template <typename Result>
Result reported(Result result, lockstep::Verb verb, int socket, const void* peer = nullptr,
                socklen_t size = 0) {
  const auto* const address = static_cast<const sockaddr*>(peer);
  if (is_attached() && (result >= 0 || errno == EINPROGRESS) && !is_cluster(address, size))
    report_descriptor({.verb = verb}, socket, address, size);
  return result;
}

}  // namespace

FAILSIM_REPLACEMENT int bind(int socket, const sockaddr* address, socklen_t size) noexcept {
  return reported(FAILSIM_ORIGINAL(bind)(socket, address, size), lockstep::Verb::kBound, socket);
}

FAILSIM_REPLACEMENT int listen(int socket, int backlog) noexcept {
  return reported(FAILSIM_ORIGINAL(listen)(socket, backlog), lockstep::Verb::kBound, socket);
}

FAILSIM_REPLACEMENT int connect(int socket, const sockaddr* address, socklen_t size) {
  return reported(FAILSIM_ORIGINAL(connect)(socket, address, size), lockstep::Verb::kConnected,
                  socket, address, size);
}

FAILSIM_REPLACEMENT int accept4(int listener, sockaddr* address, socklen_t* size, int flags) {
  const int socket = FAILSIM_ORIGINAL(accept4)(listener, address, size, flags);
  return reported(socket, lockstep::Verb::kConnected, socket);
}

FAILSIM_REPLACEMENT int accept(int listener, sockaddr* address, socklen_t* size) {
  return accept4(listener, address, size, 0);
}

FAILSIM_REPLACEMENT ssize_t sendto(int socket, const void* data, std::size_t bytes, int flags,
                                   const sockaddr* address, socklen_t size) {
  const ssize_t sent = FAILSIM_ORIGINAL(sendto)(socket, data, bytes, flags, address, size);
  if (address == nullptr) return sent;
  return reported(sent, lockstep::Verb::kConnected, socket, address, size);
}

FAILSIM_REPLACEMENT ssize_t sendmsg(int socket, const msghdr* packet, int flags) {
  const ssize_t sent = FAILSIM_ORIGINAL(sendmsg)(socket, packet, flags);
  if (sent < 0 || packet->msg_name == nullptr) return sent;
  return reported(sent, lockstep::Verb::kConnected, socket, packet->msg_name, packet->msg_namelen);
}

FAILSIM_REPLACEMENT int setsockopt(int socket, int level, int option, const void* value,
                                   socklen_t size) noexcept {
  const int result = FAILSIM_ORIGINAL(setsockopt)(socket, level, option, value, size);
  if (level != SOL_SOCKET || (option != SO_RCVTIMEO && option != SO_SNDTIMEO)) return result;
  return reported(result, lockstep::Verb::kSocketTimeout, socket);
}

FAILSIM_REPLACEMENT ssize_t read(int file, void* buffer, std::size_t size) {
  const int turn = is_prompt(file) ? begin_wait(message_at(lockstep::Verb::kTurn, now())) : -1;
  const ssize_t got = FAILSIM_ORIGINAL(read)(file, buffer, size);
  end_wait(turn);
  return got;
}

}  // namespace failsim::preload
