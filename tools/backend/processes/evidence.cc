#include "tools/backend/processes/evidence.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>

#include <boost/json/serialize.hpp>

#include "tools/backend/client/http.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kReportLimit{2000};
constexpr std::chrono::milliseconds kReportPause{50};

// Whether some node accepted it; each is told, so that the news does not hang on one.
bool tell_all(const ClusterDirectory& directory, const ClusterDescription& description,
              HttpRequest& request, std::uint32_t dead_node) {
  bool accepted = false;
  for (const NodeId node : directory.nodes()) {
    if (node == dead_node) continue;
    request.address = description.node_address(node);
    const HttpAnswer answer = exchange(request);
    accepted |= answer.transport == Transport::kAnswered && answer.status / 100 == 2;
  }
  return accepted;
}

}  // namespace

EvidenceReports::EvidenceReports(ClusterDirectory directory, ClusterDescription description,
                                 node::Secret secret)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      secret_(std::move(secret)) {}

void EvidenceReports::report(std::uint32_t dead_node, std::uint32_t instance, bool left,
                             bool computer_is_on) {
  json::object body = {{"node", node_name(dead_node)}, {"instance", instance}, {"left", left}};
  if (computer_is_on) body["computer_is_on"] = true;
  withdraw(dead_node);
  const auto tell = [this, dead_node, body](const std::stop_token& stop) {
    HttpRequest request;
    request.method = "POST";
    request.target = "/v1/evidence";
    request.port = kApiPort;
    request.secret = secret_;
    request.timeout = kReportLimit;
    request.body = json::serialize(body);
    std::mutex mutex;
    std::condition_variable_any stopped;
    while (!stop.stop_requested() && !tell_all(directory_, description_, request, dead_node)) {
      std::unique_lock lock(mutex);
      stopped.wait_for(lock, stop, kReportPause, [] { return false; });
    }
  };
  reports_[dead_node] = std::jthread(tell);
}

void EvidenceReports::withdraw(std::uint32_t node) {
  const auto report = reports_.find(node);
  if (report == reports_.end()) return;
  report->second.request_stop();
  withdrawn_.push_back(std::move(report->second));
  reports_.erase(report);
}

void EvidenceReports::request_stop() {
  for (auto& [node, thread] : reports_) thread.request_stop();
}

}  // namespace failsim::cli
