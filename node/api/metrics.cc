#include "node/api/metrics.h"

#include <cstdint>
#include <map>
#include <string_view>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/event/event_record.h"
#include "cluster/vm/vm_state.h"
#include "node/api/render.h"
#include "node/faults/fault_desk.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

// Name, what it says, and the field of the migration it is read from. Those of milliseconds are
// told in seconds, as is the custom there.
struct Metric {
  std::string_view name;
  std::string_view help;
  std::string_view field;
  bool is_ms = false;
};
constexpr Metric kMetrics[] = {
    {"progress_percent", "Progress of the migration; never decreases.", "migration_progress"},
    {"rounds", "Completed pre-copy rounds.", "rounds"},
    {"sent_bytes", "Bytes sent.", "bytes_sent"},
    {"remaining_bytes", "Estimated bytes that remain to be sent.", "bytes_remaining"},
    {"dirty_bytes_per_second", "Rate at which the unthrottled guest dirties memory.",
     "dirty_bytes_per_second"},
    {"working_set_bytes", "Size of the memory that the guest writes to.", "working_set_bytes"},
    {"link_bytes_per_second", "Measured throughput of the migration link.",
     "sent_bytes_per_second"},
    {"throttle_percent", "Share of the guest's CPU time removed by throttling.",
     "throttle_percent"},
    {"expected_total_seconds", "Predicted duration; 0 if not known yet.", "expected_total_ms",
     true},
    {"expected_downtime_seconds", "Predicted downtime; 0 if not known yet.", "expected_downtime_ms",
     true},
    {"total_seconds", "Duration of the migration; 0 while it is in progress.", "total_ms", true},
    {"downtime_seconds", "How long the guest was paused.", "downtime_ms", true},
};

std::string in_seconds(std::int64_t milliseconds) {
  std::string thousandths = std::to_string(milliseconds % 1000);
  thousandths.insert(0, 3 - thousandths.size(), '0');
  return std::to_string(milliseconds / 1000) + "." + thousandths;
}

void add_migration(const json::object& migration, Exposition& out) {
  const auto label = [&](std::string_view field) {
    return std::string_view(migration.at(field).as_string());
  };
  const std::string of =
      labels({{"vm", label("vm")}, {"from", label("from")}, {"to", label("to")}});
  for (const Metric& metric : kMetrics) {
    const auto number = migration.at(metric.field).to_number<std::int64_t>();
    out.add("failsim_migration_" + std::string(metric.name), metric.help, of,
            metric.is_ms ? in_seconds(number) : std::to_string(number));
  }
  out.add("failsim_migration_under_way", "1 while the migration is in progress.", of,
          !migration.at("is_complete").as_bool());
  out.add("failsim_migration_not_converging",
          "1 if the remaining memory cannot be sent within the downtime limit.", of,
          !label("not_converging").empty());
}

}  // namespace

void NodeMetrics::count_events(const ClusterState& state) {
  for (auto one = state.events().upper_bound(counted_); one != state.events().end(); ++one) {
    const pb::EventRecord& event = *one->second;
    ++events_[event.kind()];
    const bool is_new_owner =
        is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner");
    if (is_new_owner && is_failover(event_field(event, "reason").text())) ++failovers_;
  }
  counted_ = state.cluster().last_event();
}

Exposition NodeMetrics::read(NodeService& node) {
  Exposition out;
  const QuorumView quorum = node.quorum();
  out.add("failsim_info", "The cluster, node and version that serve these metrics.",
          labels({{"cluster", node.state().cluster().name()},
                  {"node", node_name(node.self())},
                  {"version", FAILSIM_VERSION}}),
          1);
  out.add("failsim_leader", "1 if this node is the leader.", "", node.leader() == node.self());
  out.add("failsim_quorum", "1 if this node is in contact with a quorum.", "", node.has_quorum());
  out.add("failsim_quorum_votes_needed", "Votes needed for quorum.", "", quorum.needed);
  out.add("failsim_quorum_votes_present", "Votes that are reachable from this node.", "",
          quorum.present);
  for (const QuorumView::Seat& seat : quorum.seats) {
    out.add("failsim_member_heard", "1 if the member's heartbeats reach this node.",
            labels({{"member", node_name(seat.id)}}), seat.is_present);
  }
  for (const auto& counter : render::transport(node.transport_counters())) {
    out.add("failsim_transport_" + std::string(counter.key()) + "_total",
            "Transport counter, since this process started.", "", counter.value().as_uint64());
  }
  if (const std::optional<LogFigures> log = node.log_figures()) {
    out.add("failsim_log_term", "The Raft term, which rises with every election.", "", log->term);
    out.add("failsim_log_commit_index", "Index of the last Raft log entry known to be committed.",
            "", log->commit_index);
    out.add("failsim_log_entries", "Raft log entries that this node keeps.", "", log->entries);
    out.add("failsim_store_bytes", "Size of this node's copy of the cluster database.", "",
            log->store_bytes);
  }
  if (const FaultDesk* desk = node.fault_desk()) {
    out.add("failsim_faults_active", "Active faults in this node's process.", "",
            desk->in_force().size());
  }
  count_events(node.state());
  for (const EventKind& kind : event_kinds()) {
    out.add("failsim_events_total", "Events of the cluster.", labels({{"kind", kind.name}}),
            events_[std::string(kind.name)]);
  }
  out.add("failsim_failovers_total", "Groups that were restarted after a failure.", "", failovers_);
  return out;
}

void add_cluster_metrics(const ClusterState& state, const LiveByVm& live, Exposition& out) {
  for (const auto& [id, node] : state.nodes()) {
    const std::string of =
        labels({{"node", node->name()}, {"site", site_name(state.layout().site_of(id))}});
    out.add("failsim_node_memory_bytes", "Memory of the node that is available to VMs.", of,
            node->memory_bytes());
    out.add("failsim_node_memory_in_use_bytes", "Memory that the node's VMs use or have reserved.",
            of, state.memory_in_use(id));
  }
  std::map<std::uint32_t, std::uint64_t> by_state;
  std::map<MigrationState, std::uint64_t> by_phase;
  for (const auto& [called, vm] : state.vms()) {
    ++by_state[vm->state()];
    ++by_phase[state.migration_state(called)];
    const pb::Task* task = state.last_migration(called);
    if (task == nullptr) continue;
    add_migration(
        render::migration(state, *task, task->complete() ? std::nullopt : live_of(live, called)),
        out);
  }
  for (std::uint32_t number = 1; const auto one = vm_state_of(number); ++number) {
    out.add("failsim_vms", "VMs in this state.", labels({{"state", name(*one)}}), by_state[number]);
  }
  for (std::uint32_t number = 1; const auto one = migration_state_of(number); ++number) {
    out.add("failsim_migrations", "VMs with this MigrationState.", labels({{"phase", name(*one)}}),
            by_phase[*one]);
  }
}

}  // namespace failsim::node
