#include "tools/control/stop_guard.h"

#include <algorithm>
#include <set>

#include "tools/control/members.h"

namespace failsim::control {
namespace {

// The holder of this lock checks the quorum and acts on the result.
Task<Cluster::Lock> lock_quorum_check(Cluster& cluster) {
  return cluster.lock("quorum-check", Cluster::Sharing::kExclusive);
}

std::string announcement_of(NodeId member) {
  return "stopping-" + node_name(member);
}

std::set<NodeId> shutdowns_in_progress(const Cluster& cluster) {
  std::set<NodeId> members;
  for (const NodeId member : cluster.members()) {
    const node::ComputerStatus status = cluster.computer(member);
    if (status.service && status.state == node::ComputerState::kShuttingDown &&
        !status.is_shutdown_pending())
      members.insert(member);
  }
  return members;
}

std::set<NodeId> announced_stops(const Cluster& cluster) {
  std::set<NodeId> members = shutdowns_in_progress(cluster);
  for (const NodeId member : cluster.members()) {
    const node::ComputerStatus status = cluster.computer(member);
    if ((status.service && status.is_shutdown_pending()) ||
        cluster.is_locked(announcement_of(member)))
      members.insert(member);
  }
  return members;
}

// A member without a process counts as gone, even if the cluster has not noticed yet.
bool has_majority_without(const Cluster& cluster, const Quorum& quorum,
                          const std::set<NodeId>& leaving) {
  const auto votes = std::ranges::count_if(quorum.seats, [&](const Quorum::Seat& seat) {
    return seat.votes && seat.is_present && !leaving.contains(seat.id) &&
           cluster.runs_service(seat.id);
  });
  return std::cmp_greater_equal(votes, quorum.needed);
}

// Waits until the cluster misses every member without a process, or never can.
Task<> wait_until_exits_are_noticed(Cluster& cluster) {
  const auto has_exited = [&](const NodeRow& row) {
    return row.is_up && !cluster.runs_service(row.id);
  };
  const auto is_dead_witness = [&](const Quorum::Seat& seat) {
    return is_witness(seat.id) && seat.is_present && !cluster.runs_service(seat.id);
  };
  const Deadline deadline(cluster);
  do {
    const Quorum quorum = cluster.quorum();
    if (!quorum.has_votes()) co_return;
    if (quorum.is_led && std::ranges::none_of(quorum.seats, is_dead_witness)) {
      const std::vector<NodeRow> rows = co_await cluster.nodes();
      if (std::ranges::none_of(rows, has_exited)) co_return;
    }
  } while (co_await deadline.pause());
}

enum class QuorumAfterStop : std::uint8_t { kUnchanged, kLost, kDependsOnOtherStops };

Task<QuorumAfterStop> quorum_after_stop(Cluster& cluster, NodeId self, std::set<NodeId> leaving,
                                        Drain drain) {
  using enum QuorumAfterStop;
  if (!cluster.mistakes().has(Mistake::kCountStoppingVote)) leaving.insert(self);
  Quorum quorum;
  // A cluster that has no quorum cannot lose it.
  const auto loses_majority = [&] {
    return has_majority_without(cluster, quorum, {}) &&
           !has_majority_without(cluster, quorum, leaving);
  };
  const auto is_counted_if_running = [&](const Quorum::Seat& seat) {
    return seat.is_present || !cluster.runs_service(seat.id);
  };
  try {
    // A node that has just restarted may lead before it has received everybody's heartbeat.
    const Deadline longest_heartbeat_interval(cluster, 4 * kSecond);
    co_await longest_heartbeat_interval.until([&] {
      quorum = cluster.quorum();
      return !loses_majority() || std::ranges::all_of(quorum.seats, is_counted_if_running);
    });
    if (!quorum.is_dynamic) {
      // An eviction or an addition may be about to change the voters.
      if (!quorum.is_settled && (quorum.is_led || loses_majority())) {
        co_await wait_for_votes(cluster);
        quorum = cluster.quorum();
      }
      co_return loses_majority() ? kLost : kUnchanged;
    }
    if (!loses_majority()) co_return kUnchanged;
    const auto is_in_progress = [&](NodeId member) {
      return member != self && !cluster.computer(member).is_shutdown_pending();
    };
    if (std::ranges::any_of(leaving, is_in_progress)) co_return kDependsOnOtherStops;
    if (leaving.size() > 1) co_return kLost;
    // Dynamic quorum may be about to make the node dispensable.
    co_await wait_until_exits_are_noticed(cluster);
    co_await wait_for_votes(cluster);
    quorum = cluster.quorum();
    if (drain == Drain::kOver) co_return loses_majority() ? kLost : kUnchanged;
    const auto is_needed = [self](const auto& seat) { return seat.id == self && !seat.may_stop; };
    co_return std::ranges::any_of(quorum.seats, is_needed) ? kLost : kUnchanged;
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    co_return kUnchanged;
  }
}

Error with_other_stops(const Cluster& cluster, Error refusal, NodeId self,
                       const std::set<NodeId>& announced) {
  for (const NodeId other : announced) {
    const std::string name = cluster.name(other);
    if (!cluster.computer(other).is_shutdown_scheduled) {
      refusal.message += " " + name + " is already being stopped.";
    } else if (other != self) {
      refusal.message += " " + name + " has a scheduled shutdown.";
      refusal.next += " To cancel the shutdown: failsim node cancel-shutdown " + name;
    }
  }
  return refusal;
}

}  // namespace

Task<Cluster::Lock> announce_stop(Cluster& cluster, NodeId member, std::optional<Error> refusal) {
  const Deadline deadline(cluster, Deadline::kNoLimit);
  Cluster::Lock check;
  while (refusal) {
    check = co_await lock_quorum_check(cluster);
    const std::set<NodeId> announced = announced_stops(cluster);
    const QuorumAfterStop quorum =
        co_await quorum_after_stop(cluster, member, announced, Drain::kToCome);
    if (quorum == QuorumAfterStop::kUnchanged) break;
    if (quorum == QuorumAfterStop::kLost)
      fail(with_other_stops(cluster, *refusal, member, announced));
    check = nullptr;
    if (!co_await deadline.pause()) fail(*refusal);
  }
  co_return co_await cluster.lock(announcement_of(member), Cluster::Sharing::kShared);
}

Task<Cluster::Lock> confirm_stop(Cluster& cluster, NodeId member, std::optional<Error> refusal,
                                 Drain drain) {
  if (!refusal) co_return nullptr;
  Cluster::Lock check = co_await lock_quorum_check(cluster);
  const std::set<NodeId> leaving = shutdowns_in_progress(cluster);
  QuorumAfterStop quorum = co_await quorum_after_stop(cluster, member, std::set<NodeId>(), drain);
  if (quorum != QuorumAfterStop::kLost && !leaving.empty())
    quorum = co_await quorum_after_stop(cluster, member, leaving, drain);
  if (quorum != QuorumAfterStop::kLost) co_return check;
  fail(refusal->code, refusal->message + " A member left or restarted after the stop had begun.",
       refusal->next + " To undo the drain: failsim node resume " + cluster.name(member));
}

Task<Cluster::Lock> lock_for_eviction(Cluster& cluster, NodeId node) {
  Cluster::Lock check = co_await lock_quorum_check(cluster);
  const bool can_be_spared = has_majority_without(cluster, cluster.quorum(), {node});
  if (!can_be_spared) co_await wait_until_exits_are_noticed(cluster);
  co_return check;
}

}  // namespace failsim::control
