#include "cluster/apply/storage_spaces.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/volume.h"
#include "cluster/state/storage_spaces.h"

namespace failsim {
namespace {

// Returns the nodes that an administrator has taken out of service. When all nodes are paused, the
// whole cluster is stopping, and no node misses any writes because of its drain.
std::set<NodeId> nodes_in_maintenance(const Change& change) {
  const ClusterState& state = change.state();
  const bool has_active_node = std::any_of(
      state.nodes().begin(), state.nodes().end(),
      [](const auto& one) { return one.second->state() == pb::NODE_UP && !one.second->paused(); });
  const pb::Command::NodeDown& down = change.command().node_down();
  std::set<NodeId> nodes;
  for (const auto& [id, node] : state.nodes()) {
    const DiskService service = disk_service(state, *node);
    if (service == DiskService::kMaintenance ||
        (service == DiskService::kDrained && has_active_node) ||
        (service == DiskService::kLost && down.node() == id && down.left())) {
      nodes.insert(id);
    }
  }
  return nodes;
}

// Updates the copies of one volume.
class CopyUpdate {
 public:
  CopyUpdate(Change& change, const std::string& volume, const std::set<NodeId>& in_maintenance)
      : change_(change),
        state_(change.state()),
        in_maintenance_(in_maintenance),
        volume_(volume_named(state_, volume)),
        tolerated_(resiliency_of(state_, volume).tolerated_losses) {}

  void run() {
    const pb::SharedVolume before = volume_;
    if (!has_pool(state_)) volume_.clear_stale_copies();
    // An eviction or a new Resiliency may lower the tolerance. The volume must be able to return.
    while (stale_count() > tolerated_) volume_.mutable_stale_copies()->RemoveLast();
    end_repairs();
    do {
      follow_nodes();
    } while (end_repairs());
    if (volume_.SerializeAsString() == before.SerializeAsString()) return;
    change_.applied().volumes = true;
    change_.state().put(volume_);
    if (volume_.lacks_copies() != before.lacks_copies()) settle_volume(change_, volume_.name());
  }

 private:
  std::size_t stale_count() const { return static_cast<std::size_t>(volume_.stale_copies_size()); }

  auto find_stale(NodeId node) const {
    return std::find_if(volume_.stale_copies().begin(), volume_.stale_copies().end(),
                        [node](const auto& copy) { return copy.node() == node; });
  }
  bool is_stale(NodeId node) const { return find_stale(node) != volume_.stale_copies().end(); }

  bool is_in_service(NodeId node) const {
    return disk_service(state_, *state_.node(node)) == DiskService::kInService;
  }

  void report(EventKindName kind, NodeId node) {
    change_.event(kind, "volume/" + volume_.name(), node).text("of", state_.node(node)->name());
  }

  // Returns true if a repair has ended.
  bool end_repairs() {
    const std::size_t before = stale_count();
    for (const Repair& repair : repairs_of(state_, volume_)) {
      if (repair.until > state_.policy_time()) continue;
      volume_.mutable_stale_copies()->erase(find_stale(repair.node));
      report("volume-repaired", repair.node);
    }
    return stale_count() != before;
  }

  void follow_nodes() {
    volume_.set_lacks_copies(lacks_copies(state_, volume_));
    const bool is_written = has_pool(state_) && !volume_.lacks_copies() && !volume_.is_offline();
    for (pb::SharedVolume::StaleCopy& copy : *volume_.mutable_stale_copies()) {
      const bool can_repair = is_written && is_in_service(copy.node());
      if (can_repair == copy.has_repair_since_ns()) continue;
      // An interrupted repair starts again from the beginning.
      can_repair ? copy.set_repair_since_ns(state_.policy_time()) : copy.clear_repair_since_ns();
      report(can_repair ? EventKindName("volume-repairing") : EventKindName("volume-degraded"),
             copy.node());
    }
    if (!is_written) return;
    for (const NodeId node : nodes_without_copy(state_, volume_)) continue_without(node);
    for (const NodeId node : in_maintenance_) continue_without(node);
  }

  void continue_without(NodeId node) {
    if (is_stale(node) || stale_count() == tolerated_) return;
    pb::SharedVolume::StaleCopy& copy = *volume_.add_stale_copies();
    copy.set_node(node);
    copy.set_since_ns(state_.policy_time());
    report("volume-degraded", node);
  }

  Change& change_;
  const ClusterState& state_;
  const std::set<NodeId>& in_maintenance_;
  pb::SharedVolume volume_;
  const std::size_t tolerated_;
};

bool may_concern_pool(Change& change) {
  const pb::Request& request = change.command().request();
  const Applied& applied = change.applied();
  return applied.nodes || applied.volumes || applied.cluster_properties ||
         request.set_property().kind() == name(ObjectKind::kNode) || request.has_advance_time();
}

}  // namespace

void settle_storage_spaces(Change& change) {
  const ClusterState& state = change.state();
  if (!may_concern_pool(change)) return;
  // The pool may just have been disabled.
  if (!has_pool(state) && !change.applied().cluster_properties) return;
  // S2DRepairTime also applies to the repairs that are under way.
  if (change.applied().cluster_properties && repairs_end_at(state)) change.applied().volumes = true;
  const std::set<NodeId> in_maintenance = nodes_in_maintenance(change);
  for (const std::string& volume : volume_names(state))
    CopyUpdate(change, volume, in_maintenance).run();
}

}  // namespace failsim
