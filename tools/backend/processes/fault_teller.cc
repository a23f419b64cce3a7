#include "tools/backend/processes/fault_teller.h"

#include <chrono>
#include <utility>

#include <boost/json/serialize.hpp>

#include "tools/backend/client/http.h"
#include "tools/base/files.h"

namespace failsim::cli {
namespace {

// A node that is frozen takes the request and does not answer: the others are asked first.
constexpr std::chrono::milliseconds kAttemptLimits[] = {std::chrono::milliseconds(250),
                                                        std::chrono::milliseconds(2'000)};
constexpr std::chrono::milliseconds kTellPause{200};
constexpr std::size_t kUntoldMax = 256;

}  // namespace

void FaultTeller::tell(json::object note) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  note["time_ms"] = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  const std::lock_guard lock(mutex_);
  untold_.push_back(json::serialize(note));
  if (untold_.size() > kUntoldMax) untold_.pop_front();
  changed_.notify_one();
}

void FaultTeller::run(const std::stop_token& stop) {
  std::uint64_t sequence = 0;
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, stop, [this] { return !untold_.empty(); })) {
    const std::string body = std::move(untold_.front());
    untold_.pop_front();
    ++sequence;
    lock.unlock();
    while (!post(body, sequence) && !stop.stop_requested()) {
      std::unique_lock pause(mutex_);
      changed_.wait_for(pause, stop, kTellPause, [] { return false; });
    }
    if (stop.stop_requested()) return;
    lock.lock();
  }
}

bool FaultTeller::post(const std::string& body, std::uint64_t sequence) {
  const std::string id = client_ + ":" + std::to_string(sequence);
  for (const std::chrono::milliseconds limit : kAttemptLimits) {
    for (const NodeId node : options_.directory.nodes()) {
      const HttpAnswer answer = exchange({"POST", options_.description.node_address(node), kApiPort,
                                          "/v1/fault-notes", secret_, id, body, limit});
      if (answer.transport == Transport::kAnswered && answer.status / 100 == 2) return true;
    }
  }
  return false;
}

}  // namespace failsim::cli
