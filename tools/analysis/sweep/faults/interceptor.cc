#include "tools/analysis/sweep/faults/interceptor.h"

#include <cerrno>
#include <list>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>

#include "node/api/interception.h"
#include "tools/backend/client/control.h"

namespace failsim::cli::sweep {
namespace {

// Returns false if `stop` becomes readable.
bool wait_until_readable(int descriptor, int stop) {
  pollfd waiting[] = {{descriptor, POLLIN, 0}, {stop, POLLIN, 0}};
  while (::poll(waiting, 2, -1) < 0 && errno == EINTR) {
  }
  return waiting[1].revents == 0;
}

}  // namespace

std::optional<json::object> Interception::receive() const {
  if (!wait_until_readable(socket_.get(), stop_)) return std::nullopt;
  std::string text(node::kLongestInterceptedMessage, '\0');
  // No caller holds a lock here, but the analyzer overlooks std::unique_lock::unlock().
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection)
  const ssize_t got = ::recv(socket_.get(), text.data(), text.size(), 0);
  if (got <= 0) return std::nullopt;
  text.resize(static_cast<std::size_t>(got));
  json::parse_options options;
  options.allow_invalid_utf8 = true;  // A client can send any bytes.
  return json::parse(text, {}, options).as_object();
}

// The node may have died, and then there is nobody to tell.
void Interception::reply(const json::object& message) const {
  const std::string text = json::serialize(message);
  ::send(socket_.get(), text.data(), text.size(), MSG_NOSIGNAL);
}

Interceptor::Interceptor(const ClusterDirectory& directory, Handler handler)
    : handler_(std::move(handler)), stop_(::eventfd(0, EFD_CLOEXEC)) {
  if (stop_.get() < 0) fail_errno("Opening an eventfd failed", "Check the limit of open files.");
  FileDescriptor listener(listen_in(directory.path(), node::kInterceptionSocket, SOCK_SEQPACKET));
  accepting_ = std::async(std::launch::async, &Interceptor::accept_all, this, std::move(listener));
}

Interceptor::~Interceptor() {
  ::eventfd_write(stop_.get(), 1);
}

void Interceptor::stop() {
  ::eventfd_write(stop_.get(), 1);
  accepting_.get();
}

void Interceptor::accept_all(FileDescriptor listener) {
  std::list<std::future<void>> handlers;
  // It is closed first, so that no request waits while the handlers end.
  const FileDescriptor socket = std::move(listener);
  while (wait_until_readable(socket.get(), stop_.get())) {
    FileDescriptor connection(::accept4(socket.get(), nullptr, nullptr, SOCK_CLOEXEC));
    if (connection.get() < 0 && errno != EAGAIN && errno != ECONNABORTED) {
      fail_errno("Accepting a request failed", "Check the limit of open files.");
    }
    if (connection.get() < 0) continue;
    handlers.push_back(std::async(
        std::launch::async,
        [this](FileDescriptor accepted) {
          handler_(Interception(std::move(accepted), stop_.get()));
        },
        std::move(connection)));
    std::erase_if(handlers, [](std::future<void>& handler) {
      if (handler.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return false;
      handler.get();
      return true;
    });
  }
  for (std::future<void>& handler : handlers) handler.get();
}

}  // namespace failsim::cli::sweep
