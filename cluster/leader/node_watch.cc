#include "cluster/leader/node_watch.h"

#include <algorithm>

#include "cluster/base/incarnation.h"
#include "cluster/event/reasons.h"
#include "cluster/leader/network_watch.h"
#include "cluster/raft/voters.h"
#include "cluster/state/node_state.h"
#include "cluster/state/node_trouble.h"

namespace failsim {
namespace {

Incarnation boot_incarnation_of(const LeaderView& view, NodeId node) {
  return node == view.self ? view.boot_incarnation : view.detector.boot_incarnation(node);
}

}  // namespace

void NodeWatch::evidence(const pb::PeerMessage::Evidence& evidence) {
  const std::pair process(evidence.node(), evidence.instance());
  const bool is_new = dead_.insert(process).second;
  if (evidence.left()) left_.insert(process);
  if (evidence.computer_is_on()) {
    if (is_new) on_.insert(evidence.node());
  } else if (off_.insert(process).second) {
    on_.erase(evidence.node());
  }
}

void NodeWatch::elected(Index applied) {
  nodes_changed_at_ = applied;
  up_.clear();
  regroups_until_ = 0;
}

void NodeWatch::note_lease(const LeaderView& view) {
  if (!view.leased) leased_from_ = view.now;
}

void NodeWatch::decide(Decision& decision) {
  note_ups(decision.view());
  voters_ = voters_of(decision.state());
  note_regroup(decision);
  for (const auto& [id, node] : decision.state().nodes()) decide(decision, *node);
  decide_seats(decision);
  decide_witness(decision);
}

// Records if the witness is reachable, and restarts its built-in resource after a failure.
void NodeWatch::decide_witness(Decision& decision) {
  const LeaderView& view = decision.view();
  const pb::Cluster& cluster = view.state.cluster();
  const NodeId witness = cluster.seated_witness();
  if (witness == kNoNode || witness != cluster.witness()) return;
  const pb::Resource& resource = cluster.witness_resource();
  if (resource.again_at_ns() > decision.policy_now()) {
    decision.look_again_at_policy_time(resource.again_at_ns());
  } else if (resource.again_at_ns() != 0) {
    pb::Command restart;
    restart.mutable_resource_step()->set_resource(resource.name());
    restart.mutable_resource_step()->set_turn(resource.turn());
    decision.propose("witness-restart", std::move(restart));
  }
  const raft::Contact contact = view.contact(witness);
  const bool is_missing = contact == raft::Contact::kSilent;
  if (contact == raft::Contact::kLate || is_missing == cluster.is_witness_missing()) return;
  pb::Command command;
  command.mutable_witness_seen()->set_witness(witness);
  command.mutable_witness_seen()->set_is_missing(is_missing);
  decision.propose("witness", std::move(command));
}

void NodeWatch::decide_seats(Decision& decision) {
  const LeaderView& view = decision.view();
  const auto propose = [&decision](const std::string& key, const pb::Command::ChangeSeat& change) {
    pb::Command command;
    *command.mutable_change_seat() = change;
    decision.propose(key, std::move(command));
  };
  if (view.mistakes.has(Mistake::kChangeVotesTogether) && has_dynamic_quorum(view.state)) {
    for (const NodeId voter : voters_of(view.state)) {
      pb::Command::ChangeSeat change;
      change.set_member(voter);
      change.set_to(pb::SEAT_LEARNS);
      if (view.contact(voter) < raft::Contact::kAnswers) propose(node_name(voter), change);
    }
  }
  const auto change = next_seat_change(view.state, view.contact);
  if (!change) return;
  if (view.mistakes.has(Mistake::kKeepVoteAway) && change->to() == pb::SEAT_VOTES) return;
  propose("seats", *change);
}

void NodeWatch::note_regroup(const Decision& decision) {
  const LeaderView& view = decision.view();
  const Duration interval = view.state.heartbeat_intervals().longest();
  bool one_is_due = false;
  bool one_nearly = false;
  for (const auto& [id, process] : up_) {
    const Duration next_beat = view.state.heartbeat_intervals().between(view.self, id);
    if (view.detector.hears(id, view.now + next_beat)) continue;
    (why_down(decision, *view.state.node(id)) ? one_is_due : one_nearly) = true;
  }
  if (!one_is_due || !one_nearly) {
    regroups_until_ = 0;
  } else if (regroups_until_ == 0) {
    regroups_until_ = view.now + 2 * interval;
  }
}

void NodeWatch::note_ups(const LeaderView& view) {
  for (const auto& [id, node] : view.state.nodes()) {
    if (node->state() != pb::NODE_UP) {
      up_.erase(id);
    } else if (const auto up = up_.find(id);
               up == up_.end() || up->second.first != node->incarnation()) {
      up_[id] = {node->incarnation(), view.now};
    }
  }
}

// A leader admits itself at once, because nothing else can happen before that.
bool NodeWatch::is_still_joining(Decision& decision, const pb::Node& node, Incarnation next) {
  const LeaderView& view = decision.view();
  if (node.state() != pb::NODE_DOWN || node.id() == view.self) return false;
  auto& [process, since] = joining_[node.id()];
  if (std::exchange(process, next) != next || since == kNever) since = view.now;
  const Time end = since + join_time(view.state.cluster_dword("RebootTime") * kMillisecond);
  if (view.now < end) decision.look_again_at(end);
  return view.now < end;
}

void NodeWatch::decide(Decision& decision, const pb::Node& node) {
  const LeaderView& view = decision.view();
  const bool is_self = node.id() == view.self;
  const Incarnation heard = is_self ? view.incarnation : view.detector.incarnation(node.id());
  // Its next process has spoken, so this one is dead; the next one may be silent again, or dead.
  const bool is_replaced = heard > node.incarnation();
  const std::string key = "node/" + node.name();
  const bool may_join = !is_quarantined(node, decision.policy_now());
  if (!may_join) decision.look_again_at_policy_time(node.quarantined_until_ns());
  if (node.isolated()) end_isolation(decision, node);
  if (node.holds_core_groups()) release_core_groups(decision, node);
  pb::Command command;
  const bool is_heard = view.detector.hears(node.id(), view.now);
  const bool wants_to_join = may_join && is_replaced && is_heard && !is_dead(node.id(), heard);
  // On Windows, a quarantine stops the service. A process that outlives it has to join again, too.
  if (!may_join) joining_[node.id()] = {node.incarnation(), kNever};
  const bool may_rejoin = may_join && is_heard && !is_replaced && !node.fenced() &&
                          joining_.contains(node.id()) && joining_[node.id()].first == heard;
  const bool is_joining = (wants_to_join || may_rejoin) && is_still_joining(decision, node, heard);
  if (wants_to_join && !is_joining) {
    pb::Command::NodeJoined& joined = *command.mutable_node_joined();
    joined.set_node(node.id());
    joined.set_store_id(node.store_id());
    joined.set_incarnation(heard);
    joined.set_boot_incarnation(boot_incarnation_of(view, node.id()));
    joined.set_left(has_left(node));
    return decision.propose(key, std::move(command));
  }
  const bool proven_dead = is_replaced || node.fenced() || is_dead(node.id(), node.incarnation());
  std::optional<Why> reason;
  if (proven_dead) {
    const bool has_fate =
        node.computer_fate() == pb::FATE_ENDED || node.computer_fate() == fate_of(view, node);
    const bool is_told = node.state() == pb::NODE_DOWN ? node.fenced() && has_fate : is_self;
    if (!is_told && node.state() != pb::NODE_JOINING) reason = why(Why::PROCESS_DEAD);
  } else if (node.state() == pb::NODE_UP && !is_self && view.now >= regroups_until_) {
    reason = why_down(decision, node);
  }
  if (reason.has_value()) {
    pb::Command::NodeDown& down = *command.mutable_node_down();
    down.set_node(node.id());
    down.set_incarnation(node.incarnation());
    down.set_fenced(proven_dead);
    if (proven_dead) down.set_computer_fate(fate_of(view, node));
    down.set_left(has_left(node));
    *command.mutable_reason() = *reason;
    return decision.propose(key, std::move(command));
  }
  const bool returns = may_join && !is_joining && node.state() == pb::NODE_DOWN && !node.fenced() &&
                       is_back(decision, node);
  if (is_joining != node.is_joining() && !returns) {
    command.mutable_node_joining()->set_node(node.id());
    command.mutable_node_joining()->set_incarnation(node.incarnation());
    command.mutable_node_joining()->set_is_joining(is_joining);
    return decision.propose(key, std::move(command));
  }
  const bool has_survived = node.state() == pb::NODE_UP && heard == node.incarnation() &&
                            heard == node.cold_incarnation();
  if (has_survived || returns) {
    pb::Command::NodeUp& up = *command.mutable_node_up();
    up.set_node(node.id());
    up.set_incarnation(node.incarnation());
    decision.propose(key, std::move(command));
  }
}

// The node's agreed process is dead. Only FATE_ENDED needs proof: the other two are for display.
pb::ComputerFate NodeWatch::fate_of(const LeaderView& view, const pb::Node& node) const {
  const NodeId id = node.id();
  const Incarnation heard = id == view.self ? view.incarnation : view.detector.incarnation(id);
  const auto is_off = [&](Incarnation process) { return off_.contains({id, instance_of(process)}); };
  if (is_off(node.incarnation())) return pb::FATE_ENDED;
  if (heard > node.incarnation()) {
    if (is_off(heard) || !is_same_boot(node.incarnation(), boot_incarnation_of(view, id))) {
      return pb::FATE_ENDED;
    }
    if (!is_dead(id, heard)) {
      return view.detector.hears(id, view.now) ? pb::FATE_SURVIVED : pb::FATE_UNKNOWN;
    }
  }
  return on_.contains(id) ? pb::FATE_SURVIVED : pb::FATE_UNKNOWN;
}

// Whether the agreed process of the node was asked to stop.
bool NodeWatch::has_left(const pb::Node& node) const {
  return left_.contains({node.id(), instance_of(node.incarnation())});
}

void NodeWatch::end_isolation(Decision& decision, const pb::Node& node) {
  const Time end = decision.view().leases.ends(node.id());
  if (decision.view().now < end) return decision.look_again_at(end);
  pb::Command command;
  command.mutable_isolation_over()->set_node(node.id());
  command.mutable_isolation_over()->set_incarnation(node.incarnation());
  decision.propose("isolation/" + node.name(), std::move(command));
}

void NodeWatch::release_core_groups(Decision& decision, const pb::Node& node) {
  const Time end = decision.view().leases.ends(node.id(), LeaseKind::kRoles);
  if (decision.view().now < end) return decision.look_again_at(end);
  pb::Command command;
  command.mutable_role_lease_over()->set_node(node.id());
  command.mutable_role_lease_over()->set_incarnation(node.incarnation());
  decision.propose("role-lease/" + node.name(), std::move(command));
}

bool NodeWatch::is_dead(NodeId node, Incarnation process) const {
  return dead_.contains({node, instance_of(process)});
}

// When the node was last known to hold a lease, or to have no chance yet to get one.
Time NodeWatch::last_leased(const LeaderView& view, const pb::Node& node) const {
  const auto up = up_.find(node.id());
  const Time since = up == up_.end() ? view.now : up->second.second;
  return std::max({since, leased_from_, view.leases.held_at(node.id(), node.incarnation())});
}

// A node that is Down may have lost its hearing: it is not asked.
bool NodeWatch::calls_silent(const Decision& decision, NodeId member, NodeId node) {
  const LeaderView& view = decision.view();
  const bool is_asked = member == view.self || view.state.node(member)->state() != pb::NODE_DOWN;
  return is_asked && view.detector.calls_silent(member, node, view.now);
}

// Of a node that is Up.
bool NodeWatch::is_silent(const Decision& decision, NodeId node) const {
  const LeaderView& view = decision.view();
  const bool is_unheard = calls_silent(decision, view.self, node);
  // What the others said last may be from before it came; and in a ring it did not speak to this
  // member before the election.
  const bool has_just_come = view.now < up_.at(node).second + decision.detection_time();
  if (const std::optional<Ring> ring = view.state.ring()) {
    const auto hears_it = [&](NodeId neighbour) {
      return view.detector.hears(neighbour, view.now) &&
             !view.detector.calls_silent(neighbour, node, view.now);
    };
    return is_unheard && !has_just_come && std::ranges::none_of(ring->neighbours(node), hears_it);
  }
  // The witness hears no node itself: it is on the side of the leader that it answers.
  const auto agrees = [&](NodeId voter) {
    if (!is_witness(voter)) return calls_silent(decision, voter, node);
    return view.contact(voter) != raft::Contact::kSilent && is_unheard;
  };
  return (is_unheard || !has_just_come) && raft::is_quorum(voters_, agrees);
}

// Why a node that is Up has to be called Down; nothing if it has not. A node that is heard and
// holds no lease is as good as silent: its guests stand still, whatever it says of itself.
std::optional<Why> NodeWatch::why_down(const Decision& decision, const pb::Node& node) const {
  const LeaderView& view = decision.view();
  if (is_silent(decision, node.id())) {
    const bool is_heard = view.detector.hears(node.id(), view.now);
    const TimeByDistance& times = view.state.detection_times();
    return why_after(Why::HEARTBEATS_MISSED,
                     is_heard ? times.shortest() : times.between(view.self, node.id()));
  }
  const Duration overdue = view.now - last_leased(view, node) - decision.detection_time();
  if (overdue < 0) return std::nullopt;
  // The leader itself may be the one to go: the connected set is chosen first.
  const std::optional<Duration> pruning = pruning_timeout(view.state);
  if (pruning && overdue < *pruning + 4 * view.state.heartbeat_intervals().longest())
    return std::nullopt;
  return why_after(Why::LEASE_NOT_RENEWED, decision.detection_time());
}

// Whether a node that is Down, though its process lives, can do its part again.
bool NodeWatch::is_back(const Decision& decision, const pb::Node& node) const {
  const LeaderView& view = decision.view();
  // A leader is heard by a quorum; who calls it silent may be deaf. It is not Down for that: Down
  // it has no lease, and without one it could not take the deaf node down.
  if (node.id() == view.self) return true;
  const bool follows = view.detector.hears(node.id(), view.now) &&
                       view.detector.incarnation(node.id()) == node.incarnation() &&
                       view.leases.follows(node.id(), node.incarnation(), nodes_changed_at_,
                                           view.now - decision.detection_time());
  if (!follows) return false;
  const NodeSet unheard =
      pruning_timeout(view.state) ? view.detector.unheard_by(node.id(), view.now) : 0;
  for (const auto& [other, row] : view.state.nodes()) {
    if (calls_silent(decision, other, node.id())) return false;
    // A node that the leader does not hear either may be dead. Marking it Down may need this
    // node's heartbeat report.
    const bool is_present =
        row->state() == pb::NODE_UP && (other == view.self || view.detector.hears(other, view.now));
    if (is_present && unheard != 0 && (unheard & bit_of(other)) != 0) return false;
  }
  return true;
}

}  // namespace failsim
