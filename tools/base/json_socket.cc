#include "tools/base/json_socket.h"

#include <cerrno>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

[[noreturn]] void fail_without_peer() {
  fail(Code::kOperationAborted, "A worker process of failsim has ended unexpectedly.",
       "Check whether this machine has run out of memory.");
}

}  // namespace

JsonSocket::~JsonSocket() {
  close();
}

JsonSocket JsonSocket::open_peer() {
  close();
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
    fail_errno("Opening a socket failed", "Check the limit of open files.");
  descriptor_ = ends[0];
  return JsonSocket(ends[1]);
}

void JsonSocket::close() {
  if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  unread_.clear();
}

void JsonSocket::send(const json::object& message) const {
  const std::string line = json::serialize(message) + "\n";
  for (std::string_view rest = line; !rest.empty();) {
    const ssize_t count =
        TEMP_FAILURE_RETRY(::send(descriptor_, rest.data(), rest.size(), MSG_NOSIGNAL));
    if (count < 0) fail_without_peer();
    rest.remove_prefix(static_cast<std::size_t>(count));
  }
}

json::object JsonSocket::receive() {
  return read(0).value();
}

std::optional<json::object> JsonSocket::take() {
  return read(MSG_DONTWAIT);
}

// The next line stays in the socket, so that a poll() still reports it.
std::optional<json::object> JsonSocket::read(int flags) {
  while (!unread_.ends_with('\n')) {
    char bytes[1 << 14];
    const ssize_t count =
        TEMP_FAILURE_RETRY(::recv(descriptor_, bytes, sizeof bytes, flags | MSG_PEEK));
    if (count < 0 && errno == EAGAIN) return std::nullopt;
    if (count <= 0) fail_without_peer();
    const std::string_view arrived(bytes, static_cast<std::size_t>(count));
    const std::size_t end = arrived.find('\n');
    const std::size_t length = end == std::string_view::npos ? arrived.size() : end + 1;
    if (::recv(descriptor_, bytes, length, MSG_DONTWAIT) != static_cast<ssize_t>(length))
      fail_without_peer();
    unread_.append(bytes, length);
  }
  json::parse_options options;
  options.allow_invalid_utf8 = true;
  return json::parse(std::exchange(unread_, {}), {}, options).as_object();
}

}  // namespace failsim::cli
