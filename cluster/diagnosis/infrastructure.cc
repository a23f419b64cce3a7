// Diagnoses what the roles run on: quorum, the witness, nodes, networks and volumes.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/diagnosis/drain_report.h"
#include "cluster/diagnosis/examination.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/networks.h"
#include "cluster/state/node_state.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "cluster/state/witness.h"

namespace failsim::diagnosis {
namespace {

// The Health Service of Windows has the same thresholds.
constexpr std::uint64_t kLowOnSpacePercent = 80;
constexpr std::uint64_t kFullPercent = 90;

// Returns true if a restart of the owner node would interrupt the group.
bool runs_on_owner(const ClusterState& state, const pb::Vm& group) {
  return owner_lives(state, group) &&
         (is_active(state, group) || group_state(state, group) == GroupState::kPartialOnline);
}

}  // namespace

void Examination::check_quorum() {
  const std::string& cluster = state_.cluster().name();
  if (state_.cluster().is_forced()) {
    add({ReasonId::kForcedQuorum, cluster, "A majority of the nodes has not returned yet."});
  }
  const NodeView* view = observed_.view;
  if (view == nullptr) return;
  const std::string self = state_.names().node(view->self);
  const QuorumView& votes = view->votes;
  // The leader may still count on voters whose processes are known to have exited.
  const bool lacks_votes = !votes.has_votes() && !state_.ring();
  if (lacks_votes && (!view->has_quorum || !view->is_current)) {
    add({ReasonId::kNoQuorum, cluster,
         self + " reaches " + std::to_string(votes.present) + " of " + std::to_string(votes.votes) +
             " votes and needs " + std::to_string(votes.needed) +
             ", so its data may be out of date."});
  } else if (!view->has_quorum) {
    add({ReasonId::kNoQuorum, cluster,
         self + " is not in contact with a leader, so its data may be out of date."});
  } else if (!view->is_current) {
    add({ReasonId::kStaleState, cluster,
         self + " is waiting for a leader, so its data may be out of date."});
  } else if (votes.copies == 1 && !lacks_votes && state_.nodes().size() > 1) {
    add({ReasonId::kSingleCopy, cluster, "Changes may be stored on only one disk."});
  }
}

void Examination::check_witness() {
  const NodeId witness = state_.cluster().witness();
  if (witness == kNoNode) return;
  const bool is_stopped = is_witness_stopped(state_);
  if (!is_stopped && !state_.cluster().is_witness_missing() && !unreachable_.contains(witness))
    return;
  add({ReasonId::kWitnessLost, state_.names().node(witness),
       is_stopped ? "Its resource is not Online, so it cannot vote."
                  : "It is unreachable, so it cannot vote."});
}

void Examination::check_node(const pb::Node& node) {
  if (node.state() != pb::NODE_UP) return check_absent_node(node);
  if (unreachable_.contains(node.id())) {
    add({ReasonId::kNodeUnreachable, node.name(),
         "Its heartbeats do not reach " + state_.names().node(observed_.view->self) + "."});
  }
  if (node.paused()) check_paused_node(node);
}

void Examination::check_absent_node(const pb::Node& node) {
  const auto report = [&](ReasonId reason, std::string cause) {
    add({reason, node.name(), std::move(cause), time_of("node-state", "node/" + node.name())});
  };
  if (is_quarantined(node, policy_now_)) {
    report(ReasonId::kNodeQuarantined,
           "It left the cluster too often within an hour (QuarantineThreshold).");
  } else if (shown_state(node) == pb::NODE_JOINING) {
    report(ReasonId::kNodeJoining, node.is_joining()
                                       ? "Its Cluster service is starting."
                                       : "The cluster has never had contact with it.");
  } else if (node.isolated()) {
    report(ReasonId::kNodeIsolated,
           "It is unreachable, and its VMs fail over unless it returns in time "
           "(ResiliencyDefaultPeriod).");
  } else if (!node.fenced()) {
    report(ReasonId::kNodeDown, "The cluster has lost contact with it.");
  } else {
    const std::string part =
        node.computer_fate() == pb::FATE_ENDED ? "computer" : "Cluster service";
    // Only an orderly stop or restart pauses a node until its next start.
    const bool is_drained = drain_status(node) == DrainStatus::kCompleted;
    report(ReasonId::kNodeDown, is_drained && node.paused_until_start()
                                    ? "It was drained for a planned stop or restart of its " +
                                          part + ", and has not rejoined the cluster yet."
                                    : "Its " + part + " stopped" +
                                          (is_drained ? " after a drain" : "") +
                                          ", and it has not rejoined the cluster.");
  }
}

void Examination::check_paused_node(const pb::Node& node) {
  const auto report = [&](ReasonId reason, std::string_view event, std::string cause) {
    add({reason, node.name(), std::move(cause), time_of(event, "node/" + node.name())});
  };
  if (is_draining(node)) {
    return report(ReasonId::kNodeDraining, "node-paused",
                  "Progress: " + drain_progress(state_, node) + ".");
  }
  std::vector<std::string> running;
  for (const pb::Vm* group : state_.groups_on(node.id())) {
    if (runs_on_owner(state_, *group)) running.push_back(group->name());
  }
  const std::string load =
      running.empty() ? "It runs nothing now." : "It still runs " + few_names(running) + ".";
  if (drain_status(node) == DrainStatus::kFailed) {
    return report(ReasonId::kDrainFailed, "drain-ended", load + drain_obstacle(node));
  }
  if (!running.empty()) report(ReasonId::kNodeInUse, "node-paused", load);
  if (drain_status(node) == DrainStatus::kCompleted) {
    report(ReasonId::kNodeDrained, "drain-ended", "It accepts no roles.");
  } else if (running.empty()) {
    report(ReasonId::kNodePaused, "node-paused", "It accepts no roles.");
  }
}

// Returns a space and a sentence about the first role that still cannot leave, if there is one.
std::string Examination::drain_obstacle(const pb::Node& node) {
  for (const pb::Vm* group : state_.groups_on(node.id())) {
    if (!runs_on_owner(state_, *group)) continue;
    if (const auto wait = wait_of(*group))
      return " " + as_sentence(called_first(*group) + " cannot leave: " + wait->reason);
  }
  return "";
}

void Examination::check_network(NetworkId network) {
  const pb::Network& row = agreed_network(state_, network);
  if (row.failed() == 0 && row.unreachable() == 0) return;
  const std::string title = state_.names().network(network);
  const NetworkState whole = network_state(state_, network);
  if (whole == NetworkState::kDown) {
    add({ReasonId::kNetworkDown, title, "No two nodes can communicate on it.",
         time_of("network-down", "cluster/" + title)});
  } else if (whole == NetworkState::kPartitioned) {
    add({ReasonId::kNetworkPartitioned, title, "Some nodes cannot reach each other on it.",
         time_of("network-partitioned", "cluster/" + title)});
  }
  for (const auto& [id, node] : state_.nodes()) {
    const std::string interface = node->name() + " - " + title;
    const std::string object = "node/" + node->name() + "/" + title;
    if (state_on(row, *node) == InterfaceState::kFailed) {
      add({ReasonId::kInterfaceFailed, interface, "It reaches no other node.",
           time_of("interface-failed", object)});
    } else if (state_on(row, *node) == InterfaceState::kUnreachable) {
      add({ReasonId::kInterfaceUnreachable, interface, "It reaches only some of the other nodes.",
           time_of("interface-unreachable", object)});
    }
  }
}

void Examination::check_volume(const pb::SharedVolume& volume) {
  const auto report = [&](ReasonId reason, std::string cause,
                          std::string_view event = "volume-state") {
    add({reason, volume.name(), std::move(cause), time_of(event, "volume/" + volume.name())});
  };
  const std::string coordinator = state_.names().node(volume.coordinator());
  if (volume.is_offline()) {
    report(ReasonId::kVolumeUnavailable, "It was taken offline.");
  } else if (volume.lacks_copies()) {
    report(ReasonId::kVolumeDetached,
           (has_pool_quorum(state_) ? "It lacks too many copies: " : "Its pool has no quorum: ") +
               missing_copies(state_, volume) + ".");
  } else if (volume.state() == pb::VOLUME_UNAVAILABLE) {
    const bool is_in_maintenance =
        state_.property(ObjectKind::kVolume, volume.name(), "MaintenanceMode").number() != 0;
    report(ReasonId::kVolumeUnavailable,
           is_in_maintenance                 ? "It is in maintenance mode (MaintenanceMode)."
           : next_transition(state_, volume) ? "It is about to come online."
                                             : "No node reaches its disk.");
  } else if (volume.state() == pb::VOLUME_PAUSED) {
    report(ReasonId::kVolumePaused, "It is coming online on " + coordinator + " (PauseTime).");
  } else if (volume.state() == pb::VOLUME_ACTIVE_REDIRECTED) {
    report(ReasonId::kVolumeRedirected,
           "Its I/O goes through " + coordinator + " (RedirectedAccess).");
  } else if (volume.state() == pb::VOLUME_ACTIVE_VOLUME_REDIRECTED) {
    report(ReasonId::kVolumeRedirected,
           "Its disk is unreachable from some nodes, whose I/O goes through " + coordinator + ".");
  }
  const SpaceHealth health = health_of(state_, volume);
  if (health != SpaceHealth::kDegraded && health != SpaceHealth::kRepairing) return;
  report(health == SpaceHealth::kDegraded ? ReasonId::kVolumeDegraded : ReasonId::kVolumeRepairing,
         "It is not fully resilient: " + missing_copies(state_, volume) + ".", "volume-degraded");
}

void Examination::check_silent_storage() {
  std::vector<std::string> nodes;
  std::int64_t since_ns = kNever;
  for (const auto& [id, node] : state_.nodes()) {
    if (!is_storage_silent(*node)) continue;
    nodes.push_back(node->name());
    since_ns = std::min(since_ns, node->storage_silent_ns());
  }
  if (nodes.empty()) return;
  for (std::string& volume : volume_names(state_)) {
    if (if_unavailable(state_, volume) != nullptr) continue;
    add({ReasonId::kVolumeNotResponding, std::move(volume),
         "It does not answer " + few_names(nodes) + ".", since_ns});
  }
}

void Examination::check_capacity() {
  const bool is_pooled = has_pool(state_);
  const auto is_limited = [&](const std::string& volume) {
    return is_pooled || state_.property(ObjectKind::kVolume, volume, "Size").number() != 0;
  };
  if (std::ranges::none_of(volume_names(state_), is_limited)) return;
  for (const auto& [volume, used] : bytes_used_by_volume(state_)) {
    const std::uint64_t capacity = capacity_of(state_, volume);
    const std::uint64_t percent = std::min(used, capacity) * 100 / capacity;
    if (percent < kLowOnSpacePercent || !is_limited(volume)) continue;
    add({percent < kFullPercent ? ReasonId::kVolumeLowOnSpace : ReasonId::kVolumeFull, volume,
         "Its files use " + std::to_string(percent) + " % of " + show_size(capacity) + "."});
  }
}

}  // namespace failsim::diagnosis
