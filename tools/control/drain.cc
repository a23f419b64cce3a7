#include "tools/control/drain.h"

#include <algorithm>

#include "tools/control/members.h"

namespace failsim::control {
namespace {

pb::Request pause_until_start(NodeId node, bool drains, bool takes_offline) {
  pb::Request request;
  pb::Request::PauseNode& pause = *request.mutable_pause_node();
  pause.set_node(node);
  pause.set_until_start(true);
  pause.set_drain(drains);
  pause.set_offline(takes_offline);
  return request;
}

// Returns the task of the drain, which may be under way already.
Task<TaskId> begin_drain(Cluster& cluster, NodeId node, bool takes_offline) {
  try {
    const pb::Reply reply = co_await cluster.ask(pause_until_start(node, true, takes_offline));
    co_return reply.task();
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kDrainInProgress) throw;
  }
  const std::vector<NodeRow> rows = co_await cluster.nodes();
  const auto found = std::ranges::find(rows, node, &NodeRow::id);
  co_return found == rows.end() ? 0 : found->drain;
}

Task<Deadline> drain_deadline(Cluster& cluster) {
  const auto minutes = static_cast<Duration>(co_await cluster.setting("ShutdownTimeoutInMinutes"));
  co_return Deadline(cluster, std::min(Deadline::kNoLimit, 60 * kSecond * minutes));
}

// Returns why VMs remain on the node, or an empty string.
Task<std::string> wait_for_drain(Cluster& cluster, TaskId drain, Deadline deadline) {
  while (!deadline.has_passed()) {
    const TaskRow task = co_await cluster.task(drain);
    if (!task.is_complete) continue;
    if (co_await wait_for_votes(cluster)) co_return task.error;
    co_return "The time limit expired before the node's vote was transferred.";
  }
  co_return "The time limit expired before the node was drained (ShutdownTimeoutInMinutes).";
}

}  // namespace

Task<std::string> drain_for_stop(Cluster& cluster, NodeId node) {
  try {
    if (is_witness(node) || !cluster.quorum().is_led) co_return "";
    if (co_await cluster.setting("DrainOnShutdown") == 0) co_return "";
    const Deadline deadline = co_await drain_deadline(cluster);
    const TaskId drain = co_await begin_drain(cluster, node, true);
    co_return co_await wait_for_drain(cluster, drain, deadline);
  } catch (const Failure& failure) {
    co_return failure.error.message;
  }
}

Task<std::string> drain_for_upgrade(Cluster& cluster, NodeId node) {
  if (is_witness(node)) co_return "";
  const Deadline deadline = co_await drain_deadline(cluster);
  const TaskId drain = co_await begin_drain(cluster, node, false);
  co_return co_await wait_for_drain(cluster, drain, deadline);
}

Task<> take_groups_offline(Cluster& cluster, bool computers_stay_on) {
  std::vector<NodeRow> rows = co_await cluster.nodes();
  std::erase_if(rows, [](const NodeRow& row) { return !row.is_up; });
  // A node that has just stopped is still Up in the cluster database, but it cannot be drained.
  std::erase_if(rows, [&cluster](const NodeRow& row) { return !cluster.runs_service(row.id); });
  // All nodes are paused first, so that no group has anywhere to go.
  for (const NodeRow& row : rows) {
    if (!row.is_paused) co_await cluster.ask(pause_until_start(row.id, false, false));
  }
  const Deadline deadline = co_await drain_deadline(cluster);
  std::vector<TaskId> tasks;
  tasks.reserve(rows.size());
  for (const NodeRow& row : rows) tasks.push_back(co_await begin_drain(cluster, row.id, true));
  if (!computers_stay_on) {
    const std::vector<NodeId> hosts = co_await cluster.hosts_of_unclustered_vms();
    for (const NodeRow& row : rows) {
      if (std::ranges::count(hosts, row.id) == 0) continue;
      pb::Request request;
      request.mutable_stop_unclustered_vms()->set_node(row.id);
      const pb::Reply reply = co_await cluster.ask(request);
      tasks.push_back(reply.task());
    }
  }
  for (const TaskId task : tasks) {
    const std::string left = co_await wait_for_drain(cluster, task, deadline);
    if (left.empty()) continue;
    fail(Code::kOperationAborted, "The cluster is still running, and its nodes are paused. " + left,
         "Try again, or leave out --offline to turn the remaining VMs off.");
  }
}

}  // namespace failsim::control
