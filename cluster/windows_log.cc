#include "cluster/windows_log.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include "cluster/event/event_record.h"

namespace failsim {
namespace {

constexpr std::uint16_t kFirstVmmsEvent = 20000;
constexpr std::uint16_t kFirstHyperVEvent = 21000;

bool changes_to(const pb::EventRecord& event, EventKindName kind,
                std::initializer_list<std::string_view> states) {
  return is_event(event.kind(), kind) &&
         std::ranges::count(states, event_field(event, "to").named().name()) != 0;
}

bool comes_from(const pb::EventRecord& event, std::initializer_list<std::string_view> states) {
  return std::ranges::count(states, event_field(event, "from").named().name()) != 0;
}

bool is_new_owner(const pb::EventRecord& event) {
  return is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner");
}

bool fails_over(const pb::EventRecord& event) {
  return is_new_owner(event) && is_failover(event_field(event, "reason").text()) &&
         event_field(event, "from").text() != event_field(event, "to").text();
}

// The restart of a failed guest has the guest's error as its reason.
bool restarts_failed_guest(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "owner")) return false;
  const std::string& reason = event_field(event, "reason").text();
  return is_failover(reason) && !reason.starts_with(kOwnerGone) &&
         !reason.starts_with(kMayRunAgain);
}

bool fails_back(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "vm-moves") && !is_event(event.kind(), "group-moves")) return false;
  const std::string& reason = event_field(event, "reason").text();
  return reason.ends_with(kByFailbackPolicy) || reason.ends_with(kWasResumed);
}

bool stays_failed(const pb::EventRecord& event) {
  return is_event(event.kind(), "vm-left-failed") || is_event(event.kind(), "group-left-failed") ||
         is_event(event.kind(), "vm-operation-failed");
}

bool begins_start(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"TurningOn"});
}

bool has_started(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"Running"}) &&
         comes_from(event, {"TurningOn", "Restoring"});
}

bool begins_stop(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"Saving", "TurningOff"}) &&
         comes_from(event, {"Running", "Paused"});
}

bool has_stopped(const pb::EventRecord& event) {
  return changes_to(event, "vm-state", {"TurnedOff"}) && comes_from(event, {"DeleteMachine"});
}

bool begins_migration(const pb::EventRecord& event) {
  return changes_to(event, "migration-state", {"Setup"}) &&
         event_field(event, "job_id").number() != 0;
}

bool begins_handover(const pb::EventRecord& event) {
  return changes_to(event, "migration-state", {"Move"}) &&
         event_field(event, "job_id").number() != 0;
}

// Microsoft does not document when a blackout counts as long. The limit of one second is ours.
template <bool kIsLong>
bool ends_blackout(const pb::EventRecord& event) {
  return is_event(event.kind(), "migrated") &&
         (event_field(event, "downtime_us").number() > 1'000'000) == kIsLong;
}

