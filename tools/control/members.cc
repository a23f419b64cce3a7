#include "tools/control/members.h"

#include <algorithm>

#include "tools/control/computers.h"
#include "tools/control/stop_guard.h"

namespace failsim::control {
namespace {

constexpr const char* kExplainQuorum = "See what is missing: failsim explain quorum";

// The row is empty if the node that responds has not learned yet that this node was added.
Task<NodeRow> row_of(Cluster& cluster, NodeId node) {
  const std::vector<NodeRow> rows = co_await cluster.nodes();
  const auto found = std::ranges::find(rows, node, &NodeRow::id);
  co_return found == rows.end() ? NodeRow() : *found;
}

// The row of a restarted node may still describe its previous service.
bool has_joined(const Cluster& cluster, const NodeRow& row) {
  return row.is_up && row.instance == cluster.computer(row.id).service;
}

bool is_present(const Quorum& quorum, NodeId member) {
  return std::ranges::any_of(
      quorum.seats, [member](const auto& seat) { return seat.id == member && seat.is_present; });
}

}  // namespace

Task<pb::Reply> request_members(Cluster& cluster, pb::Request request) {
  Cluster::Lock lock;
  if (request.has_evict_node())
    lock = co_await lock_for_eviction(cluster, request.evict_node().node());
  co_return co_await cluster.ask(request);
}

Task<pb::Reply> change_members(Cluster& cluster, pb::Request request) {
  const pb::Reply reply = co_await request_members(cluster, request);
  cluster.admit_members(request.add_node().name());
  co_return reply;
}

Task<bool> wait_for_votes(Cluster& cluster) {
  const Deadline deadline(cluster);
  co_return co_await deadline.until([&] {
    const Quorum quorum = cluster.quorum();
    return !quorum.has_votes() || (quorum.is_settled && quorum.is_led);
  });
}

Task<> wait_until_counted(Cluster& cluster, NodeId member) {
  const auto is_counted = [&] {
    const Quorum quorum = cluster.quorum();
    return is_present(quorum, member) && quorum.is_settled;
  };
  const Deadline deadline(cluster);
  if (co_await deadline.until(is_counted)) co_return;
  fail(Code::kTimeout,
       cluster.name(member) + " is a running member, but the votes have not been adjusted yet.",
       kExplainQuorum);
}

Task<> wait_for_leader(Cluster& cluster, NodeId node) {
  const Deadline deadline(cluster);
  if (co_await deadline.until([&] { return cluster.has_quorum(node); })) co_return;
  const std::string name = cluster.name(node);
  fail(Code::kTimeout, name + " is running but has no leader yet.",
       "Read its log with: failsim logs " + name);
}

Task<> wait_until_joined(Cluster& cluster, NodeId node, Joined joined) {
  const std::string name = cluster.name(node);
  const Deadline deadline(cluster);
  do {
    require_started(cluster, node);
    if (!cluster.quorum().is_led) co_return;
    const NodeRow row = co_await row_of(cluster, node);
    if (has_joined(cluster, row) || (joined == Joined::kJoiningOrUp && row.is_joining)) co_return;
    if (row.is_quarantined) {
      fail(Code::kNodeNotAvailable, name + " is running but cannot join: it is in quarantine.",
           "'failsim node clear-quarantine " + name + "' clears the quarantine.");
    }
  } while (co_await deadline.pause());
  fail(Code::kTimeout,
       name + " is running, but the cluster still does not report it as Up after " +
           time_limit_text(cluster) + ".",
       "Look for the cause with: failsim fault list, failsim logs " + name);
}

Task<> restore_from_backup(Cluster& cluster, NodeId node) {
  co_await start_at_once(cluster, node, Start::kFromBackup);
  co_await wait_for_leader(cluster, node);
  cluster.admit_members("");
  co_await wait_until_joined(cluster, node, Joined::kUp);
  co_await wait_for_rejoins(cluster);
}

Task<> wait_for_rejoins(Cluster& cluster) {
  const Deadline deadline(cluster, 10 * kSecond);
  for (const NodeId member : cluster.members()) {
    while (!cluster.has_exited(member)) {
      bool is_back = is_present(cluster.quorum(), member) && cluster.responds(member);
      if (is_back && !is_witness(member))
        is_back = has_joined(cluster, co_await row_of(cluster, member));
      if (is_back) break;
      if (!co_await deadline.pause()) co_return;
    }
  }
}

}  // namespace failsim::control
