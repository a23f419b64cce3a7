#include "cluster/state/outages.h"

#include <algorithm>
#include <span>
#include <utility>

#include "cluster/state/unclustered.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

// The guest may be paused from the start of the Move phase until the target node has resumed it.
bool is_in_blackout(const ClusterState& state, const pb::Vm& vm) {
  const pb::Task* task = state.job_of(vm);
  if (task == nullptr) return false;
  if (vm.owner() == task->job().target()) return !task->job().post_copy();
  return task->job().phase() == static_cast<std::uint32_t>(MigrationState::kMove);
}

bool has_lost_pages(const ClusterState& state, const pb::Vm& vm) {
  const pb::Task* image = vm.origin() == pb::ORIGIN_IMAGE ? state.task(vm.image_job()) : nullptr;
  return image != nullptr && image->job().restarted_elsewhere();
}

// Corrects one estimate. Returns true if the measured pauses take its place.
bool correct_estimate(pb::Outage& estimate, const pb::GuestPauses& measured) {
  const auto& pauses = measured.pauses();
  const pb::Outage* unended =
      !pauses.empty() && pauses.rbegin()->end_ns() == 0 ? &*pauses.rbegin() : nullptr;
  if (estimate.resumed_in_place()) {
    return estimate.end_ns() <= measured.complete_until_ns() &&
           (unended == nullptr || unended->start_ns() > estimate.end_ns());
  }
  if (unended != nullptr) {
    estimate.set_start_ns(std::min(unended->start_ns(), estimate.end_ns()));
    estimate.set_is_estimate(false);
    // The guest did not fail by itself: its node ended it during this pause.
    const bool was_cut_off = unended->cause() == pb::Outage::LEASE_EXPIRED ||
                             unended->cause() == pb::Outage::STORAGE ||
                             unended->cause() == pb::Outage::HOST_FROZEN;
    if (was_cut_off && estimate.cause() == pb::Outage::GUEST_FAILURE) {
      estimate.set_cause(unended->cause());
    }
  }
  return false;
}

// A guest that was already paused when it migrated away never resumes on the node that measured the
// pause. Such a pause lasts until the blackout begins. Returns 0 for any other pause.
std::int64_t end_by_blackout(const Outages& outages, const pb::Outage& pause) {
  if (pause.cause() == pb::Outage::LIVE_MIGRATION) return 0;
  const auto blackout = std::ranges::find_if(outages, [&pause](const pb::Outage& outage) {
    return outage.cause() == pb::Outage::LIVE_MIGRATION && !outage.resumed_in_place() &&
           is_same_guest(outage.guest(), pause.guest()) && outage.start_ns() > pause.start_ns();
  });
  return blackout == outages.end() ? 0 : blackout->start_ns();
}

bool outages_overlap(const pb::Outage& one, const pb::Outage& other) {
  return one.start_ns() <= other.end_ns() && other.start_ns() <= one.end_ns();
}

bool has_same_times(const pb::Outage& one, const pb::Outage& other) {
  return one.start_ns() == other.start_ns() && one.end_ns() == other.end_ns() &&
         one.is_estimate() == other.is_estimate();
}

}  // namespace

pb::GuestId guest_id_of(const pb::Vm& vm) {
  pb::GuestId guest;
  guest.set_node(vm.owner());
  guest.set_epoch(vm.epoch().counter());
  guest.set_boot_id(vm.boot_id());
  return guest;
}

bool is_same_guest(const pb::GuestId& one, const pb::GuestId& other) {
  return one.node() == other.node() && one.epoch() == other.epoch() &&
         one.boot_id() == other.boot_id();
}

std::optional<pb::Outage::Cause> interruption_of(const ClusterState& state, const pb::Vm& vm) {
  if (vm.stopped_with_host() &&
      start_action_of(vm, hardware_row(state, vm.name())) != pb::AT_START_NOTHING) {
    return pb::Outage::RESTART;
  }
  const bool is_pending = vm.has_operation() || vm.waits_for_room();
  const bool is_preempted = is_pending && vm.is_preempted();
  const bool is_moved = is_pending && (vm.moves_to() != kNoNode || vm.stopped_for_drain());
  const bool has_failed = vm.left_failed() || vm.asked_to_fail();
  if (!should_run(vm) && !is_starting(vm) && !is_preempted && !is_moved && !has_failed) {
    return std::nullopt;
  }
  const bool has_survived = is_pinned(state, vm) && shown_state(state, vm) != VmState::kInvalid;
  if (!owner_lives(state, vm) && !has_survived) return pb::Outage::HOST_LOST;
  if (is_preempted) return pb::Outage::PREEMPTION;
  if (is_moved) return pb::Outage::OFFLINE_MOVE;
  if (has_failed || vm.is_hung()) return pb::Outage::GUEST_FAILURE;
  if (is_starting(vm) || vm.waits_for_room()) return pb::Outage::RESTART;
  if (is_held_still(state, vm)) return pb::Outage::STORAGE;
  if (is_in_blackout(state, vm) || has_lost_pages(state, vm)) return pb::Outage::LIVE_MIGRATION;
  return std::nullopt;
}

