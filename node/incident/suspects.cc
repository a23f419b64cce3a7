#include "node/incident/suspects.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/fault/describe.h"
#include "cluster/fault/named_hit.h"
#include "cluster/fault/order.h"
#include "node/incident/phrases.h"

namespace failsim::incident {
namespace {

// A delay far below the failure detection time, or a rare loss, cannot make a timer expire.
bool is_negligible(const fault::Order& order, Duration detection_time) {
  constexpr std::int64_t kRarePerMille = 20;
  constexpr std::int64_t kToleratedPpm = 1000;
  const Duration delay = std::max({order.value_or("min", -1), order.value_or("max", -1),
                                   order.value_or("by", -1), order.value_or("window", -1)});
  return (delay >= 0 && delay < detection_time / 8) ||
         order.value_or("share", 1000) < kRarePerMille ||
         order.value_or("ppm", kToleratedPpm + 1) <= kToleratedPpm;
}

class SuspectBuilder {
 public:
  SuspectBuilder(const History& history, Action action)
      : history_(history),
        names_(history.state().names()),
        action_(std::move(action)),
        detection_time_(history.detection_time(history.event_time(action_.start_ns))),
        nature_(nature_of(action_.kind)) {
    for (const auto& [id, node] : history.state().nodes()) members_.push_back(id);
  }

  Suspect build(bool is_late) {
    suspect_.start = action_.start_ns;
    suspect_.earliest = suspect_.start - (is_late ? 2 * detection_time_ : 0);
    if (action_.end_ns != 0) suspect_.end = suspect_.healed = action_.end_ns;
    if (action_.kind != Action::Kind::kFault) {
      read_operator();
    } else if (const auto order = fault::parse_order(action_.line, names_)) {
      read_fault(order.value());
    }
    suspect_.harm = nature_.harm;
    describe();
    add_victims();
    return std::move(suspect_);
  }

 private:
  void read_operator() {
    using enum Action::Kind;
    const Action::Kind kind = action_.kind;
    suspect_.stops_cluster = kind == kStopCluster || kind == kClusterLost || kind == kRestore;
    suspect_.is_graceful = (kind >= kStop && kind <= kStopCluster) || kind == kRestore;
    suspect_.spares_computer = kind == kStopService;
    suspect_.cause.kind =
        kind == kExit || kind == kClusterLost ? Cause::Kind::kUnknown : Cause::Kind::kOperator;
    if (action_.line.ends_with(kBecauseDiskIsFull)) suspect_.cause.kind = Cause::Kind::kCluster;
    target_ = kind == kRestore ? action_.line : listed(action_.nodes);
    if (kind != kFreeze && suspect_.cause.kind == Cause::Kind::kOperator) {
      for (const NodeId node : action_.nodes)
        suspect_.cause.stopped_nodes.push_back(names_.node(node));
    }
    if (suspect_.stops_cluster) action_.nodes = members_;
    if (std::erase(action_.nodes, fault::kVolumeEnd) != 0) {
      target_ = "the Cluster Shared Volume";
      nature_.harm = Harm::kStallsVolume;
    }
    // Only a scenario's preparation states the purpose of a freeze.
    const bool is_preparation = kind == kFreeze && !action_.line.empty();
    if (is_preparation) {
      nature_.sentence = "The scenario froze @";
      suspect_.is_graceful = true;
    }
    suspect_.is_own_exit = kind == kExit && action_.line.starts_with("exited");
    if (kind == kExit || is_preparation) target_ += " " + action_.line;
  }

