#include "cluster/leader/lease_bound_watch.h"

#include <algorithm>
#include <utility>

namespace failsim {

void LeaseBoundWatch::decide(Decision& decision) {
  const LeaderView& view = decision.view();
  const Duration bound = lease_bounds(view.state).of(kind_);
  const Duration length = lease_lengths(view.state).of(kind_);
  if (std::exchange(length_, length) != length || bound <= length) shorter_since_ = kNever;
  if (bound == length) return;
  if (bound > length) {
    shorter_since_ = std::min(shorter_since_, view.now);
    if (view.now < shorter_since_ + lengthened(bound)) return;
  }
  // Only one change may be pending. A lower bound for VMs may make that for roles unnecessary.
  if (decision.has_proposed("lease-bound")) return;
  pb::Command command;
  command.mutable_set_lease_bound()->set_from_ns(bound);
  command.mutable_set_lease_bound()->set_to_ns(length);
  command.mutable_set_lease_bound()->set_for_roles(kind_ == LeaseKind::kRoles);
  decision.propose("lease-bound", std::move(command));
}

}  // namespace failsim
