#include "tools/backend/operations/node_stop.h"

#include <algorithm>
#include <set>
#include <utility>

#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/node_commands.h"

namespace failsim::cli {
namespace {

// The holder of this lock checks the quorum and acts on the result.
constexpr const char* kQuorumCheckLock = "quorum-check";

std::string announcement_lock(NodeId member) {
  return "stopping-" + node_name(member);
}

std::set<NodeId> shutdowns_in_progress(const ClusterDirectory& directory) {
  std::set<NodeId> members;
  for (const NodeId member : directory.members()) {
    const node::ComputerStatus status = computer_status(directory, member);
    if (status.service && status.state == node::ComputerState::kShuttingDown &&
        !status.is_shutdown_pending())
      members.insert(member);
  }
  return members;
}

std::set<NodeId> announced_stops(const ClusterDirectory& directory) {
  std::set<NodeId> members = shutdowns_in_progress(directory);
  for (const NodeId member : directory.members()) {
    const node::ComputerStatus status = computer_status(directory, member);
    if ((status.service && status.is_shutdown_pending()) ||
        OperationLock::is_held(directory, announcement_lock(member)))
      members.insert(member);
  }
  return members;
}

// A member without a process counts as gone, even if the cluster has not noticed yet.
bool has_majority_without(const ClusterDirectory& directory, const json::object& quorum,
                          const std::set<NodeId>& leaving) {
  std::uint64_t votes = 0;
  for (const json::object& member : quorum_members_in(quorum)) {
    const NodeId id = id_of_member(member);
    if (!flag_in(member, "is_present") || leaving.contains(id)) continue;
    if (runs_service(directory, id)) votes += number_in(member, "votes");
  }
  return votes >= number_in(quorum, "votes_needed");
}

// Returns true if the cluster has marked every node without a process as Down, or never can.
bool has_noticed_exits(Client& client) {
  const json::object quorum = quorum_of(client);
  if (number_in(quorum, "votes_present") < number_in(quorum, "votes_needed")) return true;
  if (!flag_in(quorum, "quorum")) return false;
  const json::value nodes = client.get("/v1/nodes");
  return std::ranges::none_of(nodes.as_array(), [&client](const json::value& node) {
    const std::string state = enum_name_in(node.as_object(), "state");
    return (state == "Up" || state == "Paused") &&
           !runs_service(client.directory(), id_of_member(node.as_object()));
  });
}

bool hears_all_running(const ClusterDirectory& directory, const json::object& quorum) {
  return std::ranges::all_of(quorum_members_in(quorum), [&directory](const json::object& member) {
    return flag_in(member, "is_present") || !runs_service(directory, id_of_member(member));
  });
}

enum class QuorumAfterStop : std::uint8_t { kUnchanged, kLost, kDependsOnOtherStops };

QuorumAfterStop quorum_after_stop(Client& client, const std::string& node,
                                  std::set<NodeId> leaving) {
  using enum QuorumAfterStop;
  const ClusterDirectory& directory = client.directory();
  const NodeId self = node_number(directory, node);
  leaving.insert(self);
  // A cluster that has no quorum cannot lose it.
  const auto loses_majority = [&](const json::object& quorum) {
    return has_majority_without(directory, quorum, {}) &&
           !has_majority_without(directory, quorum, leaving);
  };
  try {
    // A node that has just restarted may lead before it has received everybody's heartbeat.
    constexpr std::chrono::seconds kLongestHeartbeatInterval{4};
    json::object quorum;
    poll_until_true(client, kLongestHeartbeatInterval, [&] {
      quorum = quorum_of(client);
      return !loses_majority(quorum) || hears_all_running(directory, quorum);
    });
    if (!flag_in(quorum, "is_dynamic")) {
      // An eviction or an addition may be about to change the voters.
      if (!flag_in(quorum, "is_settled") && (flag_in(quorum, "quorum") || loses_majority(quorum))) {
        wait_for_votes(client);
        quorum = quorum_of(client);
      }
      return loses_majority(quorum) ? kLost : kUnchanged;
    }
    if (!loses_majority(quorum)) return kUnchanged;
    const auto is_in_progress = [&](NodeId member) {
      return member != self && !computer_status(directory, member).is_shutdown_pending();
    };
    if (std::ranges::any_of(leaving, is_in_progress)) return kDependsOnOtherStops;
    if (leaving.size() > 1) return kLost;
    // Dynamic quorum may be about to make the node dispensable.
    poll_until_true(client, client.limit(), [&client] { return has_noticed_exits(client); });
    wait_for_votes(client);
    return is_needed_for_quorum(client, node) ? kLost : kUnchanged;
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return kUnchanged;
  }
}

}  // namespace

NodeStop::NodeStop(Client& client, std::string node, std::optional<Error> refusal)
    : client_(client), node_(std::move(node)), refusal_(std::move(refusal)) {
  if (!refusal_) {
    announce();
  } else if (!poll_until_true(client_, kNoTimeLimit, [this] { return try_to_announce(); })) {
    fail(*refusal_);
  }
}

void NodeStop::announce() {
  const ClusterDirectory& directory = client_.directory();
  announcement_.emplace(directory, announcement_lock(node_number(directory, node_)),
                        OperationLock::Mode::kShared);
}

bool NodeStop::try_to_announce() {
  const OperationLock lock(client_.directory(), kQuorumCheckLock);
  const std::set<NodeId> announced = announced_stops(client_.directory());
  const QuorumAfterStop quorum = quorum_after_stop(client_, node_, announced);
  if (quorum == QuorumAfterStop::kDependsOnOtherStops) return false;
  if (quorum == QuorumAfterStop::kUnchanged) {
    announce();
    return true;
  }
  Error error = refusal_.value();
  for (const NodeId other : announced) {
    const std::string name = client_.directory().names().node(other);
    if (!computer_status(client_.directory(), other).is_shutdown_scheduled) {
      error.message += " " + name + " is already being stopped.";
    } else if (name != node_) {
      error.message += " " + name + " has a scheduled shutdown.";
      error.next += " To cancel the shutdown: failsim node cancel-shutdown " + name;
    }
  }
  fail(error);
}

void NodeStop::finish(const std::function<void()>& stop) {
  if (!refusal_) return stop();
  const OperationLock lock(client_.directory(), kQuorumCheckLock);
  const std::set<NodeId> leaving = shutdowns_in_progress(client_.directory());
  if (quorum_after_stop(client_, node_, {}) == QuorumAfterStop::kLost ||
      (!leaving.empty() && quorum_after_stop(client_, node_, leaving) == QuorumAfterStop::kLost)) {
    fail(refusal_->code, refusal_->message + " Another member left after the stop had begun.",
         refusal_->next + " To undo the drain: failsim node resume " + node_);
  }
  stop();
}

OperationLock lock_for_eviction(Client& client, const std::string& node) {
  OperationLock lock(client.directory(), kQuorumCheckLock);
  const NodeId evicted = client.directory().names().find_node(node);
  if (!has_majority_without(client.directory(), quorum_of(client), {evicted})) {
    poll_until_true(client, client.limit(), [&client] { return has_noticed_exits(client); });
  }
  return lock;
}

}  // namespace failsim::cli