  void read_fault(const fault::Order& order) {
    using enum fault::Effect;
    const fault::Effect effect = order.kind->effect;
    nature_ = nature_of(effect);
    suspect_.period = order.value_or("every", 0);
    suspect_.may_exit = effect == kFailWrites || effect == kOpenNothing;
    suspect_.spares_computer = effect == kCrashService;
    suspect_.network = order.only_network();
    if (fault::is_over_at_once(*order.kind)) suspect_.end = suspect_.healed = suspect_.start;
    if (const Duration stall = order.value_or("stall", 0); stall != 0) {
      suspect_.end = std::min(suspect_.end, suspect_.start + stall);
    }
    read_targets(order);
    const std::optional<fault::Traffic> only = order.only_traffic();
    const bool is_slight = nature_.harm == Harm::kSlows && is_negligible(order, detection_time_);
    if (only.value_or(fault::Traffic::kData) == fault::Traffic::kData) {
      suspect_.breaks_transfers = effect == kCut || effect == kCorrupt || effect == kReset ||
                                  effect == kOpenNothing || effect == kOtherVersion;
      suspect_.slows_transfers = effect == kHold || effect == kRate ||
                                 ((effect == kDelay || effect == kLoss) && !is_slight);
    }
    suspect_.spares_log = only == fault::Traffic::kHeartbeat;
    if (is_slight || only == fault::Traffic::kData) nature_.harm = Harm::kNone;
    const bool is_of_volume =
        !action_.links.empty() && std::ranges::all_of(action_.links, fault::is_of_volume);
    if (is_of_volume || order.kind->place == fault::Place::kVolume)
      nature_.harm = Harm::kStallsVolume;
    for (const fault::Term& term : order.terms) read_term(term);
  }

  void read_targets(const fault::Order& order) {
    const bool is_named = order.on.from.role == fault::Members::Role::kNames ||
                          order.on.from.role == fault::Members::Role::kAll;
    target_ = to_text(order.on);
    switch (order.kind->place) {
      case fault::Place::kNode:
        if (const auto nodes = fault::named_nodes(order, members_);
            nodes && is_named && action_.nodes.empty()) {
          action_.nodes = nodes.value();
        }
        if (!action_.nodes.empty()) target_ = listed(action_.nodes);
        if (order.kind->effect == fault::Effect::kCut) {
          target_ = "between " + target_ + " and the other nodes";
        }
        if (order.kind->effect == fault::Effect::kCut ||
            order.kind->effect == fault::Effect::kOtherVersion) {
          std::vector<NodeId> others = fault::others_than(action_.nodes, members_);
          others.insert(others.end(), std::begin(kWitnesses), std::end(kWitnesses));
          action_.links = fault::links_between(action_.nodes, others);
        }
        break;
      case fault::Place::kLink:
        read_links(order);
        break;
      case fault::Place::kVolume:
        target_ = "the Cluster Shared Volume";
        if (order.kind->effect == fault::Effect::kDelay) target_ = "to " + target_;
        if (order.kind->effect == fault::Effect::kKill)
          nature_.sentence = "The process that serves @ restarted";
        action_.nodes.clear();
        break;
      case fault::Place::kGuest:
        for (const std::string& vm : order.on.from.names) {
          const std::int64_t time = history_.event_time(suspect_.start);
          const Role* role = history_.role_named(vm, time);
          suspect_.vms.insert(
              role != nullptr ? role : history_.role_named(history_.state().vm_name(vm), time));
          suspect_.cause.object = "vm/" + vm;
        }
        action_.nodes.clear();
        break;
      case fault::Place::kPoint:
        break;
    }
  }

  void read_links(const fault::Order& order) {
    const auto is_random = [](const fault::Members& side) {
      return side.role >= fault::Members::Role::kOne && side.role < fault::Members::Role::kAll;
    };
    if (action_.links.empty() && !is_random(order.on.from) && !is_random(order.on.to)) {
      if (const auto links = fault::named_links(order, members_)) action_.links = links.value();
    }
    const auto side = [](const fault::Members& members) -> std::string {
      if (members.role == fault::Members::Role::kAll) return "all nodes";
      if (members.role == fault::Members::Role::kVolume) return "the Cluster Shared Volume";
      return to_text(fault::Selector{members, false, false, {}});
    };
    std::string from = side(order.on.from);
    std::string to = side(order.on.to);
    // A single link is named by its nodes, also if the fault gives their roles.
    if (action_.links.size() == (order.on.both_ways ? 2U : 1U) &&
        !fault::is_of_volume(action_.links.front())) {
      from = names_.node(action_.links.front().first);
      to = names_.node(action_.links.front().second);
    }
    target_ = order.on.both_ways ? "between " + from + " and " + to : "from " + from + " to " + to;
    if (from == to && order.on.from.role == fault::Members::Role::kAll)
      target_ = "between all nodes";
    action_.nodes.clear();
  }

