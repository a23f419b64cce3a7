#include "tools/scenario/virtual/node_commands.h"

#include <algorithm>

#include "cluster/membership/quorum_view.h"
#include "cluster/request/commands.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/object_name.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/run/status.h"

namespace failsim::scenario {
namespace {

constexpr Duration kNodeEnds = 10 * kSecond;
constexpr Duration kPollInterval = 10 * kMillisecond;

pb::Request pause_for_stop(NodeId node, bool drains) {
  pb::Request request;
  request.mutable_pause_node()->set_node(node);
  request.mutable_pause_node()->set_until_start(true);
  request.mutable_pause_node()->set_drain(drains);
  request.mutable_pause_node()->set_offline(drains);
  return request;
}

void answer_with(const Operator::Done& done, const std::optional<Error>& error) {
  error ? answer(done, error->code, error->message) : answer(done, Code::kOk);
}

Duration shutdown_timeout(const ClusterState& state) {
  return 60 * kSecond * state.cluster_dword("ShutdownTimeoutInMinutes");
}

}  // namespace

void NodeCommands::poll(const std::function<bool()>& condition, Duration at_most,
                        const std::function<void(bool)>& then) {
  if (condition()) return then(true);
  if (at_most <= 0) return then(false);
  world_.queue().after(kPollInterval, [this, condition, at_most, then] {
    poll(condition, at_most - kPollInterval, then);
  });
}

// The row of a restarted node may still describe its previous process.
bool NodeCommands::is_up(NodeId node) const {
  const pb::Node* row = view_.node(node);
  return row != nullptr && row->state() == pb::NODE_UP && world_.is_running(node) &&
         row->incarnation() == world_.process(node)->incarnation();
}

bool NodeCommands::is_in_quarantine(NodeId node) const {
  const pb::Node* row = view_.node(node);
  return row != nullptr && is_quarantined(*row, view_.state()->policy_time());
}

bool NodeCommands::is_needed_for_quorum(NodeId node) const {
  const NodeId asked = best_informed_node(view_);
  if (asked == kNoNode) return false;
  return std::ranges::any_of(view_.votes_seen_by(asked).seats, [node](const auto& seat) {
    return seat.id == node && !seat.may_stop;
  });
}

void NodeCommands::run(const Action& action, const Operator::Done& done) {
  if (action.verb == "down") {
    if (action.has("--offline") && !is_cluster_down_)
      return take_groups_offline(false, done, [this, done] { take_down(done); });
    return take_down(done);
  }
  if (action.verb == "up") return bring_up(done);
  if (action.verb == "cluster stop") return stop_all_nodes(action.has("--service"), done);
  if (action.verb == "cluster start") {
    if (is_cluster_down_) return answer(done, Code::kConnectionRefused, "The cluster is down.");
    return start_all_nodes(action.has("--service"), done);
  }
  const ClusterState* agreed = view_.state();
  if (agreed != nullptr && !is_cluster_down_) world_.follow_members(*agreed);
  const NodeId node = world_.names().find_node(action.words[0]);
  if (!world_.has(node)) {
    return answer(done, Code::kNodeNotFound, no_such_node(action.words[0]).message);
  }
  if (action.verb == "node start") return start(node, action, done);
  if (world_.power().status(node).state == node::ComputerState::kOff) {
    return answer(done, Code::kNodeDown, world_.names().node(node) + " is not running.");
  }
  if (action.verb == "node cancel-shutdown")
    return answer_with(done, world_.power().cancel_shutdown(node));
  if (action.verb != "node kill") return stop(node, action, done);
  world_.note(action_note(incident::Action::Kind::kKill, node));
  world_.power().cut(node);
  world_.kill(node, sim::World::Evidence::kReported);
  answer(done, Code::kOk);
}

void NodeCommands::wait_for_computer(NodeId node, const Operator::Done& failed,
                                     const std::function<void()>& then) {
  const auto has_ended = [this, node] { return !world_.power().status(node).is_changing; };
  const bool was_stuck = world_.power().status(node).is_stuck;
  const auto has_news = [=, this] {
    return has_ended() || world_.power().status(node).is_stuck != was_stuck;
  };
  poll(has_news, was_stuck ? Operator::kTimeLimit : kNever, [=, this](bool is_in_time) {
    if (has_ended()) return then();
    if (is_in_time) return wait_for_computer(node, failed, then);
    answer(failed, Code::kTimeout,
           "A fault holds up the shutdown or the boot of " + world_.names().node(node) + ".");
  });
}

// ---- node start ---------------------------------------------------------------------------------

void NodeCommands::start(NodeId node, const Action& action, const Operator::Done& done) {
  if (version_ == Version::k1) return start_process(node, action, done);
  if (const auto error = request::usage_error(action)) {
    return answer(done, error->code, error->message);
  }
  if (is_cluster_down_) return answer(done, Code::kConnectionRefused, "The cluster is down.");
  if (!action.has("--clear-quarantine")) return start_process(node, action, done);
  pb::Request request;
  request.mutable_clear_quarantine()->set_node(node);
  operator_.ask(request, [this, node, action, done](const pb::Reply& reply) {
    if (reply.code() != 0) return done(reply);
    if (world_.is_running(node)) return wait_until_up(node, action, done);
    start_process(node, action, done);
  });
}

void NodeCommands::start_process(NodeId node, const Action& action, const Operator::Done& done) {
  if (world_.is_on(node) && !world_.is_running(node)) {
    if (const auto refusal = world_.power().service_start_refusal(node))
      return answer_with(done, refusal);
    world_.power().cut(node);
  } else if (action.has("--service") && !world_.is_on(node)) {
    return answer_with(done, request::computer_not_on(world_.names().node(node)));
  } else if (action.has("--service") &&
             (action.has("--force-quorum") || action.has("--prevent-quorum"))) {
    world_.crash_service(node, sim::World::Evidence::kReported);
  }
  if (action.has("--force-quorum")) {
    const auto error = world_.start_forcing_quorum(node);
    if (error) return answer(done, error->code, error->message);
  } else if (action.has("--prevent-quorum")) {
    world_.start_preventing_quorum(node);
  } else if (version_ != Version::k1 && world_.is_running(node)) {
    return answer(done, Code::kInvalidState, world_.names().node(node) + " is already running.");
  } else {
    world_.is_on(node) ? world_.start(node) : world_.power().boot(node);
  }
  const bool waits = !action.has("--no-wait") && !is_witness(node);
  if (version_ == Version::k1 ||
      (!waits && (world_.is_running(node) || world_.power().status(node).is_changing))) {
    return answer(done, Code::kOk);
  }
  wait_for_computer(node, done, [=, this] { wait_until_up(node, action, done); });
}

// Without quorum no node can be reported as Up, so `node start` returns at once.
void NodeCommands::wait_until_up(NodeId node, const Action& action, const Operator::Done& done) {
  const bool needs_leader = action.has("--force-quorum") || action.verb == "node restart";
  const bool or_joining = action.has("--until-joining");
  const auto has_joined = [this, node, needs_leader, or_joining] {
    if (needs_leader && !world_.has_quorum(node)) return false;
    if (or_joining && view_.node(node) != nullptr && view_.node(node)->is_joining()) return true;
    const NodeId asked = best_informed_node(view_);
    return asked == kNoNode || !world_.has_quorum(asked) || is_up(node);
  };
  const auto is_decided = [this, node, has_joined] {
    return !world_.is_running(node) || has_joined() || is_in_quarantine(node);
  };
  poll(is_decided, Operator::kTimeLimit, [this, node, has_joined, done](bool is_in_time) {
    const std::string name = world_.names().node(node);
    if (!is_in_time) return answer(done, Code::kTimeout, name + " is running, but is not Up.");
    if (!world_.is_running(node)) {
      return answer(done, Code::kNodeNotAvailable, name + " exited after it was started.");
    }
    if (has_joined()) return answer(done, Code::kOk);
    answer(done, Code::kNodeNotAvailable, name + " cannot join: it is in quarantine.");
  });
}

// ---- node stop ----------------------------------------------------------------------------------

bool NodeCommands::is_shutting_down(NodeId node) const {
  const node::ComputerStatus status = world_.power().status(node);
  return status.state == node::ComputerState::kShuttingDown && !status.is_shutdown_pending();
}

bool NodeCommands::conflicts_with_stops(NodeId node,
                                        const std::function<bool(NodeId)>& leaves) const {
  const NodeId asked = best_informed_node(view_);
  const auto is_stopping = [&](NodeId other) {
    return other != node && world_.is_running(other) && leaves(other);
  };
  if (asked == kNoNode || std::ranges::none_of(world_.members(), is_stopping)) return false;
  const QuorumView votes = view_.votes_seen_by(asked);
  const auto remaining = std::ranges::count_if(votes.seats, [&](const auto& member) {
    return member.votes && member.is_present && member.id != node && !is_stopping(member.id);
  });
  return votes.has_votes() && std::cmp_less(remaining, votes.needed);
}

bool NodeCommands::conflicts_with_other_stops(NodeId node) const {
  return conflicts_with_stops(node, [this](NodeId other) {
    return stopping_.contains(other) || is_shutting_down(other) ||
           world_.power().status(other).is_shutdown_pending();
  });
}

void NodeCommands::refuse_stop(NodeId node, const Operator::Done& done) const {
  const Error error = request::needed_for_quorum(world_.names().node(node));
  answer(done, error.code, error.message);
}

void NodeCommands::stop(NodeId node, const Action& action, const Operator::Done& done) {
  if (const auto error = request::usage_error(action)) return answer_with(done, error);
  if (!world_.is_running(node) || world_.power().status(node).is_changing)
    return end(node, action, done);
  if (is_forced(action)) return drain_and_end(node, action, done);
  const auto must_wait = [this, node] {
    return conflicts_with_other_stops(node) &&
           std::ranges::any_of(world_.members(), [this, node](NodeId other) {
             return other != node && world_.is_running(other) &&
                    (stopping_.contains(other) || is_shutting_down(other));
           });
  };
  if (must_wait() && view_.votes_seen_by(best_informed_node(view_)).is_dynamic) {
    return poll(std::not_fn(must_wait), Operator::kTimeLimit,
                [this, node, action, done](bool) { stop(node, action, done); });
  }
  // Dynamic quorum may be about to make the node dispensable.
  const auto is_decided = [this, node] {
    if (!is_needed_for_quorum(node)) return true;
    const QuorumView votes = view_.votes_seen_by(best_informed_node(view_));
    const auto has_exited_unnoticed = [this](const auto& row) {
      return row.second->state() == pb::NODE_UP && !world_.is_running(row.first);
    };
    return votes.is_settled && (!votes.is_dynamic ||
                                std::ranges::none_of(view_.state()->nodes(), has_exited_unnoticed));
  };
  poll(is_decided, Operator::kTimeLimit, [this, node, action, done](bool) {
    if (is_needed_for_quorum(node) || conflicts_with_other_stops(node)) {
      return refuse_stop(node, done);
    }
    drain_and_end(node, action, done);
  });
}

void NodeCommands::drain_and_end(NodeId node, const Action& action, const Operator::Done& done) {
  if (request::shutdown_delay(action).value()) return end(node, action, done);
  stopping_.insert(node);
  drain(node, [this, node, action, done] {
    stopping_.erase(node);
    // Another member may have failed or left during the drain.
    const bool conflicts =
        conflicts_with_stops(node, std::bind_front(&NodeCommands::is_shutting_down, this)) &&
        !view_.votes_seen_by(best_informed_node(view_)).is_dynamic;
    if (!is_forced(action) && (conflicts || is_needed_for_quorum(node)))
      return refuse_stop(node, done);
    if (!world_.is_on(node) && action.verb == "node stop") return answer(done, Code::kOk);
    end(node, action, done);
  });
}

void NodeCommands::end(NodeId node, const Action& action, const Operator::Done& done) {
  const node::Power::Shutdown shutdown{action.verb == "node restart",
                                       request::shutdown_delay(action).value(), !is_forced(action)};
  if (!shutdown.delay) world_.cont(node);  // A frozen node would not notice.
  const std::optional<Error> refusal = action.has("--service")
                                           ? world_.power().stop_service(node)
                                           : world_.power().shut_down(node, shutdown);
  if (refusal || shutdown.delay) return answer_with(done, refusal);
  wait_for_computer(node, done, [this, node, action, shutdown, done] {
    if (shutdown.restarts)
      return is_witness(node) ? answer(done, Code::kOk) : wait_until_up(node, action, done);
    poll([this, node] { return !world_.is_running(node); }, kNodeEnds,
         [done](bool has_ended) { answer(done, has_ended ? Code::kOk : Code::kTimeout); });
  });
}

// As the command line does it before it stops a node.
void NodeCommands::drain(NodeId node, const std::function<void()>& then) {
  const ClusterState* state = view_.state();
  const pb::Node* row = view_.node(node);
  const bool can_move =
      row != nullptr && row->state() == pb::NODE_UP && state->cluster_dword("DrainOnShutdown") != 0;
  if (!can_move) return then();
  const Duration limit = version_ == Version::k1 ? kDrainLimit : shutdown_timeout(*state);
  const auto is_drained = [this, node] {
    const auto runs = [this](NodeId member) { return world_.is_running(member); };
    const pb::Node* now = view_.node(node);
    return now == nullptr || (!is_draining(*now) && quorum_view(*view_.state(), runs).is_settled);
  };
  operator_.ask(pause_for_stop(node, true),
                [this, is_drained, limit, then](const pb::Reply& reply) {
                  const auto code = static_cast<Code>(reply.code());
                  const bool has_begun = code == Code::kOk || code == Code::kDrainInProgress;
                  if (version_ != Version::k1 && !has_begun) return then();
                  poll(is_drained, limit, [then](bool) { then(); });
                });
}

// ---- down and up --------------------------------------------------------------------------------

// All nodes are paused before the first is drained, so that no group has anywhere to go.
void NodeCommands::take_groups_offline(bool computers_stay_on, const Operator::Done& done,
                                       const std::function<void()>& then) {
  if (view_.state() == nullptr) return answer(done, Code::kNoQuorum);
  std::vector<pb::Request> requests;
  for (const bool drains : {false, true}) {
    for (const auto& [id, row] : view_.state()->nodes()) {
      const bool is_needed = row->state() == pb::NODE_UP && (drains || !row->paused());
      if (is_needed) requests.push_back(pause_for_stop(id, drains));
    }
  }
  for (const auto& [id, row] : view_.state()->nodes()) {
    if (computers_stay_on || row->state() != pb::NODE_UP ||
        std::ranges::none_of(view_.state()->groups_on(id), &pb::Vm::is_unclustered))
      continue;
    requests.emplace_back().mutable_stop_unclustered_vms()->set_node(id);
  }
  ask_all(std::move(requests), done, [this, done, then] {
    const auto have_ended = [this] {
      const auto stops_vms = [](const auto& task) {
        return task.second->kind() == "stop-unclustered-vms" && !task.second->complete();
      };
      return std::ranges::none_of(view_.state()->tasks(), stops_vms) &&
             std::ranges::none_of(view_.state()->nodes(),
                                  [](const auto& node) { return is_draining(*node.second); });
    };
    poll(have_ended, shutdown_timeout(*view_.state()), [this, done, then](bool is_in_time) {
      const bool has_failed = std::ranges::any_of(view_.state()->nodes(), [](const auto& node) {
        return node.second->state() == pb::NODE_UP &&
               drain_status(*node.second) == DrainStatus::kFailed;
      });
      if (is_in_time && !has_failed) return then();
      answer(done, Code::kOperationAborted,
             "The cluster is still running, and its nodes are paused.");
    });
  });
}

void NodeCommands::ask_all(std::vector<pb::Request> requests, const Operator::Done& refused,
                           const std::function<void()>& then) {
  if (requests.empty()) return then();
  const pb::Request first = requests.front();
  requests.erase(requests.begin());
  operator_.ask(first, [this, requests, refused, then](const pb::Reply& reply) {
    const auto code = static_cast<Code>(reply.code());
    if (code != Code::kOk && code != Code::kDrainInProgress) return refused(reply);
    ask_all(requests, refused, then);
  });
}

// As the supervisor does: all faults end, every node is asked to leave, and a late node is killed.
void NodeCommands::take_down(const Operator::Done& done) {
  is_cluster_down_ = true;
  faults_.heal_all();
  world_.note(action_note(incident::Action::Kind::kStopCluster));
  end_processes(world_.members(), [this, done] {
    world_.volume().restart();
    answer(done, Code::kOk);
  });
}

void NodeCommands::stop_all_nodes(bool only_service, const Operator::Done& done) {
  const auto stop = [this, only_service, done] {
    if (!only_service) return end_processes(world_.nodes(), [done] { answer(done, Code::kOk); });
    for (const NodeId node : world_.nodes()) world_.stop_service(node);
    poll([this] { return world_.furthest() == nullptr; }, kNodeEnds,
         [done](bool have_ended) { answer(done, have_ended ? Code::kOk : Code::kTimeout); });
  };
  world_.furthest() == nullptr ? stop() : take_groups_offline(only_service, done, stop);
}

void NodeCommands::end_processes(const std::vector<NodeId>& members,
                                 const std::function<void()>& then) {
  world_.power().reset();
  for (const NodeId member : members) {
    world_.cont(member);
    if (world_.is_on(member)) world_.note(action_note(incident::Action::Kind::kStop, member));
    world_.leave(member);
  }
  const auto have_ended = [this, members] {
    return std::ranges::none_of(members, [this](NodeId member) { return world_.is_on(member); });
  };
  poll(have_ended, kNodeEnds, [this, members, then](bool) {
    for (const NodeId member : members) world_.kill(member);
    then();
  });
}

void NodeCommands::bring_up(const Operator::Done& done) {
  if (!std::exchange(is_cluster_down_, false)) {
    return answer(done, Code::kAlreadyExists, "The cluster is already running.");
  }
  world_.start_all();
  wait_until_ready(world_.nodes(), done);
}

void NodeCommands::start_all_nodes(bool only_service, const Operator::Done& done) {
  std::vector<NodeId> nodes = world_.nodes();
  std::erase_if(nodes, [&](NodeId node) { return only_service && !world_.is_on(node); });
  for (const NodeId node : nodes) {
    if (!world_.is_on(node)) {
      world_.power().boot(node);
    } else if (!world_.is_running(node)) {
      if (const auto refusal = world_.power().service_start_refusal(node))
        return answer_with(done, refusal);
      world_.start(node);
    }
  }
  wait_until_ready(nodes, done);
}

void NodeCommands::wait_until_ready(const std::vector<NodeId>& nodes, const Operator::Done& done) {
  for (const NodeId node : nodes) {
    if (world_.power().status(node).is_changing)
      return wait_for_computer(node, done, [=, this] { wait_until_ready(nodes, done); });
  }
  const auto is_ready = [this, nodes] {
    return view_.leader() != kNoNode && std::ranges::all_of(nodes, [this](NodeId node) {
             return !world_.has(node) || is_up(node) || is_in_quarantine(node);
           });
  };
  poll(is_ready, Operator::kTimeLimit, [done](bool is_in_time) {
    if (is_in_time) return answer(done, Code::kOk);
    answer(done, Code::kTimeout, "The cluster did not come up.");
  });
}

}  // namespace failsim::scenario
