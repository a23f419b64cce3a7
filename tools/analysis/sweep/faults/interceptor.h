// The sweep's end of node/api/interception.h: it accepts a connection from a node for each request.
#pragma once

#include <functional>
#include <future>
#include <optional>

#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli::sweep {

// The connection for one request. Its waits end when the interceptor stops.
class Interception {
 public:
  Interception(FileDescriptor socket, int stop) : socket_(std::move(socket)), stop_(stop) {}

  // Returns nothing if the node has died.
  std::optional<json::object> receive() const;
  void reply(const json::object& message) const;
  // The descriptor becomes readable when the interceptor stops.
  int stop_descriptor() const { return stop_; }

 private:
  FileDescriptor socket_;
  int stop_;
};

// Calls the handler in a thread of its own for each request. Without an interceptor, the nodes
// serve requests as usual.
class Interceptor {
 public:
  using Handler = std::function<void(const Interception&)>;

  Interceptor(const ClusterDirectory& directory, Handler handler);
  ~Interceptor();
  Interceptor(const Interceptor&) = delete;
  Interceptor& operator=(const Interceptor&) = delete;

  // Waits for the handlers, and throws an exception that one of them has thrown.
  void stop();

 private:
  void accept_all(FileDescriptor listener);

  const Handler handler_;
  const FileDescriptor stop_;  // an eventfd, which stays readable
  std::future<void> accepting_;
};

}  // namespace failsim::cli::sweep
