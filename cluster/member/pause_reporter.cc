#include "cluster/member/pause_reporter.h"

#include <algorithm>
#include <iterator>

#include "cluster/state/outages.h"
#include "cluster/state/storage_silence.h"

namespace failsim {
namespace {

// The guests of a node usually resume together, and then share one report.
constexpr Duration kPauseBatching = 10 * kMillisecond;
constexpr int kGuestsInPauseReport = 500;

// Adds the measurements to the report if the state lacks them. Returns false if they can be
// forgotten.
bool offer_pauses(const ClusterState& state, const pb::Vm& vm, pb::GuestPauses& measured,
                  pb::PeerMessage::Report& report) {
  if (open_outage(vm) != nullptr && open_wait(vm) == nullptr) return true;
  measured.set_vm(vm.name());
  if (measured.last_write_ns() == 0) {
    for (const pb::Outage& outage : vm.outages())
      measured.set_complete_until_ns(std::max(measured.complete_until_ns(), outage.end_ns()));
  }
  if (with_pauses(state, measured)) {
    *report.add_pauses() = measured;
    return true;
  }
  if (open_outage(vm) != nullptr) return true;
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

void PauseReporter::take(const GuestPause& pause, Time now) {
  auto& pauses = *pauses_of({pause.vm, pause.epoch.counter, pause.boot_id}).mutable_pauses();
  if (!pauses.empty() && pauses.rbegin()->end_ns() == 0) pauses.RemoveLast();
  if (pauses.size() == kOutagesKept) pauses.DeleteSubrange(0, 1);
  *pauses.Add() = pause.pause;
  report_soon(now);
}

void PauseReporter::take(const StorageSilence& silence, Time now) {
  storage_silent_ns_ = silence.since_ns;
  report_soon(now);
}

void PauseReporter::take_history(const GuestReport& report, Time now) {
  for (const pb::GuestPauses& guest : report.history) {
    const Key key{report.vm, guest.guest().epoch(), guest.guest().boot_id()};
    if (key == Key{report.vm, report.epoch.counter, report.boot_id}) continue;
    if (guests_.try_emplace(key, guest).second) report_soon(now);
  }
}

void PauseReporter::outages_changed(const pb::Vm& vm, Time now) {
  if (vm.owner() == self_ && vm.owner_incarnation() == incarnation_ &&
      std::ranges::any_of(vm.outages(), is_unconfirmed)) {
    pauses_of({guest_name_of(vm), vm.epoch().counter(), vm.boot_id()});
  }
  if (!guests_.empty()) report_soon(now);
}

Duration PauseReporter::downtime(const ClusterState& state, const pb::Vm& vm,
                                 std::int64_t wall_ns) const {
  const auto found = guests_.find({guest_name_of(vm), vm.epoch().counter(), vm.boot_id()});
  if (found == guests_.end() || open_outage(vm) != nullptr) return downtime_of(vm, wall_ns);
  pb::GuestPauses measured = found->second;
  measured.set_vm(vm.name());
  for (pb::Outage& pause : *measured.mutable_pauses()) {
    if (pause.end_ns() == 0) pause.set_end_ns(wall_ns);
  }
  const std::optional<Outages> corrected = with_pauses(state, measured);
  return downtime_of(vm, wall_ns) + (corrected ? added_downtime(vm, *corrected) : 0);
}

std::int64_t PauseReporter::oldest_unrecorded(const ClusterState& state) const {
  std::int64_t oldest = kNever;
  for (const auto& [key, measured] : guests_) {
    const pb::Vm* vm = state.vm_of_guest(std::get<0>(key));
    if (vm == nullptr || open_outage(*vm) != nullptr ||
        !is_same_guest(measured.guest(), guest_id_of(*vm))) {
      continue;
    }
    const std::int64_t recorded = vm->outages().empty() ? 0 : vm->outages().rbegin()->end_ns();
    for (const pb::Outage& pause : measured.pauses()) {
      if (pause.start_ns() > recorded) oldest = std::min(oldest, pause.start_ns());
    }
  }
  return oldest == kNever ? 0 : oldest;
}

pb::PeerMessage::Report PauseReporter::report(const ClusterState& state, Time now) {
  pb::PeerMessage::Report report;
  const pb::Node* own = state.node(self_);  // A new node may not have learned of itself yet.
  if (storage_silent_ns_ == 0 && (own == nullptr || !is_storage_silent(*own)))
    storage_silent_ns_.reset();
  if (storage_silent_ns_) report.set_storage_silent_ns(*storage_silent_ns_);
  // No entry tells this node when an open wait can be replaced.
  bool is_open = storage_silent_ns_.has_value();
  auto guest = guests_.begin();
  while (guest != guests_.end() && report.pauses_size() < kGuestsInPauseReport) {
    const pb::Vm* vm = state.vm_of_guest(std::get<0>(guest->first));
    const bool is_kept = vm != nullptr && offer_pauses(state, *vm, guest->second, report);
    is_open = is_open || (is_kept && open_wait(*vm) != nullptr);
    guest = is_kept ? std::next(guest) : guests_.erase(guest);
  }
  due_ = report.pauses().empty() && !is_open ? kNever : now + state.heartbeat_interval();
  return report;
}

}  // namespace failsim
