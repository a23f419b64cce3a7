// Plans the moves of groups that have a living owner: after a resource failure, in a drain, for
// a protected network, for failback, to keep a unit together, and to balance the load.
#include <algorithm>
#include <utility>

#include "cluster/event/event_table.h"
#include "cluster/planner/order.h"
#include "cluster/planner/planner.h"
#include "cluster/state/balancing.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/homes.h"
#include "cluster/state/links.h"
#include "cluster/state/planned_migration.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"

namespace failsim::planner {
namespace {

std::string sentence_of(const pb::Vm& group, const Obstacle& obstacle) {
  if (!obstacle.error) {
    return "No other node can take " + called(group) + ": " + obstacle.reason + ".";
  }
  const Error& error = *obstacle.error;
  return error.code == Code::kResourceLocked ? error.message + " " + error.next : error.message;
}

// Joins the sentences about the roles that cannot leave a node. Of many, it counts the later ones.
std::string summary_of_stuck(const std::vector<std::string>& sentences) {
  constexpr std::size_t kExamples = 3;
  const std::size_t shown = sentences.size() > kExamples + 1 ? kExamples : sentences.size();
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) text += (text.empty() ? "" : " ") + sentences[i];
  if (shown == sentences.size()) return text;
  return text + " " + std::to_string(sentences.size() - shown) + " more roles cannot leave either.";
}

}  // namespace

// A drain chooses each target when a slot is free. A voluntary move may wait in the migration
// queue, as on Windows, but only a few do, because every entry of the log looks at that queue.
bool Planner::has_slot(NodeId node) {
  constexpr std::uint32_t kQueuedPerNode = 8;
  const std::uint32_t queued = is_draining(*state_.node(node)) ? 0 : kQueuedPerNode;
  return departures_[node].moving < state_.cluster_dword("MaximumParallelMigrations") + queued;
}

// Merges the queues of all nodes, so that the order holds across the cluster. The queue of a node
// is dropped as soon as its slots are taken, which keeps a long drain linear.
void Planner::move_groups(const Agenda& agenda) {
  struct Cursor {
    NodeId node;
    Agenda::Queue::const_iterator next;
    Agenda::Queue::const_iterator end;
  };
  const auto is_later = [](const Cursor& one, const Cursor& other) {
    return *other.next < *one.next;
  };
  for (const NodeId node : agenda.draining_nodes()) count_arrivals(node);
  std::vector<Cursor> cursors;
  for (const auto& [node, queue] : agenda.moves()) {
    cursors.push_back({node, queue.begin(), queue.end()});
  }
  std::ranges::make_heap(cursors, is_later);
  while (!cursors.empty()) {
    std::ranges::pop_heap(cursors, is_later);
    Cursor& cursor = cursors.back();
    const bool has_turn = cursor.node == kNoNode || has_slot(cursor.node);
    if (has_turn) {
      const pb::Vm& group = *state_.group(cursor.next->group);
      move(group, agenda.draining_nodes().contains(group.owner()));
    }
    if (has_turn && ++cursor.next != cursor.end) {
      std::ranges::push_heap(cursors, is_later);
    } else {
      cursors.pop_back();
    }
  }
  for (const NodeId node : agenda.draining_nodes()) report_drain(*state_.node(node));
}

void Planner::move(const pb::Vm& group, bool is_drained) {
  if (!visited_.insert(&group).second || is_pending(group) || is_busy(group)) {
    // A move without a live migration has reserved nothing on its target yet.
    if (group.moves_to() != kNoNode && !state_.node(group.moves_to())->evicted()) {
      placement().assign(move_demand(group, group.moved_by(), pb::MOVE_QUICK), group.moves_to());
    }
    // A group that is busy with something else must not hold up the voluntary moves of others.
    const bool is_leaving = is_drained || is_pending(group) || group.moves_to() != kNoNode ||
                            state_.open_migration(group) != nullptr;
    if (!is_leaving)
      return wait({&group, group.moved_by(), "busy", "an operation has to end first"});
    ++departures_[group.owner()].moving;
    return;
  }
  if (group.gives_up()) return leave_after_failure(group);
  if (is_drained) return drain(group);
  if (!reconnect(group) && !fail_back(group)) follow_unit(group);
}

Demand Planner::move_demand(const pb::Vm& group, pb::Trigger trigger, pb::MoveType type) {
  Demand demand = placement().demand(group, trigger, way_of(group, type));
  demand.leaves_owner = true;
  return demand;
}

