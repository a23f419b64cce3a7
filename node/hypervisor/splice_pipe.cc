#include "node/hypervisor/splice_pipe.h"

#include <array>
#include <cerrno>
#include <csignal>

#include <fcntl.h>
#include <unistd.h>

namespace failsim::node {
namespace {

// All pipes of a user share a quota of 64 MiB by default, so a pipe should be no larger than
// useful.
constexpr int kPipeBytes = 256 * 1024;

void block_sigpipe() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGPIPE);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

}  // namespace

SplicePipe::SplicePipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_NONBLOCK | O_CLOEXEC) != 0) return;
  read_end_ = FileDescriptor(ends[0]);
  write_end_ = FileDescriptor(ends[1]);
  // If the quota is used up, the pipe keeps its size and merely needs more calls.
  fcntl(write_end_.get(), F_SETPIPE_SZ, kPipeBytes);
}

std::optional<ssize_t> SplicePipe::send(int socket, std::span<const iovec> pieces) {
  if (!write_end_.valid()) return std::nullopt;
  if (queued_bytes_ == 0) {
    const ssize_t queued =
        vmsplice(write_end_.get(), pieces.data(), pieces.size(), SPLICE_F_NONBLOCK);
    if (queued <= 0) return give_up();
    queued_bytes_ = static_cast<std::size_t>(queued);
  }
  block_sigpipe();
  const ssize_t sent =
      splice(read_end_.get(), nullptr, socket, nullptr, queued_bytes_, SPLICE_F_NONBLOCK);
  if (sent < 0 && (errno == EINVAL || errno == ENOSYS || errno == EPERM)) return give_up();
  if (sent > 0) queued_bytes_ -= static_cast<std::size_t>(sent);
  return sent;
}

// Nothing is lost with the pipe, because its content was not yet reported as sent.
std::nullopt_t SplicePipe::give_up() {
  read_end_ = FileDescriptor();
  write_end_ = FileDescriptor();
  return std::nullopt;
}

}  // namespace failsim::node
