// Sends the requests of one run of a script to the cluster, from a child process. A request can
// wait for hours, retry and start commands. Ending that process stops all of this at once.
#pragma once

#include <functional>

#include "tools/base/json_socket.h"
#include "tools/windows/gateway/shell/sandbox.h"

namespace failsim::remote {

// Calls `work` in a child process that ends with the caller. The caller must have no other thread.
pid_t fork_worker(const std::function<void()>& work);

class Relay {
 public:
  Relay(const cli::ClusterDirectory& directory, const Sandbox& sandbox, const Account& account);
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  // Each message is a request of the script, and gets the result of answer_request().
  cli::JsonSocket& socket() { return socket_; }

 private:
  cli::JsonSocket socket_;
  pid_t process_ = 0;
};

}  // namespace failsim::remote