  // A failpoint has nodes only after it has fired. A kill, a freeze or a cut that it performs is a
  // fault of its own.
  void read_term(const fault::Term& term) {
    using enum fault::Term::Action;
    if (action_.nodes.empty()) return;
    suspect_.is_failpoint = true;
    suspect_.cancels = suspect_.cancels || term.action == kCancel;
    suspect_.may_exit = suspect_.may_exit || term.action == kKill || term.action == kPowerOff ||
                        term.word == "EIO" || term.word == "ENOSPC";
    nature_.sentence = "The failpoint @ fired";
    if (term.action != kOff && term.action != kCancel) nature_.harm = Harm::kSlows;
  }

  // If the event of the node's return is gone, the end of the action takes its place.
  std::int64_t end_of_absence(NodeId node, std::int64_t own_end) const {
    const std::int64_t horizon = history_.plain_time(history_.horizon());
    const bool is_member = history_.state().nodes().contains(node);
    if (own_end < horizon) return own_end;
    if (suspect_.start + 2 * detection_time_ < horizon &&
        (!is_member || history_.was_up_at_horizon(node)))
      return horizon;
    const std::int64_t join = history_.next_join(node, history_.event_time(suspect_.start));
    return join == kNever && !is_member ? suspect_.start : history_.plain_time(join);
  }

  void add_victims() {
    for (const auto& [from, to] : action_.links) suspect_.links.insert({{from, to}, {to, from}});
    // A node is a victim of a fault of links if its other links do not reach a majority.
    std::map<NodeId, std::size_t> lost_peers;
    for (const auto& [from, to] : suspect_.links) {
      if (history_.state().nodes().contains(to)) ++lost_peers[from];
    }
    for (const NodeId node : members_) {
      if (2 * lost_peers[node] >= members_.size()) action_.nodes.push_back(node);
    }
    const bool lasts_until_join = suspect_.harm == Harm::kEndsProcess && !suspect_.repeats();
    const std::int64_t own_end = suspect_.end;
    if (lasts_until_join && !action_.nodes.empty()) suspect_.end = suspect_.start;
    for (const NodeId node : action_.nodes) {
      const std::int64_t end =
          lasts_until_join && !is_witness(node) ? end_of_absence(node, own_end) : own_end;
      suspect_.victims[node] = end;
      suspect_.end = std::max(suspect_.end, end);
    }
    if (lasts_until_join) suspect_.healed = std::min(suspect_.healed, suspect_.end);
  }

  void describe() {
    Cause& cause = suspect_.cause;
    cause.text = nature_.sentence;
    if (cause.text.starts_with('%'))
      cause.text.replace(0, 1, history_.actor(history_.event_time(suspect_.start)));
    if (const std::size_t at = cause.text.find('@'); at != std::string::npos)
      cause.text.replace(at, 1, target_);
    if (suspect_.network != 0) cause.text += " on " + names_.network(suspect_.network);
    if (suspect_.repeats()) cause.text += " repeatedly";
    if (action_.nodes.size() == 1) cause.object = "node/" + names_.node(action_.nodes.front());
    if (action_.kind == Action::Kind::kFault) {
      cause.kind = Cause::Kind::kFault;
      cause.line = fault::with_own_names(action_.line, names_);
      cause.text += action_.fault == 0 ? " (an injected fault)"
                                       : " (fault " + std::to_string(action_.fault) + ")";
      if (action_.fault != 0) cause.faults = {action_.fault};
    }
    cause.text += cause.kind == Cause::Kind::kUnknown ? ". The cause is unknown." : ".";
  }

  std::string listed(const std::vector<NodeId>& nodes) const {
    std::vector<std::string> names;
    names.reserve(nodes.size());
    for (const NodeId node : nodes) names.push_back(names_.node(node));
    return first_few(names);
  }