std::optional<Obstacle> Planner::try_move(const Demand& demand, pb::MoveType type,
                                          const std::function<Why(NodeId)>& reason) {
  const pb::Vm& group = *demand.group;
  const std::optional<NodeId> target = placement().best(demand);
  if (!target) return placement().obstacle(demand);
  Action action{Action::Kind::kMove,
                &group,
                demand.trigger,
                *target,
                "",
                type,
                demand.ignores_lock || !filter_of(FilterId::kLock).rule.holds_for(demand.trigger)};
  action.because(reason(*target));
  // The filters have passed, so only the state of the VM can stand in the way.
  if (auto error =
          group.only_group() ? std::nullopt : migration_refused(state_, request_of(action))) {
    std::string clause = error->message;
    if (clause.ends_with('.')) clause.pop_back();
    return Obstacle{"migration", std::move(clause), std::move(error)};
  }
  placement().assign(demand, *target);
  ++departures_[group.owner()].moving;
  act(std::move(action));
  return std::nullopt;
}

// A resource of the group has reached its RestartThreshold on this node.
void Planner::leave_after_failure(const pb::Vm& group) {
  const auto stay = [&](const Why& reason) {
    ++departures_[group.owner()].moving;
    act(Action{Action::Kind::kLeaveFailed, &group, pb::TRIGGER_FAILURE}.because(reason));
  };
  const pb::MoveType type = usual_move(state_, group);
  const Demand demand = move_demand(group, pb::TRIGGER_FAILURE, type);
  if (observed_.now < may_fail_over_at(state_, group) && placement().best(demand)) {
    return stay(why(Why::FAILOVER_LIMIT, failed_over_too_often(state_, group).message));
  }
  const std::optional<Obstacle> obstacle = try_move(demand, type, [&](NodeId) {
    return why(Why::RESTART_LIMIT, "a resource failed too often on " +
                                       state_.names().node(group.owner()) + " (RestartThreshold)");
  });
  if (!obstacle) return;
  if (obstacle->retry_at == kNever) {
    return stay(obstacle->error ? in_words(obstacle->error->message) : why(Why::NO_OTHER_NODE));
  }
  departures_[group.owner()].will_retry = true;
  wait({&group, pb::TRIGGER_FAILURE, obstacle->rule, obstacle->reason, obstacle->retry_at});
}

// A drain waits for the migrations to its node. They fail unless they have reached Move.
void Planner::count_arrivals(NodeId node) {
  for (const TaskId id : state_.jobs_in_flight()) {
    const pb::MigrationJob& job = state_.task(id)->job();
    const pb::Vm& vm = *state_.vm(job.vm());
    if (job.target() != node || vm.owner() == node) continue;
    ++departures_[node].moving;
    ++departures_[node].arriving;
  }
}

void Planner::drain(const pb::Vm& group) {
  const pb::Node& node = *state_.node(group.owner());
  Departures& departures = departures_[node.id()];
  const auto demand_for = [&](pb::MoveType type) {
    Demand demand = move_demand(group, pb::TRIGGER_DRAIN, type);
    demand.ignores_lock = node.drain().force();
    if (node.drain().target() != kNoNode) demand.allowed = {node.drain().target()};
    return demand;
  };
  const pb::MoveType type = usual_move(state_, group);
  Demand demand = demand_for(type);
  if (!is_wanted(state_, group)) {
    const std::optional<NodeId> target = placement().best(demand);
    if (!target) {
      Obstacle obstacle = placement().obstacle(demand);
      // An offline group that has nowhere to go does not make the drain fail. A group whose VM is
      // off may still run other resources, and then it does.
      if (group_state(state_, group) == GroupState::kPartialOnline) {
        departures.stuck.push_back(sentence_of(group, obstacle));
      }
      return wait({&group, pb::TRIGGER_DRAIN, obstacle.rule, std::move(obstacle.reason),
                   obstacle.retry_at});
    }
    placement().assign(demand, *target);
    ++departures.moving;
    return act({Action::Kind::kMoveOffline, &group, pb::TRIGGER_DRAIN, *target});
  }
  const auto reason = [&node](NodeId) { return why_at(Why::NODE_DRAINED, node.name()); };
  const std::optional<Obstacle> obstacle =
      node.eviction() != 0 && !group.only_group()
          ? Obstacle{"eviction", "its node is being evicted",
                     Error{Code::kInvalidState, node.name() + " is being evicted.", ""}}
          : try_move(demand, type, reason);
  if (!obstacle) return;
  const std::string sentence = sentence_of(group, *obstacle);
  if (obstacle->retry_at != kNever) {
    departures.will_retry = true;
  } else if (node.drain().force() && !group.only_group() && is_forced_off(group, sentence)) {
    return;
  } else if (node.drain().force() || node.drain().stops()) {
    ++departures.moving;
    return act({Action::Kind::kStop, &group, pb::TRIGGER_DRAIN, kNoNode, sentence});
  } else {
    departures.stuck.push_back(sentence);
  }
  wait({&group, pb::TRIGGER_DRAIN, obstacle->rule, obstacle->reason, obstacle->retry_at});
}

