// A timer in real time that nobody has to keep.
#pragma once

#include <chrono>
#include <functional>
#include <memory>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "cluster/base/time.h"

namespace failsim::node {

inline void call_after(boost::asio::io_context& io, Duration delay, std::function<void()> call) {
  const auto timer =
      std::make_shared<boost::asio::steady_timer>(io, std::chrono::nanoseconds(delay));
  timer->async_wait([timer, call = std::move(call)](const boost::system::error_code& canceled) {
    if (!canceled) call();
  });
}

}  // namespace failsim::node
