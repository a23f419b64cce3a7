// Shows the keeper the system calls of a program that its disk and its network would not see.
//
// A seccomp filter makes the calling thread wait until the keeper has answered.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "tools/guest/kernel.h"
#include "tools/guest/readable.h"

namespace failsim::cli::guest {

// Installs the filter for this process and its descendants, and returns the listener.
FileDescriptor trap_calls(const std::vector<std::uint32_t>& trapped);

class TrappedCalls {
 public:
  // Any thread may call this. The call then returns with this errno, or with 0 for success. Without
  // one, the kernel performs it.
  using Answer = std::function<void(std::optional<int> error)>;
  using Handler = std::function<void(const CallNotice&, Answer)>;

  TrappedCalls(boost::asio::io_context& io, FileDescriptor listener, Handler handler);

 private:
  void take();

  const std::shared_ptr<FileDescriptor> answers_;
  const Handler handler_;
  std::optional<Readable> listener_;
};

}  // namespace failsim::cli::guest