constexpr auto windows_event_table() {
  using enum EventLevel;
  using enum WindowsEvent::Writer;
  return std::to_array<WindowsEvent>({
      {1011, kWarning, kOtherNodes, "A node was evicted."},
      {1062, kInformation, kItsNode, "The node joined the cluster."},
      {kServiceStopped, kInformation, kLocal, "The cluster service was stopped."},
      {1069, kError, kPreviousNode, "A resource failed.", restarts_failed_guest},
      {kServiceHalted, kCritical, kLocal,
       "The cluster service halted, because it cannot go on safely."},
      {1125, kInformation, kAllNodes, "A network interface is Up."},
      {1126, kWarning, kAllNodes, "A network interface is unreachable."},
      {1127, kError, kAllNodes, "A network interface failed."},
      {1128, kInformation, kAllNodes, "A network is Up."},
      {1129, kError, kAllNodes, "A network is partitioned."},
      {1130, kError, kAllNodes, "A network is Down."},
      {1135, kCritical, kOtherNodes, "A node was removed from the active membership."},
      {1137, kError, kItsNode, "A drain could not move a group."},
      {1153, kInformation, kItsNode, "A group is failing over.", fails_over},
      {1154, kInformation, kItsNode, "A group is failing back.", fails_back},
      {kQuorumLost, kCritical, kLocal, "The node lost quorum."},
      {1200, kInformation, kItsNode, "A VM's group is being brought online.", begins_start},
      {1201, kInformation, kItsNode, "A VM's group is online.", has_started},
      {1203, kInformation, kItsNode, "A VM's group is being taken offline.", begins_stop},
      {1204, kInformation, kItsNode, "A VM's group is offline.", has_stopped},
      {1205, kError, kItsNode, "A group could not be brought online or offline.", stays_failed},
      {1251, kWarning, kItsNode, "A VM was preempted by a VM with a higher priority."},
      {1254, kError, kItsNode, "A group was left Failed."},
      {kDatabaseOutdated, kCritical, kLocal,
       "The node cannot form the cluster, because its copy of the cluster database is not the "
       "latest."},
      {1637, kInformation, kItsNode, "The state of a resource changed."},
      {1641, kInformation, kItsNode, "A group is moving."},
      {1672, kCritical, kOtherNodes, "A node was quarantined."},
      {1673, kWarning, kOtherNodes, "A node was isolated."},
      {1680, kInformation, kOtherNodes, "A node is no longer isolated."},
      {1681, kWarning, kOtherNodes, "The VMs of an isolated node are unmonitored.",
       [](const pb::EventRecord& event) { return is_event(event.kind(), "node-isolated"); }},
      {1682, kInformation, kOtherNodes, "The VMs of a node are monitored again, or fail over.",
       [](const pb::EventRecord& event) { return is_event(event.kind(), "node-not-isolated"); }},
      {5120, kWarning, kAllNodes, "A Cluster Shared Volume is paused."},
      {5121, kInformation, kAllNodes, "A Cluster Shared Volume uses redirected access."},
      {5142, kError, kAllNodes, "A Cluster Shared Volume is not accessible."},
      {kOverruled, kError, kLocal, "Quorum was forced elsewhere, so the node restarts to rejoin."},
      {kCannotForm, kError, kLocal, "The node cannot form the cluster, because it has no quorum."},
      {20415, kInformation, kPreviousNode, "A live migration completed with a normal blackout.",
       ends_blackout<false>},
      {20417, kInformation, kPreviousNode,
       "A live migration completed with a blackout of more than a second.", ends_blackout<true>},
      {21111, kError, kItsNode, "A live migration failed."},
      {21119, kInformation, kItsNode, "A VM was started.", has_started},
      {21300, kInformation, kItsNode, "A live migration began on the source node.",
       begins_migration},
      {21301, kInformation, kPreviousNode, "A live migration completed on the source node."},
      {21304, kInformation, kItsNode, "The Move phase began on the source node.", begins_handover},
      {21307, kInformation, kItsNode, "A live migration completed on the target node.",
       [](const pb::EventRecord& event) { return is_event(event.kind(), "migrated"); }},
  });
}
constexpr auto kWindowsEvents = windows_event_table();

// Follows the membership and the owners through the events, to know who writes each of them.
class Writers {
 public:
  // The oldest events may be gone, so a node begins in the state that its first change leaves.
  explicit Writers(const ClusterState& state) : names_(state.names()) {
    for (const auto& [number, event] : state.events()) {
      if (is_event(event->kind(), "node-state"))
        is_up_.try_emplace(event->node(), comes_from(*event, {"Up"}));
    }
    for (const auto& [id, node] : state.nodes())
      is_up_.try_emplace(id, node->state() == pb::NODE_UP);
  }

  void follow(const pb::EventRecord& event) {
    if (is_event(event.kind(), "node-state"))
      is_up_[event.node()] = changes_to(event, "node-state", {"Up"});
    if (is_new_owner(event)) previous_owner_[event.object()] = event_field(event, "from").text();
  }

  bool writes(NodeId node, const WindowsEvent& written, const pb::EventRecord& event) {
    using enum WindowsEvent::Writer;
    if (!is_up_[node]) return false;
    if (written.writer == kAllNodes) return true;
    if (written.writer == kOtherNodes) return node != event.node();
    const bool has_moved = is_new_owner(event) || is_event(event.kind(), "migrated");
    if (written.writer == kPreviousNode && has_moved)
      return previous_owner_[event.object()] == names_.node(node);
    // What concerns a node that is gone is written by the survivors.
    return node == event.node() || !is_up_[event.node()];
  }