// A forced drain turns the VM off and starts it on any node that could take it in a failover.
bool Planner::is_forced_off(const pb::Vm& vm, const std::string& cause) {
  const pb::Node& node = *state_.node(vm.owner());
  Demand demand = move_demand(vm, pb::TRIGGER_FAILOVER, pb::MOVE_TURN_OFF);
  if (node.drain().target() != kNoNode) demand.allowed = {node.drain().target()};
  const auto reason = [&](NodeId) {
    return why_at(Why::NODE_DRAINED_BY_FORCE, node.name(), cause);
  };
  if (try_move(demand, pb::MOVE_TURN_OFF, reason)) return false;
  plan_.actions.back().trigger = pb::TRIGGER_DRAIN;
  return true;
}

void Planner::report_drain(const pb::Node& node) {
  Departures& departures = departures_[node.id()];
  // The agenda leaves out the groups that were stuck earlier. The verdict needs all of them.
  if (departures.moving == 0) {
    for (const pb::Vm* group : state_.groups_on(node.id())) {
      if (group->is_unclustered()) continue;
      if (visited_.contains(group) || (holds_memory(*group) && !has_slot(node.id()))) continue;
      if (!needs_start_or_stop(state_, *group)) {
        move(*group, true);
      } else if (keeps_node_in_use(state_, *group)) {
        ++departures.moving;  // It is going offline.
      }
    }
  }
  if (departures.moving > 0 || departures.will_retry) {
    const std::uint32_t left = state_.count_groups_on(node.id()) + departures.arriving;
    if (left == node.drain().left()) return;
    return plan_.drains.push_back({&node, DrainStatus::kInProgress, left, ""});
  }
  const std::string reason = summary_of_stuck(departures.stuck);
  plan_.drains.push_back({&node, reason.empty() ? DrainStatus::kCompleted : DrainStatus::kFailed,
                          static_cast<std::uint32_t>(departures.stuck.size()), reason});
}

// Returns true if the VM moves because one of its protected adapters is disconnected.
bool Planner::reconnect(const pb::Vm& vm) {
  if (vm.disconnected_ns() == 0) return false;
  const std::vector<ClientLink> links = adapter_links(state_, vm, *state_.node(vm.owner()));
  const auto lost = std::ranges::find_if(
      links, [](const ClientLink& link) { return link.is_protected && !link.problem.empty(); });
  if (lost == links.end() ||
      waits_until(vm.disconnected_ns() + kProtectionDelay, vm, pb::TRIGGER_NETWORK, "network",
                  "its protected network may still return")) {
    return false;
  }
  std::optional<Obstacle> obstacle =
      try_move(move_demand(vm, pb::TRIGGER_NETWORK, pb::MOVE_LIVE), pb::MOVE_LIVE,
               [&lost](NodeId) { return in_words(lost->problem + " (protected network)"); });
  if (!obstacle) return true;
  wait({&vm, pb::TRIGGER_NETWORK, obstacle->rule, lost->problem + ", and " + obstacle->reason,
        obstacle->retry_at});
  return false;
}

