// A connection between two processes of failsim, which carries one JSON object per line. Its texts
// may contain any bytes. The peer is trusted, so a line has no limit.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tools/base/json.h"

namespace failsim::cli {

class JsonSocket {
 public:
  // Takes the ownership of a stream socket.
  explicit JsonSocket(int descriptor = -1) : descriptor_(descriptor) {}
  JsonSocket(JsonSocket&& other) noexcept
      : descriptor_(std::exchange(other.descriptor_, -1)), unread_(std::move(other.unread_)) {}
  ~JsonSocket();

  // Connects this socket to a new one, which it returns.
  JsonSocket open_peer();
  void close();

  // These throw a Failure if the peer has ended. receive() waits for a message.
  void send(const json::object& message) const;
  json::object receive();
  // Returns a message if a whole one has arrived.
  std::optional<json::object> take();

  // It is readable whenever take() has something to do.
  int descriptor() const { return descriptor_; }

 private:
  std::optional<json::object> read(int flags);

  int descriptor_;
  std::string unread_;  // It never contains a whole line.
};

}  // namespace failsim::cli
