// Turns the events that one node has seen into the lines of Windows' components.
#include <deque>
#include <map>

#include "cluster/event/sentence.h"
#include "cluster/state/node_ids.h"
#include "cluster/windows_log/node_log.h"
#include "node/api/cluster_log/group_history.h"
#include "node/api/cluster_log/sections.h"
#include "node/api/render.h"
#include "node/model/classes.h"

namespace failsim::node::cluster_log {
namespace {

// Returns, for example, "(1 3)".
std::string id_list(NodeSet nodes) {
  std::string text;
  for (NodeId id = 1; id <= kLastNode; ++id) {
    if ((nodes & bit_of(id)) != 0) text.append(" ").append(std::to_string(id));
  }
  return "(" + text.erase(0, 1) + ")";
}

std::string component_of(const pb::EventRecord& event) {
  const std::string kind = event.object().substr(0, event.object().find('/'));
  if (kind == "vm" || kind == "group" || kind == "resource") return "[RCM] ";
  if (kind == "node") return "[NODE] ";
  return kind == "network" ? "[IM] " : "[CORE] ";
}

bool concerns_quorum(const pb::EventRecord& event) {
  return is_event(event.kind(), "vote") || event.kind().starts_with("witness") ||
         event.kind().starts_with("quorum");
}

std::string fields_line(const pb::EventRecord& event) {
  std::string fields;
  if (const boost::json::value reason = render::state_change_reason(event); !reason.is_null()) {
    fields.append(", state_change_reason=").append(reason.at("name").as_string().c_str());
  }
  for (const pb::EventRecord::Field& field : event.fields()) {
    const char* flag = field.flag() ? "True" : "False";
    fields.append(", ")
        .append(field.name())
        .append("=")
        .append(field.has_flag() ? flag : field_text(field));
  }
  return component_of(event) + event.object() + " " + event.kind() + fields.erase(0, 1);
}

pb::ResourceState resource_state_in(const pb::EventRecord& event, EventFieldName field) {
  const std::uint32_t number = event_field(event, field).named().value();
  if (is_event(event.kind(), "resource-state")) return static_cast<pb::ResourceState>(number);
  return vm_resource_state(number);
}

class Trace {
 public:
  Trace(LogWriter& log, const model::Snapshot& snapshot)
      : log_(log),
        snapshot_(snapshot),
        state_(snapshot.state),
        self_(snapshot.computer),
        speaker_("Node " + std::to_string(self_) + ": ") {
    for (const auto& [number, event] : state_.events()) {
      if (is_event(event->kind(), "node-state")) upcoming_[event->node()].push_back(event.get());
    }
    // The oldest events may be gone, so a node begins in the state that its first change leaves.
    for (const auto& [id, changes] : upcoming_) {
      if (event_match::comes_from(*changes.front(), {"Up"})) up_ |= bit_of(id);
    }
    for (const auto& [id, node] : state_.nodes()) {
      if (!upcoming_.contains(id) && node->state() == pb::NODE_UP) up_ |= bit_of(id);
    }
    if ((up_ & bit_of(self_)) != 0) view_ = up_;
  }

  void add(const pb::EventRecord& event, bool is_seen) {
    stamp_ = {event.wall_time_ns(), event.number()};
    follow_node(event);
    if (is_seen) write_event(event);
    history_.follow(event);
  }

  void add(const WindowsLogEntry& local) {
    stamp_.wall_time_ns = local.wall_time_ns;
    const std::uint16_t id = local.event->id;
    if (id == kNodeRemoved) {
      lose_peer(state_.names().find_node(local.data.at(0)));
    } else if (id == kQuorumLost) {
      warn("[QUORUM] " + speaker_ + "Lost quorum " + id_list(view_ | bit_of(self_)));
      warn("lost quorum (status = " + std::to_string(static_cast<std::uint32_t>(Code::kNoQuorum)) +
           ")");
    } else if (id == kResourceHostEnded) {
      warn("[RHS] Cluster service has terminated.");
    } else {
      const char* component =
          id == kCannotForm || id == kDatabaseOutdated ? "[QUORUM] " : "[CORE] ";
      log_.entry(stamp_, level_of(local.event->level), component + speaker_ + local.message);
    }
  }

