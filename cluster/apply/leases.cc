#include "cluster/apply/leases.h"

#include <algorithm>
#include <utility>

#include "cluster/state/leases.h"

namespace failsim {
namespace {

void put_lease_bounds(Change& change, const LeaseTimes& bounds) {
  pb::Cluster cluster = change.state().cluster();
  cluster.set_lease_bound_ns(bounds.vms);
  cluster.set_role_lease_bound_ns(bounds.roles < bounds.vms ? bounds.roles : 0);
  change.state().put(std::move(cluster));
}

}  // namespace

void raise_lease_bound(Change& change) {
  const LeaseTimes bounds = lease_bounds(change.state());
  const LeaseTimes lengths = lease_lengths(change.state());
  put_lease_bounds(change,
                   {std::max(bounds.vms, lengths.vms), std::max(bounds.roles, lengths.roles)});
}

void apply_set_lease_bound(Change& change, const pb::Command::SetLeaseBound& command) {
  LeaseTimes bounds = lease_bounds(change.state());
  Duration& bound = command.for_roles() ? bounds.roles : bounds.vms;
  const LeaseTimes lengths = lease_lengths(change.state());
  const Duration length = command.for_roles() ? lengths.roles : lengths.vms;
  if (bound != command.from_ns() || length != command.to_ns()) return change.too_late();
  bound = length;
  put_lease_bounds(change, bounds);
}

void hold_core_groups(const Change& change, const pb::Command::NodeDown& command, pb::Node& node) {
  const auto& groups = change.state().core_groups();
  const auto is_here = [&node](const auto& group) { return group.second->owner() == node.id(); };
  const bool may_hold_lease = !command.has_leases_left() || command.leases_left().roles_ns() > 0;
  node.set_holds_core_groups(node.isolated() && may_hold_lease &&
                             std::any_of(groups.begin(), groups.end(), is_here));
}

void apply_role_lease_over(Change& change, const pb::Command::RoleLeaseOver& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool stands = found != nullptr && found->incarnation() == command.incarnation() &&
                      found->holds_core_groups();
  if (!stands) return change.too_late();
  pb::Node node = *found;
  node.clear_holds_core_groups();
  change.put(std::move(node));
}

}  // namespace failsim
