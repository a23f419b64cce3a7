#include "tools/guest/channel.h"

#include <array>
#include <cerrno>
#include <cstring>

#include <sys/socket.h>
#include <sys/wait.h>

#include "tools/guest/kernel.h"

namespace failsim::cli::guest {

std::pair<FileDescriptor, FileDescriptor> channel_pair() {
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
    fail_errno("Opening a socket failed", "Check the limit on open files.");
  return {FileDescriptor(ends[0]), FileDescriptor(ends[1])};
}

bool send_message(int socket, std::string_view text, int file) {
  iovec part = {const_cast<char*>(text.data()), text.size()};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof file)> control = {};
  msghdr header = {nullptr, 0, &part, 1, control.data(), file < 0 ? 0 : control.size(), 0};
  if (cmsghdr* const rights = CMSG_FIRSTHDR(&header)) {
    rights->cmsg_len = CMSG_LEN(sizeof file);
    rights->cmsg_level = SOL_SOCKET;
    rights->cmsg_type = SCM_RIGHTS;
    std::memcpy(CMSG_DATA(rights), &file, sizeof file);
  }
  return ::sendmsg(socket, &header, MSG_NOSIGNAL) > 0;
}

std::optional<ChannelMessage> receive_message(int socket) {
  std::array<char, 8192> text;
  iovec part = {text.data(), text.size()};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control = {};
  msghdr header = {nullptr, 0, &part, 1, control.data(), CMSG_LEN(sizeof(int)), 0};
  const ssize_t size = ::recvmsg(socket, &header, MSG_CMSG_CLOEXEC);
  if (size < 0 && errno == EAGAIN) return ChannelMessage();
  if (size <= 0) return std::nullopt;
  int file = -1;
  if (const cmsghdr* const rights = CMSG_FIRSTHDR(&header))
    std::memcpy(&file, CMSG_DATA(rights), sizeof file);
  return ChannelMessage{{text.data(), static_cast<std::size_t>(size)}, FileDescriptor(file)};
}

FileDescriptor descriptor_from_child(const std::function<FileDescriptor()>& make) {
  auto [own, theirs] = channel_pair();
  const pid_t child = must(::fork(), "Starting a process");
  if (child == 0) {
    try {
      send_message(theirs.get(), "made", make().get());
    } catch (const Failure& failure) {
      send_message(theirs.get(), failure.error.message);
    }
    ::_exit(0);
  }
  theirs = FileDescriptor();
  std::optional<ChannelMessage> result = receive_message(own.get());
  ::waitpid(child, nullptr, 0);
  if (result && result->file.get() >= 0) return std::move(result->file);
  fail(Code::kNoSystemResources, result ? result->text : "A process of the VM was killed.", "");
}

}  // namespace failsim::cli::guest