 private:
  const ClusterNames& names_;
  std::map<NodeId, bool> is_up_;
  std::map<std::string, std::string> previous_owner_;  // by object
};

}  // namespace

std::string_view WindowsEvent::provider() const {
  if (id < kFirstVmmsEvent) return "Microsoft-Windows-FailoverClustering";
  return id < kFirstHyperVEvent ? "Microsoft-Windows-Hyper-V-VMMS"
                                : "Microsoft-Windows-Hyper-V-High-Availability";
}

std::string_view WindowsEvent::log_name() const {
  if (id >= kFirstHyperVEvent) return "Microsoft-Windows-Hyper-V-High-Availability-Admin";
  if (id >= kFirstVmmsEvent) return "Microsoft-Windows-Hyper-V-VMMS-Admin";
  return level == EventLevel::kInformation ? "Microsoft-Windows-FailoverClustering/Operational"
                                           : "System";
}

std::span<const WindowsEvent> windows_events() {
  return kWindowsEvents;
}

const WindowsEvent* find_windows_event(std::uint16_t id) {
  const auto* const found = std::ranges::find(kWindowsEvents, id, &WindowsEvent::id);
  return found == kWindowsEvents.end() ? nullptr : found;
}

std::vector<const WindowsEvent*> windows_events_of(const pb::EventRecord& event) {
  const std::uint16_t declared = standing_of(event).id;
  std::vector<const WindowsEvent*> found;
  for (const WindowsEvent& one : kWindowsEvents) {
    if (one.id == declared || (one.matches != nullptr && one.matches(event))) found.push_back(&one);
  }
  return found;
}

std::vector<std::string> properties_of(const WindowsLogEntry& entry, const ClusterState& state) {
  if (entry.source == nullptr) return {};
  const std::string& object = entry.source->object();
  std::vector<std::string> values = {object.substr(object.find('/') + 1)};
  if (entry.event->id < kFirstVmmsEvent) return values;
  const pb::Vm* vm = state.vm(values.front());
  values.push_back(vm == nullptr ? "" : vm->vm_id());
  if (entry.event->id >= kFirstHyperVEvent) return values;
  const std::uint64_t milliseconds = event_field(*entry.source, "downtime_us").number() / 1000;
  values.push_back(std::to_string(milliseconds / 1000) + "." +
                   std::to_string(1000 + (milliseconds % 1000)).substr(1));
  return values;
}

void QuorumEvents::has_quorum() {
  has_had_quorum_ = true;
  reported_ = 0;
}

std::optional<std::uint16_t> QuorumEvents::has_no_leader(const QuorumView& view,
                                                         Duration since_start,
                                                         Duration detection_time) {
  std::uint16_t id = 0;
  if (view.lacks_index != 0) {
    id = kDatabaseOutdated;
  } else if (!view.has_votes() && (has_had_quorum_ || since_start > detection_time)) {
    id = has_had_quorum_ ? kQuorumLost : kCannotForm;
  }
  if (id == 0 || std::exchange(reported_, id) == id) return std::nullopt;
  return id;
}

std::vector<WindowsLogEntry> windows_log(const ClusterState& state, NodeId node,
                                         const std::vector<LocalEvent>& local) {
  std::vector<WindowsLogEntry> entries;
  auto next_local = local.begin();
  const auto add_local_until = [&](std::int64_t time) {
    for (; next_local != local.end() && next_local->wall_time_ns <= time; ++next_local) {
      const WindowsEvent* event = find_windows_event(next_local->id);
      if (event != nullptr) entries.push_back({next_local->wall_time_ns, event, nullptr});
    }
  };
  Writers writers(state);
  for (const auto& [number, event] : state.events()) {
    add_local_until(event->wall_time_ns());
    writers.follow(*event);
    for (const WindowsEvent* written : windows_events_of(*event)) {
      if (writers.writes(node, *written, *event))
        entries.push_back({event->wall_time_ns(), written, event.get()});
    }
  }
  add_local_until(kNever);
  return entries;
}

}  // namespace failsim