const pb::Outage* open_outage(const pb::Vm& vm) {
  if (vm.outages().empty() || vm.outages().rbegin()->end_ns() != 0) return nullptr;
  return &*vm.outages().rbegin();
}

Duration length_of(const pb::Outage& outage, std::int64_t now) {
  return std::max<Duration>(0, (outage.end_ns() != 0 ? outage.end_ns() : now) - outage.start_ns());
}

Duration downtime_of(const pb::Vm& vm, std::int64_t now) {
  const pb::Outage* open = open_outage(vm);
  return vm.downtime_ns() + (open == nullptr ? 0 : length_of(*open, now));
}

Duration added_downtime(const pb::Vm& vm, const Outages& outages) {
  Duration added = 0;
  for (const pb::Outage& outage : outages) added += length_of(outage, 0);
  for (const pb::Outage& outage : vm.outages()) added -= length_of(outage, 0);
  return added;
}

TaskId migration_between(const ClusterState& state, const pb::Vm& vm, std::int64_t start,
                         std::int64_t end) {
  const pb::Task* task = vm.job() != 0 ? state.job_of(vm) : state.last_migration(vm.name());
  if (task == nullptr || task->job().started_wall_ns() == 0) return 0;
  if (end <= std::max(task->created_wall_ns(), task->job().started_wall_ns())) return 0;
  return !task->complete() || start <= task->ended_wall_ns() ? task->id() : 0;
}

void insert_outage(Outages& outages, pb::Outage added) {
  Outages apart;
  for (pb::Outage& known : outages) {
    if (!outages_overlap(known, added)) {
      apart.push_back(std::move(known));
      continue;
    }
    // The outage that ends last says what became of the guest, and the first one has the cause.
    const pb::Outage& first = known.start_ns() <= added.start_ns() ? known : added;
    pb::Outage both = known.end_ns() >= added.end_ns() ? known : added;
    both.set_start_ns(first.start_ns());
    both.set_cause(first.cause());
    both.set_volume(first.volume());
    // An estimated end stays an estimate, so that a later measurement of the guest can replace it.
    both.set_is_estimate(first.is_estimate() || (both.is_estimate() && both.resumed_in_place() &&
                                                 is_same_guest(both.guest(), first.guest())));
    both.set_restarted(known.restarted() || added.restarted());
    both.set_job(known.job() != 0 ? known.job() : added.job());
    added = std::move(both);
  }
  const auto later = std::ranges::upper_bound(apart, added.start_ns(), {}, &pb::Outage::start_ns);
  apart.insert(later, std::move(added));
  outages = std::move(apart);
}

std::optional<Outages> with_pauses(const ClusterState& state, const pb::GuestPauses& measured) {
  const pb::Vm* vm = state.vm(measured.vm());
  if (vm == nullptr || open_outage(*vm) != nullptr) return std::nullopt;
  Outages outages;
  Outages replaced;
  for (pb::Outage outage : vm->outages()) {
    if (!outage.is_estimate() || !is_same_guest(outage.guest(), measured.guest())) {
      outages.push_back(std::move(outage));
    } else if (correct_estimate(outage, measured)) {
      replaced.push_back(std::move(outage));
    } else {
      insert_outage(outages, std::move(outage));
    }
  }
  for (pb::Outage pause : measured.pauses()) {
    *pause.mutable_guest() = measured.guest();
    if (pause.end_ns() == 0) pause.set_end_ns(end_by_blackout(outages, pause));
    if (pause.end_ns() == 0) continue;
    pause.set_resumed_in_place(true);
    pause.set_job(migration_between(state, *vm, pause.start_ns(), pause.end_ns()));
    for (const pb::Outage& estimate : replaced) {
      if (estimate.job() != 0 && outages_overlap(estimate, pause)) pause.set_job(estimate.job());
    }
    insert_outage(outages, std::move(pause));
  }
  const auto kept = std::span(outages).last(std::min<std::size_t>(outages.size(), kOutagesKept));
  if (std::ranges::equal(kept, vm->outages(), has_same_times)) return std::nullopt;
  return outages;
}

}  // namespace failsim
