#include "cluster/windows_log/node_log.h"

#include <algorithm>
#include <map>
#include <utility>

#include "cluster/state/node_ids.h"
#include "cluster/windows_log/event_match.h"

namespace failsim {
namespace {

// Record IDs follow from the numbers of the cluster events, so they survive the loss of old events.
constexpr std::uint64_t kRecordIdsPerEvent = 100;

std::string filled_message(const WindowsEvent& event, const std::vector<std::string>& values) {
  std::string message;
  for (std::size_t at = 0; at < event.message.size(); ++at) {
    if (event.message[at] != '%') {
      message += event.message[at];
      continue;
    }
    const auto index = static_cast<std::size_t>(event.message[++at] - '1');
    if (index < values.size()) message += values[index];
  }
  return message;
}

// Follows the membership and the owners through the events, to know who writes each of them.
class EntryWriters {
 public:
  // The oldest events may be gone, so a node begins in the state that its first change leaves.
  explicit EntryWriters(const ClusterState& state) : names_(state.names()) {
    for (const auto& [number, event] : state.events()) {
      if (!is_event(event->kind(), "node-state")) continue;
      is_up_.try_emplace(event->node(), event_match::comes_from(*event, {"Up"}));
      silent_since_[event->node()][number] = event->log_data().silent_since_ns();
    }
    for (const auto& [id, node] : state.nodes())
      is_up_.try_emplace(id, node->state() == pb::NODE_UP);
  }

  void follow(const pb::EventRecord& event) {
    if (is_event(event.kind(), "node-state"))
      is_up_[event.node()] = event_match::changes_to(event, "node-state", {"Up"});
    if (event_match::is_new_owner(event))
      previous_owner_[event.object()] = event_field(event, "from").text();
  }

  bool writes(NodeId node, const WindowsEvent& written, const pb::EventRecord& event) {
    using enum WindowsEvent::Writer;
    if (!takes_part(node, event)) return false;
    if (written.writer == kAllNodes) return true;
    if (written.writer == kOtherNodes) return node != event.node();
    if (written.writer == kTargetNode)
      return event_field(event, "target").text() == names_.node(node);
    const bool has_moved = event_match::is_new_owner(event) || event_match::has_migrated(event);
    if (written.writer == kPreviousNode && has_moved)
      return previous_owner_[event.object()] == names_.node(node);
    if (node == event.node()) return true;
    // The survivors write what the cluster has to report about a node that is gone.
    return written.origin.is_of_cluster && !is_event(event.kind(), "node-state") &&
           !takes_part(event.node(), event);
  }

  // A node that has failed stays Up until the others notice, but it writes nothing meanwhile.
  bool takes_part(NodeId node, const pb::EventRecord& event) {
    if (!is_up_[node]) return false;
    const auto& changes = silent_since_[node];
    const auto next = changes.upper_bound(event.number());
    return next == changes.end() || next->second == 0 || event.wall_time_ns() < next->second;
  }

 private:
  const ClusterNames& names_;
  std::map<NodeId, bool> is_up_;
  // The inner key is the number of the event that changed the node's state.
  std::map<NodeId, std::map<std::uint64_t, std::int64_t>> silent_since_;
  std::map<std::string, std::string> previous_owner_;  // The key is the object of an event.
};

class NodeLogBuilder {
 public:
  NodeLogBuilder(const ClusterState& state, NodeId node)
      : state_(state), node_(node), writers_(state) {}

  void add(const LocalEvent& local) {
    const WindowsEvent* written = find_windows_event(local.id);
    if (written == nullptr) return;  // A newer release has written this event.
    const std::uint64_t number = local.after_event == 0 ? last_number_ : local.after_event;
    const WindowsLogEntry& entry = append(*written, local.wall_time_ns, number, local.data);
    if (local.id == kNodeRemoved) lost_at_["node/" + entry.data.front()] = local.wall_time_ns;
  }

