#include "cluster/state/owner_index.h"

#include <cassert>

#include "cluster/base/ring.h"
#include "cluster/migration/post_copy.h"
#include "cluster/state/cluster_state.h"

namespace failsim {
namespace {

// Returns the nodes that hold the memory of a VM, or have reserved it for the migration in flight.
std::vector<NodeId> holders_of(const pb::Vm& vm, const pb::Task* job) {
  std::vector<NodeId> holders;
  if (holds_memory(vm)) holders.push_back(vm.owner());
  if (job == nullptr) return holders;
  if (job->job().target() != vm.owner()) holders.push_back(job->job().target());
  if (pages_follow(vm, *job)) holders.push_back(job->job().source());
  return holders;
}

}  // namespace

OwnerIndex::Totals& OwnerIndex::totals_to_change(NodeId node) {
  std::vector<Totals>& all = unshared(totals_);
  assert(node <= nth_node(kMostNodesOfRing));
  if (all.size() <= node) all.resize(node + 1);
  return all[node];
}

// Returns null for a VM that an earlier process of its node left behind.
std::uint32_t* OwnerIndex::counter_for_kind(const pb::Vm& group) {
  Totals& owner = totals_to_change(group.owner());
  if (group.only_group()) return &owner.groups_without_vm;
  const bool is_current =
      owner.row != nullptr && owner.row->incarnation() == group.owner_incarnation();
  return is_current ? &owner.vms_of_process : nullptr;
}

void OwnerIndex::put_node(const pb::Node* row, std::uint32_t vms_of_process) {
  Totals& totals = totals_to_change(row->id());
  totals.row = row;
  totals.vms_of_process = vms_of_process;
}

void OwnerIndex::add_group(const pb::Vm& group) {
  groups_.put({group.owner(), group.only_group(), group.name()});
  ++totals_to_change(group.owner()).groups;
  if (group.is_unclustered()) ++totals_to_change(group.owner()).unclustered_vms;
  if (std::uint32_t* counter = counter_for_kind(group)) ++*counter;
}

void OwnerIndex::remove_group(const pb::Vm& group) {
  groups_.erase({group.owner(), group.only_group(), group.name()});
  --totals_to_change(group.owner()).groups;
  if (group.is_unclustered()) --totals_to_change(group.owner()).unclustered_vms;
  if (std::uint32_t* counter = counter_for_kind(group)) --*counter;
}

void OwnerIndex::add_memory(const pb::Vm& vm, const pb::Task* job) {
  for (const NodeId node : holders_of(vm, job)) {
    totals_to_change(node).memory_in_use += assigned_memory(vm);
  }
}

void OwnerIndex::remove_memory(const pb::Vm& vm, const pb::Task* job) {
  for (const NodeId node : holders_of(vm, job)) {
    std::uint64_t& bytes = totals_to_change(node).memory_in_use;
    assert(bytes >= assigned_memory(vm));
    bytes -= assigned_memory(vm);
  }
}

}  // namespace failsim
