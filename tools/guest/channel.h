// Messages between the processes behind `guest run`, on sockets of the type SOCK_SEQPACKET. A
// message is a short text, and may carry a descriptor.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "storage/posix_file.h"

namespace failsim::cli::guest {

struct ChannelMessage {
  std::string text;
  FileDescriptor file = {};
};

std::pair<FileDescriptor, FileDescriptor> channel_pair();
// Returns false if the other end has gone. The text must not be empty.
bool send_message(int socket, std::string_view text, int file = -1);
// Returns nothing if the other end has gone. The text is empty if a non-blocking socket has no
// message.
std::optional<ChannelMessage> receive_message(int socket);

// Runs `make` in a child process, and returns its descriptor or throws its Failure.
FileDescriptor descriptor_from_child(const std::function<FileDescriptor()>& make);

}  // namespace failsim::cli::guest
