#include "tools/analysis/sweep/judge/run_history.h"

#include <algorithm>
#include <utility>

#include "cluster/base/unicode.h"

namespace failsim::cli::sweep::checks {

using incident::field;
using incident::is;

Placement::Placement(const EndState& start) : roles_(start.roles) {
  for (const auto& [name, vm] : start.cluster.vms()) {
    if (vm->is_unclustered()) unclustered_.insert("vm/" + name);
  }
  for (const auto& [id, node] : start.cluster.nodes()) {
    if (node->paused()) paused_.insert(start.cluster.names().node(id));
  }
}

void Placement::follow(const incident::Record& event) {
  const std::string& name = event.object();
  if (is(event, "node-paused")) paused_.insert(bare_name(name));
  if (is(event, "node-resumed")) paused_.erase(bare_name(name));
  if (is(event, "renamed") && name.starts_with("vm/")) {
    const std::string former = "vm/" + field(event, "from");
    if (unclustered_.contains(former)) unclustered_.insert(name);
    roles_[name] = std::exchange(roles_[former], {});
  }
  if (is(event, "vm-state")) roles_[name].state = field(event, "to");
  if (is(event, "resource-state") && roles_.contains("group/" + field(event, "group")))
    roles_.at("group/" + field(event, "group")).state = field(event, "to");
  if (const std::string owner = owner_in(event); !owner.empty()) roles_[name].owner = owner;
}

// A role that the program has created has no known owner until it moves, and counts for every node.
std::vector<std::string> Placement::roles_on(const std::string& node) const {
  std::vector<std::string> names;
  for (const auto& [name, role] : roles_) {
    if (is_serving(role.state) && (role.owner == node || role.owner.empty()) &&
        !unclustered_.contains(name))
      names.push_back(name);
  }
  return names;
}

RunHistory::RunHistory(const Run& observed)
    : run(observed),
      cluster(run.evidence->state),
      blame(*run.evidence, cluster),
      account(incident::account_of(*run.evidence, cluster.event_time(run.began_ns))) {
  for (const incident::Record* event : cluster.events()) {
    if (event->number() > run.start.cluster.cluster().last_event()) events.push_back(event);
  }
  index_requests();
  for (const PerformedFault& fault : run.faults) {
    if (fault.effect == FaultEffect::kKillsNodes || fault.effect == FaultEffect::kPausesNode)
      lost_nodes.insert(fault.nodes.begin(), fault.nodes.end());
  }
  for (const incident::Suspect& suspect : blame.suspects()) {
    using enum incident::Harm;
    const bool takes_node =
        suspect.harm == kEndsProcess || suspect.harm == kFreezes || suspect.harm == kDisconnects;
    if (!takes_node || suspect.stops_cluster || suspect.end < run.began_ns) continue;
    for (const auto& [id, until] : suspect.victims) {
      // The process of an evicted node is ended for it, and is never meant to return.
      if (is_evicted(id, suspect.start)) continue;
      const std::string node = cluster.state().names().node(id);
      if (suspect.cause.kind != incident::Cause::Kind::kOperator) {
        if (stop_of(node, suspect.start) == nullptr) add_death(suspect, id);
      } else if (suspect.start >= run.began_ns) {
        // After the run, the sweep cuts the power of a computer whose boot hangs.
        if (suspect.start >= run.ended_ns && stop_of(node, suspect.start) != nullptr) continue;
        const Sent* request = last_sent(stop_of_node(node), suspect.start);
        stops.push_back({node, &suspect,
                         request != nullptr ? request : last_sent({}, suspect.start),
                         suspect.end != kNever && !is_evicted(id, suspect.end)});
      }
    }
  }
  find_struck_roles();
}

// WMI names a VM by its ID.
void RunHistory::index_requests() {
  std::map<std::string, std::string> names;
  for (const auto& [name, vm] : run.start.cluster.vms())
    names[failsim::folded(vm->vm_id())] = failsim::folded(name);
  for (const auto* requests : {&run.power_actions, &run.changes}) {
    for (const Request& request : *requests) {
      sent.push_back({&request, intent_of(request)});
      for (const std::string& word : request.words) {
        if (names.contains(word)) sent.back().intent.words.insert(names.at(word));
      }
    }
  }
  for (const Request& call : run.failed_calls) failed_calls.push_back({&call, intent_of(call)});
  std::ranges::stable_sort(sent, {}, [](const Sent& one) { return one.request->time_ns; });
}

bool RunHistory::is_evicted(NodeId node, std::int64_t time) const {
  bool is_gone = false;
  for (const incident::Record* event : incident::between(events, 0, cluster.event_time(time))) {
    if (event->node() == node && (is(*event, "node-evicted") || is(*event, "node-added")))
      is_gone = is(*event, "node-evicted");
  }
  return is_gone;
}

void RunHistory::add_death(const incident::Suspect& suspect, NodeId node) {
  if (blame.for_lost_quorum(cluster.event_time(suspect.start)).is_quorum_loss)
    has_fault_taken_quorum = true;
  if (is_witness(node)) return;
  lost_nodes.insert(cluster.state().names().node(node));
  const auto later = incident::between(cluster.events(), cluster.event_time(suspect.start), kNever);
  const auto departure = std::ranges::find_if(later, [node](const incident::Record* event) {
    return is(*event, "node-state") && event->node() == node;
  });
  std::int64_t noticed = departure == later.end() ? kNever : time_of(**departure);
  if (noticed <= run.began_ns) return;
  // A silent death may come to light between the program's last look and its next request.
  if (noticed != kNever && !(*departure)->context().is_dead()) noticed += kSecond;
  blind_spots_.push_back({suspect.start, noticed});
}

void RunHistory::find_struck_roles() {
  // The sweep performs these faults with requests, which the account takes for an operator's.
  if (has_object_fault()) {
    for (const auto& [name, role] : run.start.roles) struck_roles.insert(bare_name(name));
  }
  for (const incident::Incident& incident : account.incidents) {
    if (incident.cause.kind != incident::Cause::Kind::kFault) continue;
    for (const incident::Interruption& one : incident.affected) {
      if (one.cause != pb::Outage::LIVE_MIGRATION &&
          (one.cause != pb::Outage::STORAGE || one.end_ns == 0 || one.restarted))
        struck_roles.insert(one.name);
    }
  }
  for (const incident::Record* event : events) {
    const bool is_lost = (is(*event, "owner") || is(*event, "group-owner")) &&
                         is_failover(*event) && lost_nodes.contains(field(*event, "from"));
    if (is_lost) struck_roles.insert(bare_name(event->object()));
  }
}

std::int64_t RunHistory::time_of(const incident::Record& event) const {
  return cluster.plain_time(event.wall_time_ns());
}

const Sent* RunHistory::last_sent(const Topic& topic, std::int64_t until) const {
  const auto found = std::find_if(sent.rbegin(), sent.rend(), [&](const Sent& one) {
    return one.request->time_ns <= until && one.intent.is_about(topic);
  });
  return found == sent.rend() ? nullptr : &*found;
}

const Sent* RunHistory::last_accepted(const Topic& topic, std::int64_t until) const {
  const auto found = std::find_if(sent.rbegin(), sent.rend(), [&](const Sent& one) {
    return one.request->time_ns <= until && !one.was_refused() && one.intent.is_about(topic);
  });
  return found == sent.rend() ? nullptr : &*found;
}

const Request* RunHistory::struck_by(const PerformedFault& fault) const {
  for (const auto* requests : {&run.changes, &run.power_actions, &run.reads}) {
    const auto found = std::ranges::find(*requests, fault.request, &Request::name);
    if (!fault.request.empty() && found != requests->end()) return &*found;
  }
  return nullptr;
}

const OwnStop* RunHistory::stop_of(const std::string& node, std::int64_t time) const {
  const auto found = std::find_if(stops.rbegin(), stops.rend(), [&](const OwnStop& stop) {
    return stop.node == node && stop.suspect->start <= time && time <= stop.suspect->end;
  });
  return found == stops.rend() ? nullptr : &*found;
}

bool RunHistory::has_fault(FaultEffect effect) const {
  return std::ranges::count(run.faults, effect, &PerformedFault::effect) != 0;
}

bool RunHistory::has_object_fault() const {
  return std::ranges::any_of(run.faults, &PerformedFault::strikes_objects);
}

bool RunHistory::is_disturbed() const {
  return !lost_nodes.empty() || has_fault(FaultEffect::kTakesMemory);
}

// One cmdlet may send several requests about a node, and one command may wrap another.
std::int64_t RunHistory::start_of_statement(const Sent& last) const {
  const auto shares_node = [&](const Sent& other) {
    return std::ranges::any_of(run.start.nodes, [&](const auto& node) {
      return last.intent.names(node.first) && other.intent.names(node.first);
    });
  };
  const Sent* first = &last;
  while (first != sent.data()) {
    const Sent& earlier = *std::prev(first);
    const bool is_part = is_same_statement(earlier.request->origin, last.request->origin) ||
                         earlier.request->answered_ns > last.request->time_ns ||
                         earlier.intent.verb == Verb::kAnnounceStop;
    if (!is_part || !shares_node(earlier)) break;
    first = &earlier;
  }
  std::int64_t start = first->request->time_ns;
  for (const PerformedFault& fault : run.faults) {
    if (struck_by(fault) == first->request) start = std::min(start, fault.from_ns - 1);
  }
  return start;
}

bool RunHistory::was_surprised(const Sent* request, std::int64_t time) const {
  const std::int64_t decided = request == nullptr ? time : start_of_statement(*request);
  return std::ranges::any_of(
      blind_spots_, [&](const BlindSpot& spot) { return spot.from <= time && decided < spot.to; });
}

std::string owner_in(const incident::Record& event) {
  if (is(event, "owner") || is(event, "group-owner")) return field(event, "to");
  return is(event, "volume-state") ? field(event, "coordinator") : "";
}

bool is_serving(const std::string& state) {
  return state == "Running" || state == "Online";
}

bool is_same_statement(const Origin& one, const Origin& other) {
  return one.line != 0 && one == other;
}

Problem problem_at(const Request* request, std::string check, std::string text) {
  if (request == nullptr) return {std::move(check), std::move(text)};
  return {std::move(check), std::move(text), request->name, request->title, request->origin};
}

Problem problem_at(const Sent* sent, std::string check, std::string text) {
  return problem_at(sent == nullptr ? nullptr : sent->request, std::move(check), std::move(text));
}

}  // namespace failsim::cli::sweep::checks
