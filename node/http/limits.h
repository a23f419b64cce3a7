// Limits that the HTTP server of a node applies to its clients. Only tests change the defaults.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace failsim::node {

struct HttpLimits {
  std::size_t body_bytes = std::size_t{64} << 10;
  std::uint32_t header_bytes = 8U << 10;
  std::size_t connections = 256;
  // The total size of responses that clients have not read yet.
  std::size_t unsent_bytes = std::size_t{256} << 20;
  std::chrono::milliseconds request_time{10'000};   // to send a whole request
  std::chrono::milliseconds response_time{30'000};  // to take a whole response
};

}  // namespace failsim::node
