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

}  // namespace

// Returns true if a node has accepted the report. All are told, so that it depends on none of them.
bool EvidenceReports::tell_all(NodeId dead_node, const std::string& body) const {
  bool accepted = false;
  for (const NodeId node : options_.directory.nodes()) {
    if (node == dead_node) continue;
    const HttpAnswer answer = exchange({"POST", options_.description.node_address(node), kApiPort,
                                        "/v1/evidence", secret_, "", body, kReportLimit});
    accepted |= answer.transport == Transport::kAnswered && answer.status / 100 == 2;
  }
  return accepted;
}

void EvidenceReports::report(std::uint32_t dead_node, std::uint32_t instance, bool left,
                             bool computer_is_on) {
  json::object body = {{"node", node_name(dead_node)}, {"instance", instance}, {"left", left}};
  if (computer_is_on) body["computer_is_on"] = true;
  withdraw(dead_node);
  const auto tell = [this, dead_node, body](const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any stopped;
    while (!stop.stop_requested() && !tell_all(dead_node, json::serialize(body))) {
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
