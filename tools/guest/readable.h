// Calls a function whenever a descriptor can be read, for as long as the object exists.
#pragma once

#include <functional>
#include <memory>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <fcntl.h>

#include "storage/posix_file.h"

namespace failsim::cli::guest {

class Readable {
 public:
  // It makes the descriptor non-blocking. The function may destroy this object.
  Readable(boost::asio::io_context& io, FileDescriptor file, std::function<void()> read)
      : file_(std::move(file)),
        state_(std::make_shared<State>(State{{io, file_.get()}, std::move(read)})) {
    ::fcntl(file_.get(), F_SETFL, ::fcntl(file_.get(), F_GETFL) | O_NONBLOCK);
    wait(state_);
  }
  ~Readable() { state_->stream.release(); }
  Readable(const Readable&) = delete;
  Readable& operator=(const Readable&) = delete;

  int get() const { return file_.get(); }

 private:
  struct State {
    boost::asio::posix::stream_descriptor stream;
    std::function<void()> read;
  };

  static void wait(const std::shared_ptr<State>& state) {
    state->stream.async_wait(state->stream.wait_read, [state](const boost::system::error_code&) {
      if (state->stream.is_open()) state->read();
      if (state->stream.is_open()) wait(state);
    });
  }

  const FileDescriptor file_;
  const std::shared_ptr<State> state_;
};

}  // namespace failsim::cli::guest