  void add(const pb::EventRecord& event) {
    last_number_ = event.number();
    writers_.follow(event);
    // A node that reuses the ID of an evicted node is another computer.
    if (is_event(event.kind(), "node-added") && event.node() == node_) entries_.clear();
    if (repeats_local_event(event)) return;
    for (const WindowsEvent* written : windows_events_of(event)) {
      if (!writers_.writes(node_, *written, event)) continue;
      const pb::LogData& data = event.log_data();
      const std::string node = event.node() == kNoNode ? "" : node_name_in_event(state_, event);
      if (written->id != kRoleNotDrained || data.roles().empty()) {
        append(*written, {event, data, node});
        continue;
      }
      for (const pb::LogData::Role& role : data.roles())
        append(*written, {event, data, node, &role});
    }
  }

  std::vector<WindowsLogEntry> take() { return std::move(entries_); }

 private:
  // When quorum returns, the cluster marks the peers Down whose loss this node has already logged.
  bool repeats_local_event(const pb::EventRecord& event) {
    if (!is_event(event.kind(), "node-state")) return false;
    if (event.node() == node_ && event_match::comes_from(event, {"Down"})) lost_at_.clear();
    const auto lost = lost_at_.extract(event.object());
    return !lost.empty() && (event.log_data().last_seen_ns() <= lost.mapped() ||
                             event_match::is_late_removal(event));
  }

  void append(const WindowsEvent& written, const EntryFacts& facts) {
    std::vector<std::string> values;
    values.reserve(written.values.size());
    for (const WindowsEvent::Value& value : written.values) values.push_back(value.read(facts));
    WindowsLogEntry& entry =
        append(written, facts.event.wall_time_ns(), facts.event.number(), std::move(values));
    entry.source = &facts.event;
  }

  WindowsLogEntry& append(const WindowsEvent& written, std::int64_t time, std::uint64_t number,
                          std::vector<std::string> values) {
    std::uint64_t& record_id = last_record_id_[written.origin.log];
    record_id = std::max(record_id + 1, number * kRecordIdsPerEvent);
    std::string message = filled_message(written, values);
    values.resize(static_cast<std::size_t>(std::ranges::count_if(
        written.values, [](const WindowsEvent::Value& value) { return !value.name.empty(); })));
    entries_.push_back({time, &written, nullptr, record_id, std::move(message), std::move(values)});
    return entries_.back();
  }

  const ClusterState& state_;
  const NodeId node_;
  EntryWriters writers_;
  std::vector<WindowsLogEntry> entries_;
  std::uint64_t last_number_ = 0;
  std::map<std::string_view, std::uint64_t> last_record_id_;
  std::map<std::string, std::int64_t> lost_at_;
};

}  // namespace

std::vector<WindowsLogEntry> windows_log(const ClusterState& state, NodeId node,
                                         const std::vector<LocalEvent>& local) {
  NodeLogBuilder log(state, node);
  auto next = local.begin();
  for (const auto& [number, event] : state.events()) {
    for (; next != local.end(); ++next) {
      const bool was_unknown = next->after_event != 0 && next->after_event < number;
      if (!was_unknown && next->wall_time_ns >= event->wall_time_ns()) break;
      log.add(*next);
    }
    log.add(*event);
  }
  for (; next != local.end(); ++next) log.add(*next);
  return log.take();
}

std::vector<std::uint64_t> events_seen_by(const ClusterState& state, NodeId node) {
  EntryWriters writers(state);
  std::vector<std::uint64_t> seen;
  for (const auto& [number, event] : state.events()) {
    writers.follow(*event);
    if (is_event(event->kind(), "node-added") && event->node() == node) seen.clear();
    if (writers.takes_part(node, *event)) seen.push_back(number);
  }
  return seen;
}

std::string message_of(const LocalEvent& event) {
  const WindowsEvent* written = find_windows_event(event.id);
  return written == nullptr ? "" : filled_message(*written, event.data);
}

}  // namespace failsim
