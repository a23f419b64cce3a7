// Shows the keeper the system calls of a program that its disk would not see: sync and syncfs.
//
// A seccomp filter makes the calling thread wait until the keeper has answered.
#pragma once

#include <functional>
#include <memory>

#include "tools/guest/kernel.h"
#include "tools/guest/readable.h"

namespace failsim::cli::guest {

// Installs the filter for this process and its descendants, and returns the listener.
FileDescriptor trap_calls();

class TrappedCalls {
 public:
  // Any thread may call this. With 0, the kernel performs the call. Otherwise it fails so.
  using Answer = std::function<void(int error)>;
  using Handler = std::function<void(const CallNotice&, Answer)>;

  TrappedCalls(boost::asio::io_context& io, FileDescriptor listener, Handler handler);

 private:
  void take();

  const std::shared_ptr<FileDescriptor> answers_;
  const Handler handler_;
  std::optional<Readable> listener_;
};

}  // namespace failsim::cli::guest
