#include "tools/guest/sync_gate.h"

#include <algorithm>
#include <cerrno>

namespace failsim::cli::guest {
namespace {

using fault::kVolumeEnd;
using fault::Traffic;

bool counts_syncs(const fault::Order& order, const std::string& vm) {
  return order.kind->effect == fault::Effect::kCrashAtSync &&
         std::ranges::count(order.on.from.names, vm) != 0;
}

bool is_cut_off(const VolumeAccess& access) {
  return !access.is_open || access.faults == nullptr ||
         access.faults->is_cut(access.host, kVolumeEnd, Traffic::kOther) ||
         access.faults->is_cut(kVolumeEnd, access.host, Traffic::kOther);
}

std::pair<node::Passage, node::Passage> round_trip_of(const VolumeAccess& access) {
  return {access.faults->passage(access.host, kVolumeEnd, Traffic::kOther, kDiskPageBytes),
          access.faults->passage(kVolumeEnd, access.host, Traffic::kOther, 0)};
}

}  // namespace

bool SyncGate::is_needed(const VolumeAccess& access) {
  return is_cut_off(access) || access.faults->concerns_volume() ||
         std::ranges::any_of(access.faults->in_force(), [&access](const node::FaultInForce& one) {
           return counts_syncs(one.order, access.vm);
         });
}

bool SyncGate::lets_writes_pass(const VolumeAccess& access) {
  if (is_cut_off(access) || access.faults->volume_refuses_writes()) return false;
  return std::ranges::none_of(round_trip_of(access).first.waits,
                              [](const node::Passage::Wait& wait) { return wait.time == kNever; });
}

std::optional<SyncGate::Strike> SyncGate::hold(SyncAnswer answer, const VolumeAccess& access) {
  for (const node::FaultInForce& one :
       access.faults == nullptr ? std::vector<node::FaultInForce>() : access.faults->in_force()) {
    if (counts_syncs(one.order, access.vm) && ++syncs_by_fault_[one.id] == one.order.value("sync"))
      return Strike{one.id, static_cast<std::uint64_t>(one.order.value("sync"))};
  }
  held_.push_back({std::move(answer)});
  return std::nullopt;
}

// The node reports the end of a cut, also of one that flaps or expires.
Time SyncGate::release(const VolumeAccess& access) {
  Time next = kNever;
  if (is_cut_off(access)) return next;
  std::erase_if(held_, [&](Held& sync) {
    if (!sync.round_trip) sync.round_trip = round_trip_of(access);
    const auto& [there, back] = *sync.round_trip;
    const Time due = access.faults->due(there) + access.faults->due(back) - back.sent;
    if (due > access.faults->now()) {
      next = std::min(next, due);
      return false;
    }
    sync.answer(access.faults->volume_refuses_writes() ? EIO : 0);
    return true;
  });
  return next;
}

}  // namespace failsim::cli::guest
