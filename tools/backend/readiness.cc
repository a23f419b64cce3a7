#include "tools/backend/readiness.h"

#include <condition_variable>
#include <mutex>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/base/units.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/http.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kReadyLimit{60'000};
constexpr std::chrono::milliseconds kPause{20};
constexpr std::chrono::milliseconds kAttemptLimit{2000};
// Where some were left out there may be no quorum: that is for the administrator to mend.
constexpr std::chrono::milliseconds kLeaderLimitOfAPart{5000};
// CLUSTER_NODE_STATE: a paused node takes no VMs, and is there all the same.
constexpr std::uint64_t kNodeUp = 0;
constexpr std::uint64_t kNodePaused = 2;

HttpAnswer ask(const ClusterDescription& description, const node::Secret& secret, std::uint32_t node,
               const std::string& target) {
  return exchange(
      {"GET", description.node_address(node), kApiPort, target, secret, "", "", kAttemptLimit});
}

// Why a node cannot tell whether it is led; empty if it can.
std::string missing_at(const ClusterDescription& description, const node::Secret& secret,
                       std::uint32_t node, bool& is_led) {
  const std::string name = description.names.node(node);
  const HttpAnswer answer = ask(description, secret, node, "/v1/status");
  const std::optional<json::object> status = parse_object(answer.body);
  if (answer.transport != Transport::kAnswered) return name + " does not answer";
  if (answer.status != 200 || !status) return name + " gives no status";
  is_led = !text_in(*status, "leader").empty();
  return "";
}

// What the cluster has not yet agreed on about its nodes. A node that was Up before the restart may
// still be shown so: the incarnation tells the processes apart.
std::string missing_in_cluster(const ClusterDescription& description, const node::Secret& secret,
                               NodeId asked, const RunningProcesses& running) {
  const HttpAnswer answer = ask(description, secret, asked, "/v1/nodes");
  const std::optional<json::value> nodes = parse_json(answer.body);
  if (answer.status != 200 || !nodes || !nodes->is_array()) {
    return description.names.node(asked) + " lists no nodes";
  }
  for (const json::value& value : nodes->get_array()) {
    if (!value.is_object()) continue;
    const json::object& node = value.get_object();
    const auto instance = static_cast<std::uint32_t>(number_in(node, "incarnation"));
    const RunningChild* const child = running.find(node_name(id_of_member(node)));
    const std::uint64_t state = enum_value_in(node, "state");
    if (child == nullptr || is_kept_out(node)) continue;
    const bool is_up = (state == kNodeUp || state == kNodePaused) && child->instance == instance;
    if (!is_up) return text_in(node, "name") + " is " + enum_name_in(node, "state");
  }
  return "";
}

// Of the nodes that have a process: one may learn only now that it was evicted.
std::string missing_now(const ClusterDirectory& directory, const ClusterDescription& description,
                        const node::Secret& secret, bool is_part_overdue) {
  const RunningProcesses running = directory.processes().value_or(RunningProcesses{});
  std::vector<NodeId> nodes = directory.nodes();
  std::erase_if(nodes, [&](NodeId node) { return running.find(node_name(node)) == nullptr; });
  if (nodes.empty()) return "no node runs";
  const bool is_part = running.children.size() <= directory.members().size();  // with the volume
  for (const NodeId node : nodes) {
    bool is_led = false;
    std::string missing = missing_at(description, secret, node, is_led);
    if (!missing.empty()) return missing;
    if (!is_led)
      return is_part && is_part_overdue ? "" : description.names.node(node) + " knows no leader";
  }
  return missing_in_cluster(description, secret, nodes.front(), running);
}

}  // namespace

bool accepts_connections(const std::string& address, std::uint16_t port) {
  const int probe = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in there = {};
  there.sin_family = AF_INET;
  there.sin_port = htons(port);
  ::inet_pton(AF_INET, address.c_str(), &there.sin_addr);
  const bool connected =
      probe >= 0 && ::connect(probe, reinterpret_cast<sockaddr*>(&there), sizeof there) == 0;
  if (probe >= 0) ::close(probe);
  return connected;
}

std::optional<Error> wait_until_ready(const ClusterDirectory& directory,
                                      const ClusterDescription& description,
                                      const node::Secret& secret, const std::stop_token& stop) {
  const auto deadline = std::chrono::steady_clock::now() + kReadyLimit;
  const auto deadline_of_a_part = std::chrono::steady_clock::now() + kLeaderLimitOfAPart;
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::string missing;
  while (!stop.stop_requested() && std::chrono::steady_clock::now() < deadline) {
    try {
      missing = missing_now(directory, description, secret,
                            std::chrono::steady_clock::now() > deadline_of_a_part);
    } catch (const Failure& failure) {
      return failure.error;
    }
    if (missing.empty()) return std::nullopt;
    std::unique_lock lock(mutex);
    stopped.wait_for(lock, stop, kPause, [] { return false; });
  }
  return Error{Code::kTimeout,
               "The cluster did not become ready within " +
                   show_duration_ms(static_cast<std::uint64_t>(kReadyLimit.count())) + ": " +
                   missing + ".",
               "Read the reason with: failsim logs"};
}

}  // namespace failsim::cli