 private:
  static const char* level_of(EventLevel level) {
    if (level == EventLevel::kInformation) return "INFO";
    return level == EventLevel::kWarning ? "WARN" : "ERR";
  }
  void info(const std::string& text) { log_.entry(stamp_, "INFO", text); }
  void warn(const std::string& text) { log_.entry(stamp_, "WARN", text); }

  void follow_node(const pb::EventRecord& event) {
    if (!event.object().starts_with("node/") || event.node() == kNoNode) return;
    const NodeSet node = bit_of(event.node());
    if (is_event(event.kind(), "node-paused") && event_field(event, "drain").flag())
      draining_ |= node;
    if (is_event(event.kind(), "drain-ended") || is_event(event.kind(), "node-resumed"))
      draining_ &= ~node;
    if (is_event(event.kind(), "node-evicted")) up_ &= ~node;
    if (!is_event(event.kind(), "node-state")) return;
    upcoming_[event.node()].pop_front();
    lost_at_.erase(event.node());
    up_ = event_match::changes_to(event, "node-state", {"Up"}) ? up_ | node : up_ & ~node;
    if (event.node() == self_) view_ = 0;
  }

  void write_event(const pb::EventRecord& event) {
    if (event_match::changes_to(event, "node-state", {"Down"}) &&
        (view_ & bit_of(event.node())) != 0) {
      write_disconnection(event.node(), event.context().has_left());
    }
    change_view(up_ & ~peers_still_lost());
    const std::string node = event.node() == kNoNode ? "" : node_name_in_event(state_, event);
    info((concerns_quorum(event) ? "[QUORUM] " + speaker_ : component_of(event)) +
         sentence_of(event, node));
    log_.entry(stamp_, level_of(standing_of(event).level), fields_line(event));
    if (is_event(event.kind(), "interface-failed")) write_failed_interface(event);
    if (event.log_data().is_unclustered()) return;
    if (event_match::is_new_owner(event)) write_move(event);
    if (event.node() != self_) return;
    if (is_event(event.kind(), "vm-state")) write_transition(vm_resource(subject_of(event)), event);
    if (is_event(event.kind(), "resource-state")) write_transition(subject_of(event), event);
  }

  // Quorum has returned. A peer is back unless the cluster is about to confirm its loss.
  NodeSet peers_still_lost() {
    NodeSet lost = 0;
    for (const auto& [peer, time] : lost_at_) {
      const auto& changes = upcoming_[peer];
      if (!changes.empty() && changes.front()->log_data().last_seen_ns() <= time)
        lost |= bit_of(peer);
    }
    return lost;
  }

  void lose_peer(NodeId peer) {
    if (peer == kNoNode || peer > kLastNode) return;  // The peer has been evicted since.
    if ((view_ & bit_of(peer)) == 0) view_ = up_;     // The previous outage ended without an event.
    lost_at_[peer] = stamp_.wall_time_ns;
    write_disconnection(peer, false);
    change_view(view_ & ~bit_of(peer));
  }

  void change_view(NodeSet view) {
    if (view == view_) return;
    const bool joins = view_ == 0;
    const bool forms = joins && view == bit_of(self_);
    info("[CORE] " + speaker_ +
         "New View is <ViewChanged joiners=" + id_list(joins ? bit_of(self_) : view & ~view_) +
         " downers=" + id_list(view_ & ~view) + " newView=" + std::to_string(stamp_.event) +
         id_list(view) + " oldView=" + std::to_string(view_number_) + id_list(view_) +
         " joiner=" + (joins ? "true" : "false") + " form=" + (forms ? "true" : "false") + "/>");
    view_ = view;
    view_number_ = stamp_.event;
  }

  void write_disconnection(NodeId peer, bool is_graceful) {
    for (NetworkId network = 1; !is_graceful && network <= state_.layout().networks; ++network)
      write_lost_route(peer, network);
    warn("[NODE] " + speaker_ + "Connection to Node " + std::to_string(peer) +
         " is broken. Reason " + (is_graceful ? "GracefulClose(1226)" : "Closed(1236)"));
    info("[RGP] node " + std::to_string(self_) + ": Node Disconnected " + std::to_string(peer));
  }

  void write_failed_interface(const pb::EventRecord& event) {
    const NetworkId network = state_.names().find_network(event_field(event, "network").text());
    if (network == 0) return;  // The network has been renamed since.
    for (NodeId peer = 1; peer <= kLastNode; ++peer) {
      const bool is_affected = peer != self_ && (event.node() == self_ || event.node() == peer);
      if (is_affected && (view_ & bit_of(peer)) != 0) write_lost_route(peer, network);
    }
  }

