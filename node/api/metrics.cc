#include "node/api/metrics.h"

#include <cstdint>
#include <map>
#include <string_view>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/event/event_record.h"
#include "cluster/state/unclustered.h"
#include "cluster/vm/vm_state.h"
#include "node/api/render.h"

namespace failsim::node {

void NodeMetrics::count_events(const ClusterState& state) {
  for (auto one = state.events().upper_bound(counted_); one != state.events().end(); ++one) {
    const pb::EventRecord& event = *one->second;
    ++events_[event.kind()];
    const bool is_new_owner =
        is_event(event.kind(), "owner") || is_event(event.kind(), "group-owner");
    if (is_new_owner && is_failover(event)) ++failovers_;
  }
  counted_ = state.cluster().last_event();
}

Exposition NodeMetrics::read(NodeService& node) {
  Exposition out;
  const QuorumView quorum = node.quorum();
  out.add("failsim_info", "The cluster, node and version that serve these metrics.",
          labels({{"cluster", node.state().cluster().name()},
                  {"node", node.state().names().node(node.self())},
                  {"version", FAILSIM_VERSION}}),
          1);
  out.add("failsim_leader", "1 if this node is the leader.", "", node.leader() == node.self());
  out.add("failsim_quorum", "1 if this node is in contact with a quorum.", "", node.has_quorum());
  out.add("failsim_quorum_votes_needed", "Votes needed for quorum.", "", quorum.needed);
  out.add("failsim_quorum_votes_present", "Votes that are reachable from this node.", "",
          quorum.present);
  for (const QuorumView::Seat& seat : quorum.seats) {
    out.add("failsim_member_heard", "1 if the member's heartbeats reach this node.",
            labels({{"member", node.state().names().node(seat.id)}}), seat.is_present);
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
  if (const std::optional<std::size_t> faults = node.active_fault_count()) {
    out.add("failsim_faults_active", "Active faults in this node's process.", "", *faults);
  }
  count_events(node.state());
  for (const EventKind& kind : event_kinds()) {
    out.add("failsim_events_total", "Events of the cluster.", labels({{"kind", kind.name}}),
            events_[std::string(kind.name)]);
  }
  out.add("failsim_failovers_total", "Groups that were restarted after a failure.", "", failovers_);
  return out;
}

void add_vm_counts(const ClusterState& state, Exposition& out) {
  std::map<std::uint32_t, std::uint64_t> by_state;
  std::map<MigrationState, std::uint64_t> by_phase;
  for (const auto& [called, vm] : state.vms()) {
    ++by_state[static_cast<std::uint32_t>(shown_state(state, *vm))];
    ++by_phase[state.migration_state(called)];
  }
  for (std::uint32_t number = 1; const auto one = vm_state_of(number); ++number) {
    out.add("failsim_vms", "VMs in this state.", labels({{"state", name(*one)}}), by_state[number]);
  }
  for (std::uint32_t number = 1; const auto one = migration_state_of(number); ++number) {
    out.add("failsim_migrations", "VMs with this MigrationState.", labels({{"phase", name(*one)}}),
            by_phase[*one]);
  }
}

void add_problem_metrics(const std::vector<diagnosis::Problem>& problems, Exposition& out) {
  std::map<std::string_view, std::uint64_t> by_severity;
  for (const diagnosis::Problem& problem : problems) {
    const diagnosis::Reason& reason = reason_of(problem.reason);
    ++by_severity[name(reason.severity)];
    out.add("failsim_problem", "1 for each problem that this node reports.",
            labels({{"kind", name(reason.subject)},
                    {"name", problem.name},
                    {"reason", reason.code},
                    {"severity", name(reason.severity)}}),
            1);
  }
  for (const std::string_view severity : diagnosis::kSeverityNames) {
    out.add("failsim_problems", "Problems of this severity.", labels({{"severity", severity}}),
            by_severity[severity]);
  }
}

}  // namespace failsim::node
