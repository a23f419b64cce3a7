#include "tools/backend/processes/pending_heals.h"

#include <thread>
#include <utility>

#include "tools/backend/client/http.h"
#include "tools/backend/client/node_process.h"

namespace failsim::cli {
namespace {

void send_when_thawed(const HttpRequest& request, const NodeProcess& process,
                      const std::stop_token& stop) {
  while (!stop.stop_requested() && is_alive(process)) {
    if (!is_stopped(process) && exchange(request).transport == Transport::kAnswered) return;
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

}  // namespace

PendingHeals::PendingHeals(ClusterDirectory directory, ClusterDescription description,
                           node::Secret secret)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      secret_(std::move(secret)) {}

void PendingHeals::heal_on_frozen_nodes(std::uint64_t fault) {
  requests_.remove_if([](const std::future<void>& request) {
    return request.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  });
  HttpRequest request;
  request.method = "DELETE";
  request.target = "/v1/faults/" + std::to_string(fault) + "?local=true";
  request.port = kApiPort;
  request.secret = secret_;
  request.timeout = std::chrono::seconds(1);
  for (const NodeId node : directory_.members()) {
    const std::optional<NodeProcess> process = process_of_node(directory_, node_name(node));
    if (!process || !is_stopped(*process)) continue;
    request.address = description_.node_address(node);
    requests_.push_back(
        std::async(std::launch::async, send_when_thawed, request, *process, stop_.get_token()));
  }
}

}  // namespace failsim::cli