  const History& history_;
  const ClusterNames& names_;
  Action action_;
  const Duration detection_time_;
  Nature nature_;
  std::vector<NodeId> members_;
  std::string target_;
  Suspect suspect_;
};

// Returns the faults that only the events report. IDs begin again when the cluster is restarted.
std::vector<Action> faults_in_events(const Evidence& evidence, const History& history) {
  std::map<std::string, std::set<std::pair<std::uint64_t, std::int64_t>>> known;
  const auto kind_in = [](const std::string& line) { return line.substr(0, line.find(' ')); };
  for (const Action& action : evidence.actions)
    known[kind_in(action.line)].emplace(action.fault, action.start_ns);
  std::vector<Action> found;
  std::map<std::uint64_t, std::size_t> active;
  for (const Record* event : history.events()) {
    if (!event->kind().starts_with("fault-")) continue;
    const std::uint64_t id = event_field(*event, "fault").number();
    const std::int64_t time =
        history.plain_time(event->wall_time_ns()) -
        static_cast<Duration>(event_field(*event, "earlier_ms").number()) * kMillisecond;
    if (const auto ended = active.extract(id)) found[ended.mapped()].end_ns = time;
    if (!is(*event, "fault-injected")) continue;
    const std::string line = field(*event, "order");
    const auto& alike = known[kind_in(line)];
    const auto order = fault::parse_order(line, history.state().names());
    // The action of a failpoint begins when it fires.
    const bool is_failpoint = order && order.value().kind->place == fault::Place::kPoint;
    const std::int64_t latest = time + (is_failpoint ? order.value().lease : kSecond);
    if (alike.lower_bound({id, 0}) != alike.upper_bound({id, latest})) continue;
    active[id] = found.size();
    Action& action = found.emplace_back(Action{.fault = id, .line = line, .start_ns = time});
    if (order && time + order.value().lease < evidence.now_ns)
      action.end_ns = time + order.value().lease;
  }
  return found;
}

// A node whose disk has failed exits only when its lease ends, which may be after the fault.
std::vector<Suspect> without_explained_exits(std::vector<Suspect> all, const History& history) {
  std::vector<Suspect> kept;
  std::map<NodeId, std::size_t> endangered_by;
  for (Suspect& suspect : all) {
    const NodeId node = suspect.victims.empty() ? kNoNode : suspect.victims.begin()->first;
    if (suspect.is_own_exit && endangered_by.contains(node)) {
      Suspect& cause = kept[endangered_by.at(node)];
      const std::int64_t exit = history.event_time(suspect.start);
      if (suspect.start - 2 * history.lease_length(exit) <= cause.healed &&
          history.next_join(node, history.event_time(cause.start)) > exit) {
        cause.victims[node] = suspect.end;
        cause.end = std::max(cause.end, suspect.end);
        continue;
      }
    }
    for (const auto& [victim, end] : suspect.victims) {
      if (suspect.may_exit) endangered_by[victim] = kept.size();
    }
    kept.push_back(std::move(suspect));
  }
  return kept;
}

// A node whose frozen process is killed is no longer frozen, although the fault lasts.
void end_freezes_at_kills(std::vector<Suspect>& suspects) {
  std::map<NodeId, std::vector<Suspect*>> freezes;
  for (Suspect& suspect : suspects) {
    if (!suspect.stops_guests() || suspect.spares_computer) continue;
    for (const auto& [node, end] : suspect.victims) {
      if (suspect.harm == Harm::kFreezes) {
        freezes[node].push_back(&suspect);
        continue;
      }
      for (Suspect* freeze : std::exchange(freezes[node], {}))
        freeze->victims[node] = std::min(freeze->victims[node], suspect.start);
    }
  }
}

}  // namespace

bool Suspect::affects(NodeId node, std::int64_t since) const {
  const auto victim = victims.find(node);
  return victim != victims.end() && victim->second >= since;
}

bool Suspect::has_link_of(NodeId node) const {
  const auto link = links.lower_bound({node, kNoNode});
  return link != links.end() && link->first == node;
}

bool Suspect::stops_guests() const {
  return (harm == Harm::kEndsProcess || harm == Harm::kFreezes) && !repeats() && !is_graceful &&
         !stops_cluster && earliest == start;
}

std::vector<Suspect> suspects_of(const Evidence& evidence, const History& history) {
  std::vector<Suspect> suspects;
  for (const Action& action : evidence.actions) {
    if (action.start_ns <= evidence.now_ns)
      suspects.push_back(SuspectBuilder(history, action).build(false));
  }
  for (Action& action : faults_in_events(evidence, history)) {
    suspects.push_back(SuspectBuilder(history, std::move(action)).build(true));
  }
  std::ranges::stable_sort(suspects, {}, &Suspect::earliest);
  end_freezes_at_kills(suspects);
  return without_explained_exits(std::move(suspects), history);
}

}  // namespace failsim::incident
