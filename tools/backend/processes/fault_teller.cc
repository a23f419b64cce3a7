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

FaultTeller::FaultTeller(ClusterDirectory directory, ClusterDescription description,
                         node::Secret secret)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      secret_(std::move(secret)),
      client_("launcher-" + random_hex(8)),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

FaultTeller::~FaultTeller() = default;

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
    bool is_told = post(body, sequence);
    lock.lock();
    while (!is_told && !stop.stop_requested()) {
      changed_.wait_for(lock, stop, kTellPause, [] { return false; });
      lock.unlock();
      is_told = post(body, sequence);
      lock.lock();
    }
    if (stop.stop_requested()) return;
  }
}

bool FaultTeller::post(const std::string& body, std::uint64_t sequence) {
  HttpRequest request;
  request.method = "POST";
  request.target = "/v1/fault-notes";
  request.port = kApiPort;
  request.secret = secret_;
  request.request_id = client_ + ":" + std::to_string(sequence);
  request.body = body;
  for (const std::chrono::milliseconds limit : kAttemptLimits) {
    request.timeout = limit;
    for (const NodeId node : directory_.nodes()) {
      request.address = description_.node_address(node);
      const HttpAnswer answer = exchange(request);
      if (answer.transport == Transport::kAnswered && answer.status / 100 == 2) return true;
    }
  }
  return false;
}

}  // namespace failsim::cli
