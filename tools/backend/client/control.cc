#include "tools/backend/client/control.h"

#include <cstring>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "tools/backend/client/lockstep_client.h"

namespace failsim::cli {
namespace {

constexpr const char* kName = "control.sock";
constexpr std::size_t kMaximumLine = 64 * 1024;

class DirectoryHandle {
 public:
  explicit DirectoryHandle(const fs::path& path)
      : descriptor_(::open(path.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC)) {
    if (descriptor_ < 0) fail_errno("Opening " + path.string() + " failed", "Check the path.");
  }
  ~DirectoryHandle() { ::close(descriptor_); }
  DirectoryHandle(const DirectoryHandle&) = delete;
  DirectoryHandle& operator=(const DirectoryHandle&) = delete;

  int get() const { return descriptor_; }
  sockaddr_un address(const char* name) const {
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    const std::string path = "/proc/self/fd/" + std::to_string(descriptor_) + "/" + name;
    std::memcpy(address.sun_path, path.c_str(), path.size() + 1);
    return address;
  }

 private:
  int descriptor_;
};

void limit_waiting(int socket, time_t seconds) {
  const timeval limit{seconds, 0};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
}

bool send_line(int socket, const std::string& text, std::string_view content = {}) {
  const std::string line = (text + "\n").append(content);
  std::size_t sent = 0;
  while (sent < line.size()) {
    const ssize_t wrote = ::send(socket, line.data() + sent, line.size() - sent, MSG_NOSIGNAL);
    if (wrote <= 0) return false;
    sent += static_cast<std::size_t>(wrote);
  }
  return true;
}

std::string receive_line(int socket) {
  std::string line;
  char byte = 0;
  while (line.size() < kMaximumLine && TEMP_FAILURE_RETRY(::recv(socket, &byte, 1, 0)) == 1 &&
         byte != '\n') {
    line += byte;
  }
  return line;
}

std::optional<json::object> receive_answer(int socket) {
  std::optional<json::object> answer = parse_object(receive_line(socket));
  if (!answer || !answer->contains(kRawContent)) return answer;
  json::string content(answer->at(kRawContent).to_number<std::size_t>(), '\0');
  for (std::size_t done = 0; done < content.size();) {
    const ssize_t got =
        TEMP_FAILURE_RETRY(::recv(socket, content.data() + done, content.size() - done, 0));
    if (got <= 0) return std::nullopt;
    done += static_cast<std::size_t>(got);
  }
  answer->at(kRawContent) = std::move(content);
  return answer;
}

const sockaddr* generic(const sockaddr_un& address) {
  return reinterpret_cast<const sockaddr*>(&address);
}

}  // namespace

std::chrono::seconds command_limit(const ClusterDirectory& directory, std::chrono::seconds usual) {
  return fs::exists(lockstep_folder(directory)) ? std::chrono::minutes(10) : usual;
}

int listen_in(const fs::path& directory, const char* name, int type) {
  const DirectoryHandle handle(directory);
  ::unlinkat(handle.get(), name, 0);
  const int listener = ::socket(AF_UNIX, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  const sockaddr_un address = handle.address(name);
  if (listener < 0 || ::bind(listener, generic(address), sizeof address) != 0 ||
      ::fchmodat(handle.get(), name, 0600, 0) != 0 || ::listen(listener, SOMAXCONN) != 0) {
    fail_errno("Opening the socket " + (directory / name).string() + " failed",
               "Choose another directory with --dir.");
  }
  return listener;
}

int connect_in(const fs::path& directory, const char* name, int type) {
  const DirectoryHandle handle(directory);
  const int socket = ::socket(AF_UNIX, type | SOCK_CLOEXEC, 0);
  if (socket < 0) fail_errno("Opening a socket failed", "Check the limit of open files.");
  const sockaddr_un address = handle.address(name);
  if (::connect(socket, generic(address), sizeof address) == 0) return socket;
  ::close(socket);
  return -1;
}

int listen_for_commands(const fs::path& directory) {
  return listen_in(directory, kName, SOCK_STREAM);
}

std::optional<json::object> accept_command(int listener, int& connection,
                                           std::chrono::seconds limit) {
  connection = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
  if (connection < 0) return std::nullopt;
  limit_waiting(connection, limit.count());
  return parse_object(receive_line(connection));
}

void answer_command(int connection, const json::object& answer) {
  if (const json::value* const content = answer.if_contains(kRawContent)) {
    const json::string& bytes = content->as_string();
    send_line(connection, json::serialize(json::object{{kRawContent, bytes.size()}}), bytes);
  } else {
    send_line(connection, json::serialize(answer));
  }
  ::close(connection);
}

json::object command_supervisor(const ClusterDirectory& directory, const json::object& command,
                                std::chrono::seconds limit) {
  if (text_in(command, "command") != "down") directory.require_same_formats();
  const int socket = connect_in(directory.path(), kName, SOCK_STREAM);
  std::optional<json::object> answer;
  if (socket >= 0) {
    limit_waiting(socket, command_limit(directory, limit).count());
    if (send_line(socket, json::serialize(command))) answer = receive_answer(socket);
  }
  if (socket >= 0) ::close(socket);
  if (!answer) {
    fail(Code::kConnectionRefused,
         "The supervisor of the cluster in " + directory.path().string() + " does not answer.",
         "Stop what is left with `failsim down` and start again with `failsim up`.");
  }
  if (answer->contains("error")) fail(error_from_json(object_in(*answer, "error")));
  return *std::move(answer);
}

}  // namespace failsim::cli
