// Tells the cluster of the faults that the launcher performs, so that they stand among its events.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "tools/backend/supervisor.h"
#include "tools/base/json.h"

namespace failsim::cli {

// One note after the other, each until some node has had it recorded: without a quorum they wait.
class FaultTeller {
 public:
  explicit FaultTeller(const SupervisorOptions& options) : options_(options) {}

  // Returns at once. A note that is still waiting when the teller ends is only in the log.
  void tell(json::object note);

 private:
  void run(const std::stop_token& stop);
  bool post(const std::string& body, std::uint64_t sequence);

  const SupervisorOptions& options_;
  const node::Secret secret_ = options_.directory.secret();
  const std::string client_ = "launcher-" + random_hex(8);
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<std::string> untold_;
  std::jthread thread_{std::bind_front(&FaultTeller::run, this)};
};

}  // namespace failsim::cli
