// Counts and logs failed authentications on one port. Logging is rate-limited, so a flood of
// unauthenticated connections cannot fill the node log.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <utility>

namespace failsim::node {

class AuthFailureLog {
 public:
  // `port` names the service in the node log, for example "the shared volume".
  explicit AuthFailureLog(std::string port) : port_(std::move(port)) {}

  // Counts one failure. Thread-safe. Logs the 1st, 2nd, 4th, 8th failure and so on.
  void turned_away();

 private:
  const std::string port_;
  std::atomic<std::uint64_t> count_ = 0;
};

}  // namespace failsim::node
