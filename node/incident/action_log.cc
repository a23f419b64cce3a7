#include "node/incident/action_log.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "cluster/fault/describe.h"

namespace failsim::incident {
namespace {

// Healing a fault can end a process, whose exit is noted a moment later.
constexpr Duration kExitAfterHealing = 2 * kSecond;

std::vector<NodeId> ends_named(const fault::Members& members) {
  if (members.role == fault::Members::Role::kVolume) return {fault::kVolumeEnd};
  std::vector<NodeId> nodes;
  for (const std::string& name : members.names) {
    if (const NodeId node = ClusterNames().find_node(name); node != kNoNode) nodes.push_back(node);
  }
  return nodes;
}

const fault::Kind* fault_kind_of(const Action& action) {
  if (action.kind != Action::Kind::kFault) return nullptr;
  return fault::find_kind(action.line.substr(0, action.line.find(' ')));
}

bool stops_all_processes(const Action& action) {
  using enum Action::Kind;
  return action.kind == kStopCluster || action.kind == kClusterLost || action.kind == kRestore;
}

// Returns the nodes whose process may end because of the action.
std::vector<NodeId> endangered_by(const Action& action) {
  if (action.kind == Action::Kind::kFreeze || action.kind == Action::Kind::kStopService) return {};
  const fault::Kind* const kind = fault_kind_of(action);
  if (kind == nullptr) return action.nodes;
  if (kind->place == fault::Place::kVolume) return {fault::kVolumeEnd};
  const bool may_end = kind->costs == fault::Costs::kProcess || kind->group == "disk" ||
                       kind->effect == fault::Effect::kOpenNothing ||
                       kind->place == fault::Place::kPoint;
  return may_end ? action.nodes : std::vector<NodeId>();
}

template <typename Target>
void add_targets(std::vector<Target>& targets, const std::vector<Target>& more) {
  std::set<Target> all(targets.begin(), targets.end());
  all.insert(more.begin(), more.end());
  targets.assign(all.begin(), all.end());
}

}  // namespace

ActionNote action_note(Action::Kind kind, NodeId node, std::string line) {
  ActionNote note{ActionNote::What::kBegan, node, {.kind = kind, .line = std::move(line)}};
  if (node != kNoNode) note.action.nodes = {node};
  return note;
}

ActionNote fault_note(ActionNote::What what, std::uint64_t fault, NodeId node) {
  return {what, node, {.fault = fault}};
}

ActionNote injection_note(std::uint64_t fault, const fault::Order& order, NodeId performer) {
  ActionNote note = fault_note(ActionNote::What::kBegan, fault, performer);
  note.action.line = fault::to_text(order);
  if (order.kind->place == fault::Place::kNode) note.action.nodes = ends_named(order.on.from);
  if (order.kind->place != fault::Place::kLink) return note;
  for (const NodeId from : ends_named(order.on.from)) {
    for (const NodeId to : ends_named(order.on.to)) {
      if (from == to) continue;
      note.action.links.emplace_back(from, to);
      if (order.on.both_ways) note.action.links.emplace_back(to, from);
    }
  }
  return note;
}

ActionNote signal_note(int signal, NodeId node) {
  if (signal == SIGCONT) return {ActionNote::What::kThawed, node};
  if (signal == SIGSTOP) return action_note(Action::Kind::kFreeze, node);
  return action_note(signal == SIGTERM ? Action::Kind::kStop : Action::Kind::kKill, node);
}

template <typename Ends>
void ActionLog::end_if(std::int64_t time_ns, const Ends& ends) {
  for (auto entry = open_.begin(); entry != open_.end();) {
    Action& action = actions_.at(entry->first);
    if (!ends(action, entry->second)) {
      ++entry;
      continue;
    }
    action.end_ns = std::max(time_ns, action.start_ns);
    entry = open_.erase(entry);
    if (action.kind != Action::Kind::kFault) continue;
    for (const NodeId node : endangered_by(action))
      exit_expected_until_[node] = time_ns + kExitAfterHealing;
  }
}

void ActionLog::add(const ActionNote& note) {
  using enum ActionNote::What;
  const std::int64_t time = note.action.start_ns;
  last_note_ns_ = std::max(last_note_ns_, time);
  notes_.push_back(note);
  if (notes_.size() > 2 * kMostActions) {
    notes_.pop_front();
    notes_.front().what = kTruncated;
  }
  Action* const fault = open_fault(note.action.fault);
  switch (note.what) {
    case kBegan:
      return begin(note);
    case kDescribed:
      if (fault != nullptr) fault->line = note.action.line;
      return;
    case kFired:
      if (fault == nullptr) return;
      if (fault->nodes.empty()) fault->start_ns = time;
      return add_targets(fault->nodes, {note.node});
    case kHealed:
      return end_if(time, [&](const Action& action, Performers& performers) {
        return &action == fault && performers.erase(note.node) != 0 && performers.empty();
      });
    case kThawed:
      return end_if(time, [&](const Action& action, const Performers& nodes) {
        return action.kind == Action::Kind::kFreeze && nodes.contains(note.node);
      });
    case kStarted:
      return end_if(time, [&](const Action& action, const Performers& nodes) {
        return stops_all_processes(action) ||
               (action.kind != Action::Kind::kFault && nodes.contains(note.node));
      });
    case kAskedToStart:
      return;
    case kTruncated:
      is_truncated_ = true;
  }
}

void ActionLog::begin(const ActionNote& note) {
  const Action& action = note.action;
  if (cluster_stop() != nullptr) return;  // The processes end because of that stop.
  if (action.kind == Action::Kind::kExit && take_exit(note.node, action.start_ns)) return;
  if (note.is_kept) kept_faults_.insert(action.fault);
  if (stops_all_processes(action)) {
    kept_faults_.clear();
    end_if(action.start_ns, [](const Action& other, const Performers&) {
      return other.kind == Action::Kind::kFault || other.kind == Action::Kind::kFreeze;
    });
  }
  for (auto& [key, performers] : open_) {
    Action& same = actions_.at(key);
    if (same.kind != action.kind || same.fault != action.fault) continue;
    if (action.kind != Action::Kind::kFault && same.nodes != action.nodes) continue;
    performers.insert(note.node);
    add_targets(same.nodes, action.nodes);
    return add_targets(same.links, action.links);
  }
  const Action& added = actions_[++last_key_] = action;
  open_[last_key_] = {note.node};
  if (const fault::Kind* kind = fault_kind_of(action);
      kind != nullptr && fault::is_over_at_once(*kind))
    end_if(action.start_ns,
           [&added](const Action& other, const Performers&) { return &other == &added; });
  if (actions_.size() <= kMostActions) return;
  const auto oldest = std::ranges::find_if(
      actions_, [this](const auto& entry) { return !open_.contains(entry.first); });
  if (oldest != actions_.end()) actions_.erase(oldest);
  is_truncated_ = true;
}

// A freeze ends with its process, and so does its part of a fault that is not kept.
bool ActionLog::take_exit(NodeId node, std::int64_t time_ns) {
  bool is_explained = time_ns < exit_expected_until_[node];
  end_if(time_ns, [&](const Action& action, Performers& performers) {
    is_explained = is_explained || std::ranges::count(endangered_by(action), node) != 0;
    const bool needs_process =
        (action.kind == Action::Kind::kFault && !kept_faults_.contains(action.fault)) ||
        action.kind == Action::Kind::kFreeze;
    return needs_process && performers.erase(node) != 0 && performers.empty();
  });
  return is_explained;
}

Action* ActionLog::open_fault(std::uint64_t fault) {
  for (const auto& entry : open_) {
    Action& action = actions_.at(entry.first);
    if (action.kind == Action::Kind::kFault && action.fault == fault) return &action;
  }
  return nullptr;
}

const Action* ActionLog::cluster_stop() const {
  if (open_.empty()) return nullptr;
  const Action& newest = actions_.at(open_.rbegin()->first);
  return stops_all_processes(newest) ? &newest : nullptr;
}

void ActionLog::add_to(Evidence& evidence) const {
  evidence.actions.clear();
  for (const auto& entry : actions_) evidence.actions.push_back(entry.second);
  if (is_truncated_)
    evidence.gaps.emplace_back("Some notes on faults and on actions of operators are gone.");
}

}  // namespace failsim::incident