  std::string endpoint(NodeId node, NetworkId network) const {
    const model::Object interface {
      .snapshot = &snapshot_, .node = state_.node(node), .network = network
    };
    return interface_address(interface).text + ":~3343~";
  }

  void write_lost_route(NodeId peer, NetworkId network) {
    if (state_.node(peer) == nullptr || !state_.layout().carries_heartbeats(network)) return;
    const std::string local = endpoint(self_, network);
    const std::string remote = endpoint(peer, network);
    const Duration delay = state_.heartbeat_intervals().between(self_, peer);
    info("[IM] got event: Remote endpoint " + remote + " unreachable from " + local);
    info("[IM] Marking Route from " + local + " to " + remote + " as down");
    info("  <Delay>" + std::to_string(delay / kMillisecond) + "</Delay>");
    info("  <Threshold>" + std::to_string(state_.detection_times().between(self_, peer) / delay) +
         "</Threshold>");
  }

  std::string move_type(const pb::EventRecord& event, NodeId from) {
    const Why::Code reason = reason_code(event);
    if (reason == Why::OWNER_GONE || reason == Why::NODE_NOT_UP) return "NodeDown";
    if (is_failover(event)) return "Failover";
    if (history_.of(subject_of(event)).is_failing_back) return "Failback";
    return from != kNoNode && (draining_ & bit_of(from)) != 0 ? "Drain" : "Manual";
  }

  void write_move(const pb::EventRecord& event) {
    const std::string& from = event_field(event, "from").text();
    const std::string& to = event_field(event, "to").text();
    if (from == to) return;
    const NodeId source = state_.names().find_node(from);
    const std::string type = move_type(event, source);
    const GroupHistory::Moves& moves = history_.of(subject_of(event));
    info("[RCM] move of group " + subject_of(event) + " from " + from + "(" +
         std::to_string(source) + ") to " + to + "(" + std::to_string(event.node()) +
         ") of type MoveType::" + type +
         " is about to succeed, failoverCount=" + std::to_string(moves.failovers) +
         ", lastFailoverTime=" + log_.time_text(moves.last_failover_ns) +
         " targeted=" + (type == "Manual" ? "true" : "false"));
  }

  void write_transition(const std::string& resource, const pb::EventRecord& event) {
    const pb::ResourceState from = resource_state_in(event, "from");
    const pb::ResourceState to = resource_state_in(event, "to");
    if (from == to) return;
    if (from == pb::RESOURCE_ONLINE && to == pb::RESOURCE_FAILED)
      warn("[RHS] Resource " + resource + " IsAlive has indicated failure.");
    info("[RCM] TransitionToState(" + resource + ") " + std::string(name(from)) + "-->" +
         std::string(name(to)) + ".");
  }

  LogWriter& log_;
  const model::Snapshot& snapshot_;
  const ClusterState& state_;
  const NodeId self_;
  const std::string speaker_;
  Stamp stamp_;
  GroupHistory history_;
  NodeSet up_ = 0;    // The cluster has agreed that these nodes are Up.
  NodeSet view_ = 0;  // This node believes that they are.
  NodeSet draining_ = 0;
  std::uint64_t view_number_ = 0;
  std::map<NodeId, std::deque<const pb::EventRecord*>> upcoming_;  // These change a node's state.
  std::map<NodeId, std::int64_t> lost_at_;  // The node lost these peers while it had no quorum.
};

}  // namespace

void write_trace(LogWriter& log, const model::Snapshot& snapshot,
                 const std::vector<WindowsLogEntry>& entries) {
  Trace trace(log, snapshot);
  auto next = entries.begin();
  const auto add_local_before = [&](std::int64_t time) {
    for (; next != entries.end() && next->wall_time_ns < time; ++next) {
      if (next->source == nullptr) trace.add(*next);
    }
  };
  const std::vector<std::uint64_t> seen = events_seen_by(snapshot.state, snapshot.computer);
  for (const auto& [number, event] : snapshot.state.events()) {
    add_local_before(event->wall_time_ns());
    trace.add(*event, std::ranges::binary_search(seen, number));
  }
  add_local_before(kNever);
}

}  // namespace failsim::node::cluster_log
