#include "cluster/apply/snapshot_mark.h"

#include <utility>
#include <vector>

namespace failsim {
namespace {

constexpr Duration kSnapshotMarkLasts = 60 * kSecond;

// A snapshot has no memory, so the owner builds a new guest in the VM's current state.
void replace_guest(Change& change, pb::Vm& vm) {
  set_epoch(vm.mutable_epoch(), change.next_epoch());
  const std::string owner = change.state().names().node(vm.owner());
  change.vm_event("owner", vm)
      .text("from", owner)
      .text("to", owner)
      .text("epoch", to_string(epoch_of(vm.epoch())))
      .reason(why(Why::SNAPSHOT_RESTORED));
  vm.clear_image_job();
  vm.clear_image_attempt();
  if (vm.want() == pb::GUEST_ABSENT) return;
  vm.set_origin(pb::ORIGIN_FRESH);
  change.begin_boot(vm);
}

}  // namespace

void apply_mark_snapshot(Change& change, const pb::Request::MarkSnapshot& request) {
  ClusterState& state = change.state();
  for (const auto& [id, row] : SharedMap(state.nodes())) {
    const bool is_marked = request.is_marked() && row->state() == pb::NODE_UP;
    pb::Node node = *row;
    node.set_snapshot_until_ns(is_marked ? state.policy_time() + kSnapshotMarkLasts : 0);
    state.put(std::move(node));
  }
  change.accept();
}

bool has_snapshot_mark(const ClusterState& state, NodeId node) {
  const pb::Node* row = state.node(node);
  return row != nullptr && state.policy_time() < row->snapshot_until_ns();
}

void take_over_in_place(Change& change, NodeId node, Incarnation former) {
  ClusterState& state = change.state();
  const Incarnation current = state.node(node)->incarnation();
  std::vector<const pb::Vm*> groups = state.groups_on(node);
  for (const auto& [name, group] : state.core_groups()) groups.push_back(group.get());
  for (const pb::Vm* found : groups) {
    // An operation that began during the save is recovered as after any restart.
    if (found->owner() != node || found->owner_incarnation() != former || vm_busy(*found)) continue;
    pb::Vm group = *found;
    group.set_owner_incarnation(current);
    if (!group.only_group()) replace_guest(change, group);
    change.put(std::move(group));
  }
  for (const auto& [name, row] : SharedMap(state.volumes())) {
    if (row->coordinator() != node || row->coordinator_incarnation() != former) continue;
    pb::SharedVolume volume = *row;
    volume.set_coordinator_incarnation(current);
    state.put(std::move(volume));
  }
}

}  // namespace failsim