// Returns true if the group moves.
bool Planner::fail_back(const pb::Vm& group) {
  const bool is_allowed =
      state_.property(ObjectKind::kGroup, group.name(), "AutoFailbackType").number() != 0;
  if (!wants_to_return(group) && !(group.fails_back() && is_allowed)) return false;
  const pb::MoveType type = usual_move(state_, group);
  Demand demand = move_demand(group, pb::TRIGGER_FAILBACK, type);
  // Failback windows open, and failed attempts expire, without any change to the state.
  const Duration next_hour = observed_.now + kHour - observed_.wall_time % kHour;
  if (!group.fails_back() || !may_fail_back(state_, group.name(), observed_.wall_time)) {
    demand.allowed = demand.homes;
    if (demand.homes.empty()) {
      wait({&group, demand.trigger, "FailbackWindowStart", "its failback window is closed",
            next_hour});
      return false;
    }
  }
  const std::optional<Obstacle> obstacle = try_move(demand, type, [&](NodeId node) {
    if (std::ranges::count(demand.homes, node) != 0) {
      return why_at(Why::NODE_RESUMED, state_.names().node(node));
    }
    const bool is_preferred = std::ranges::count(demand.settings.preferred, node) != 0;
    return why(Why::FAILBACK_POLICY,
               state_.names().node(node) +
                   (is_preferred ? " is its preferred owner" : " is at its preferred site"));
  });
  if (!obstacle) return true;
  wait({&group, demand.trigger, obstacle->rule, obstacle->reason,
        std::min(obstacle->retry_at, next_hour)});
  return false;
}

// The groups of a unit follow the one that moved last, once that one has arrived.
void Planner::follow_unit(const pb::Vm& group) {
  const std::vector<const pb::Vm*> companions = placement().companions_of(group);
  const pb::Vm* leader = &group;
  for (const pb::Vm* other : companions) {
    const bool runs = is_active(state_, *other) && owner_lives(state_, *other);
    if (runs && epoch_of(leader->epoch()) < epoch_of(other->epoch())) leader = other;
  }
  const bool has_to_follow = leader->owner() != group.owner() && is_active(state_, group);
  // A group that is on its way to another node will lead the unit when it arrives. Following the
  // present leader meanwhile would make the groups swap nodes without end.
  const auto may_lead_elsewhere = [&](const pb::Vm* other) {
    const NodeId destination = placement().destination_of(*other);
    return destination == kNoNode ? is_pending(*other) : destination != leader->owner();
  };
  if (!has_to_follow || is_busy(*leader) || std::ranges::any_of(companions, may_lead_elsewhere)) {
    return plan_.idle.push_back(&group);
  }
  const pb::MoveType type = usual_move(state_, group);
  Demand demand = move_demand(group, pb::TRIGGER_SAME_NODE, type);
  demand.anchor = leader->owner();
  demand.allowed = {leader->owner()};
  const std::optional<Obstacle> obstacle = try_move(demand, type, [&](NodeId) {
    return in_words(called(*leader) +
                    " is there (SameNodeRules: " + demand.settings.together.front() + ")");
  });
  if (obstacle)
    wait({&group, demand.trigger, obstacle->rule, obstacle->reason, obstacle->retry_at});
}

// Moves one VM at a time off the overloaded nodes, until no such move is an improvement.
void Planner::balance() {
  plan_.next_at = std::min(plan_.next_at, next_balancing_at(observed_.now));
  if (!is_balancing(state_, observed_.now)) return;
  const bool is_quiet =
      plan_.actions.empty() && state_.waiting_jobs().empty() && state_.jobs_in_flight().empty();
  if (!is_quiet) return;
  bool will_retry = false;
  for (const auto& [id, node] : state_.nodes()) {
    const std::uint64_t used = state_.memory_in_use(id);
    if (node->state() != pb::NODE_UP || !is_overloaded(state_, *node, used)) continue;
    std::vector<std::pair<std::uint64_t, const pb::Vm*>> vms;
    for (const pb::Vm* vm : state_.groups_on(id)) {
      if (is_pending(*vm)) return;
      if (vm->want() == pb::GUEST_RUNNING && !is_busy(*vm) && owner_lives(state_, *vm)) {
        vms.emplace_back(priority_of(state_, *vm), vm);
      }
    }
    std::ranges::stable_sort(vms, {}, [](const auto& one) { return one.first; });
    const auto reason = [overloaded = node.get(), used](NodeId) {
      return in_words(overloaded->name() + " uses " +
                      std::to_string(load_percent(*overloaded, used)) +
                      " % of its memory (AutoBalancerLevel)");
    };
    for (const auto& [priority, vm] : vms) {
      Demand demand = move_demand(*vm, pb::TRIGGER_BALANCER, pb::MOVE_LIVE);
      const std::optional<Obstacle> obstacle = try_move(demand, pb::MOVE_LIVE, reason);
      if (!obstacle) return;
      will_retry = will_retry || obstacle->retry_at != kNever;
      plan_.next_at = std::min(plan_.next_at, obstacle->retry_at);
    }
  }
  plan_.ends_balancing = state_.cluster().is_balancing() && !will_retry;
}

}  // namespace failsim::planner
