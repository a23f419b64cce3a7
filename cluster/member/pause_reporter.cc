#include "cluster/member/pause_reporter.h"

#include <algorithm>
#include <iterator>

#include "cluster/state/functional_level.h"
#include "cluster/state/outages.h"

namespace failsim {
namespace {

// The guests of a node usually resume together, and then share one report.
constexpr Duration kPauseBatching = 10 * kMillisecond;
constexpr int kGuestsInPauseReport = 500;

// Adds the measurements to the report if the state lacks them. Returns false if they can be
// forgotten.
bool offer_pauses(const ClusterState& state, const pb::Vm& vm, pb::GuestPauses& measured,
                  pb::PeerMessage::Report& report) {
  if (open_outage(vm) != nullptr) return true;
  measured.set_vm(vm.name());
  if (!vm.outages().empty()) measured.set_complete_until_ns(vm.outages().rbegin()->end_ns());
  if (version_in_force(state) >= ApplyVersion::kOutages && with_pauses(state, measured)) {
    *report.add_pauses() = measured;
    return true;
  }
  const bool is_paused = !measured.pauses().empty() && measured.pauses().rbegin()->end_ns() == 0;
  return is_paused && is_same_guest(measured.guest(), guest_id_of(vm));
}

}  // namespace

pb::GuestPauses& PauseReporter::pauses_of(const Key& key) {
  pb::GuestPauses& measured = guests_[key];
  measured.mutable_guest()->set_node(self_);
  measured.mutable_guest()->set_epoch(std::get<1>(key));
  measured.mutable_guest()->set_boot_id(std::get<2>(key));
  return measured;
}

void PauseReporter::report_soon(Time now) {
  due_ = std::min(due_, now + kPauseBatching);
}

void PauseReporter::take(const GuestPause& pause, std::int64_t origin, Time now) {
  auto& pauses = *pauses_of({pause.vm, pause.epoch.counter, pause.boot_id}).mutable_pauses();
  if (pauses.empty() || pauses.rbegin()->end_ns() != 0) {
    if (pauses.size() == kOutagesKept) pauses.DeleteSubrange(0, 1);
    pb::Outage& added = *pauses.Add();
    added.set_start_ns(origin + pause.since);
    added.set_cause(pause.cause);
  }
  if (pause.until != 0) pauses.rbegin()->set_end_ns(origin + pause.until);
  report_soon(now);
}

void PauseReporter::outages_changed(const pb::Vm& vm, Time now) {
  if (vm.owner() == self_ && vm.owner_incarnation() == incarnation_ &&
      std::ranges::any_of(vm.outages(), &pb::Outage::is_estimate)) {
    pauses_of({guest_name_of(vm), vm.epoch().counter(), vm.boot_id()});
  }
  if (!guests_.empty()) report_soon(now);
}

Duration PauseReporter::downtime(const ClusterState& state, const pb::Vm& vm,
                                 std::int64_t wall_ns) const {
  const auto found = guests_.find({guest_name_of(vm), vm.epoch().counter(), vm.boot_id()});
  if (found == guests_.end()) return downtime_of(vm, wall_ns);
  pb::GuestPauses measured = found->second;
  measured.set_vm(vm.name());
  for (pb::Outage& pause : *measured.mutable_pauses()) {
    if (pause.end_ns() == 0) pause.set_end_ns(wall_ns);
  }
  const std::optional<Outages> corrected = with_pauses(state, measured);
  return downtime_of(vm, wall_ns) + (corrected ? added_downtime(vm, *corrected) : 0);
}

pb::PeerMessage::Report PauseReporter::report(const ClusterState& state, Time now) {
  pb::PeerMessage::Report report;
  auto guest = guests_.begin();
  while (guest != guests_.end() && report.pauses_size() < kGuestsInPauseReport) {
    const pb::Vm* vm = state.vm_of_guest(std::get<0>(guest->first));
    const bool is_kept = vm != nullptr && offer_pauses(state, *vm, guest->second, report);
    guest = is_kept ? std::next(guest) : guests_.erase(guest);
  }
  due_ = report.pauses().empty() ? kNever : now + state.heartbeat_interval();
  return report;
}

}  // namespace failsim
