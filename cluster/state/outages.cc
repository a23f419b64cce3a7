#include "cluster/state/outages.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <ranges>
#include <span>
#include <utility>

#include "cluster/event/event_record.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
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

// A node applies an entry a little later than the leader proposed it.
constexpr Duration kOrderDelay = 50 * kMillisecond;

// The first step of such an operation ends when the guest has stopped.
bool awaits_stop(const pb::Vm& vm) {
  return vm.has_operation() && vm.operation().step() == 0 &&
         plan_under_way(vm).from == VmState::kRunning && !is_starting(vm);
}

std::optional<pb::Outage::Cause> interruption_in_rows(const ClusterState& state, const pb::Vm& vm) {
  if (vm.stopped_with_host() &&
      start_action_of(vm, hardware_row(state, vm.name())) != pb::AT_START_NOTHING) {
    return pb::Outage::RESTART;
  }
  const bool is_pending = vm.has_operation() || vm.waits_for_room();
  const bool is_preempted = is_pending && vm.is_preempted();
  const bool is_moved = is_pending && (vm.moves_to() != kNoNode || vm.stopped_for_drain());
  const bool has_failed = vm.left_failed() || vm.asked_to_fail();
  if (!should_run(vm) && !is_starting(vm) && !is_preempted && !is_moved && !has_failed &&
      !awaits_stop(vm)) {
    return std::nullopt;
  }
  const bool has_survived = is_pinned(state, vm) && shown_state(state, vm) != VmState::kInvalid;
  if (!owner_lives(state, vm) && !has_survived) return pb::Outage::HOST_LOST;
  if (is_preempted) return pb::Outage::PREEMPTION;
  if (is_moved) return pb::Outage::OFFLINE_MOVE;
  if (has_failed || vm.is_hung()) return pb::Outage::GUEST_FAILURE;
  if (is_starting(vm) || vm.waits_for_room()) return pb::Outage::RESTART;
  if (is_held_still(state, vm)) return pb::Outage::STORAGE;
  if (awaits_stop(vm) && lost_volume(state, vm) != nullptr) return pb::Outage::STORAGE;
  if (is_in_blackout(state, vm) || has_lost_pages(state, vm)) return pb::Outage::LIVE_MIGRATION;
  return std::nullopt;
}

const pb::Outage* unended_pause(const pb::GuestPauses& measured) {
  const auto& pauses = measured.pauses();
  return !pauses.empty() && pauses.rbegin()->end_ns() == 0 ? &*pauses.rbegin() : nullptr;
}

// The guest did not fail by itself if its node ended it during a pause.
void correct_cause(pb::Outage& outage, const pb::Outage& unended) {
  const bool was_cut_off = unended.cause() == pb::Outage::LEASE_EXPIRED ||
                           unended.cause() == pb::Outage::STORAGE ||
                           unended.cause() == pb::Outage::HOST_FROZEN;
  if (!was_cut_off || outage.cause() != pb::Outage::GUEST_FAILURE) return;
  outage.set_cause(unended.cause());
  outage.set_is_wait(unended.is_wait());
}

// A guest stopped for good within one interval after its last write. Returns true if the guest was
// still writing when the outage ended, so that its measured pauses take the outage's place. A guest
// is of no use while it shuts down, which takes `shutdown`.
bool correct_by_last_write(const ClusterState& state, const pb::Vm& vm, pb::Outage& outage,
                           const pb::GuestPauses& journal, Duration shutdown) {
  const std::int64_t last_write = journal.last_write_ns();
  if (last_write >= outage.end_ns()) return outage.is_estimate() && !outage.restarted();
  const bool is_too_late =
      outage.start_ns() > with_all_advances(state, last_write + 2 * journal.write_interval_ns());
  if (is_too_late || (outage.is_estimate() && outage.start_ns() < last_write))
    outage.set_start_ns(std::max(last_write, std::min(outage.not_before_ns(), outage.start_ns())));
  if (outage.start_ns() < last_write - shutdown - kOrderDelay)
    outage.set_start_ns(last_write - shutdown);
  // A guest that has migrated away from a node which was out of reach ran on after its last write.
  const bool has_migrated = outage.cause() == pb::Outage::HOST_LOST && !outage.restarted() &&
                            vm.origin() == pb::ORIGIN_IMAGE &&
                            vm.boot_id() == outage.guest().boot_id();
  outage.set_is_estimate(outage.spans_other_guest() || has_migrated);
  outage.set_is_measured(true);
  return false;
}

// Corrects one estimate. Returns true if the measured pauses take its place.
bool correct_estimate(pb::Outage& estimate, const pb::GuestPauses& measured) {
  const pb::Outage* unended = unended_pause(measured);
  if (estimate.resumed_in_place()) {
    return estimate.end_ns() <= measured.complete_until_ns() &&
           (unended == nullptr || unended->start_ns() > estimate.end_ns());
  }
  if (unended != nullptr) {
    // The journal has shown that the guest wrote nothing after the blackout had begun.
    const bool is_dated = estimate.is_measured() && estimate.cause() == pb::Outage::LIVE_MIGRATION;
    estimate.set_start_ns(
        std::min(unended->start_ns(), is_dated ? estimate.start_ns() : estimate.end_ns()));
    estimate.set_is_estimate(estimate.spans_other_guest());
    correct_cause(estimate, *unended);
    if (estimate.is_wait()) {
      estimate.set_cause(unended->cause());
      estimate.set_is_wait(unended->is_wait());
    }
  } else if (estimate.cause() == pb::Outage::STORAGE && !measured.pauses().empty()) {
    // The guest was stopped during its last pause.
    const pb::Outage& last = *measured.pauses().rbegin();
    if (last.start_ns() < estimate.end_ns() && last.end_ns() + kOrderDelay >= estimate.end_ns()) {
      estimate.set_start_ns(last.start_ns());
      estimate.set_is_estimate(estimate.spans_other_guest());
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

// The cluster itself holds a guest that hangs or has lost its volume, and dates that by its
// entries.
bool has_cause_of_hold(const pb::Outage& outage) {
  return outage.cause() == pb::Outage::STORAGE || outage.cause() == pb::Outage::GUEST_FAILURE;
}

bool is_held_by_cluster(const pb::Outage& outage) {
  return outage.resumed_in_place() && has_cause_of_hold(outage);
}

// A wait for pages begins when a blackout ends, and the next guest may pause as soon as it has
// taken over. A guest may resume before its node learns that it is to be held. Keeps such a pair
// apart, and returns false for any other.
bool separate(const pb::Outage& earlier, pb::Outage& later) {
  const bool is_page_wait =
      earlier.cause() == pb::Outage::LIVE_MIGRATION && later.cause() == pb::Outage::PAGE_WAIT;
  const bool is_of_next_guest = later.is_measured() && later.resumed_in_place() &&
                                (earlier.is_estimate() || earlier.restarted()) &&
                                !is_same_guest(earlier.guest(), later.guest());
  const bool is_held_later = earlier.is_measured() && earlier.resumed_in_place() &&
                             earlier.start_ns() < later.start_ns() && is_held_by_cluster(later) &&
                             !later.is_measured();
  const bool is_pair =
      (is_page_wait || is_of_next_guest || is_held_later) && later.end_ns() > earlier.end_ns();
  if (is_pair) later.set_start_ns(std::max(later.start_ns(), earlier.end_ns() + 1));
  return is_pair;
}

// A node that applies the beginning and the end of such an outage together never stops the guest.
bool was_never_held(const pb::Outage& outage, const pb::GuestPauses& measured) {
  return outage.end_ns() <= measured.complete_until_ns() &&
         std::ranges::none_of(measured.pauses(), [&outage](const pb::Outage& pause) {
           return pause.cause() == outage.cause() && pause.start_ns() <= outage.end_ns() &&
                  (pause.end_ns() == 0 || pause.end_ns() >= outage.start_ns());
         });
}

// Returns true if such an outage stands for the pause. If the node has performed the entries much
// later, the outage takes the times of the pause.
bool is_dated_by_entries(Outages& outages, const pb::Outage& pause) {
  const auto held = std::ranges::find_if(outages, [&pause](const pb::Outage& outage) {
    return outage.cause() == pause.cause() && is_same_guest(outage.guest(), pause.guest()) &&
           is_held_by_cluster(outage) && outages_overlap(outage, pause);
  });
  if (held == outages.end()) return false;
  const bool is_close = std::abs(pause.start_ns() - held->start_ns()) <= kOrderDelay &&
                        std::abs(pause.end_ns() - held->end_ns()) <= kOrderDelay;
  if (held->is_measured()) return is_close;
  held->set_is_measured(true);
  if (is_close) return true;
  held->set_start_ns(pause.start_ns());
  held->set_end_ns(pause.end_ns());
  pb::Outage corrected = std::move(*held);
  outages.erase(held);
  insert_outage(outages, std::move(corrected));
  return true;
}

pb::GuestPauses redated(const ClusterState& state, pb::GuestPauses measured) {
  measured.set_last_write_ns(with_all_advances(state, measured.last_write_ns()));
  for (pb::Outage& pause : *measured.mutable_pauses()) {
    pause.set_start_ns(with_all_advances(state, pause.start_ns()));
    pause.set_end_ns(with_all_advances(state, pause.end_ns()));
  }
  return measured;
}

// Puts a VM's outages and the measurements of one of its guests together.
class Correction {
 public:
  Correction(const ClusterState& state, const pb::Vm& vm, const pb::GuestPauses& measured)
      : state_(state), vm_(vm), measured_(measured) {}

  Outages outages() && {
    for (const pb::Outage& outage : vm_.outages()) {
      if (outage.end_ns() != 0) keep_or_replace(outage);
    }
    // Holds are dated first. Another pause that merged with one would confirm the entry's date.
    for (const bool is_hold : {true, false}) {
      for (const pb::Outage& pause : measured_.pauses()) {
        if (has_cause_of_hold(pause) == is_hold) add(pause);
      }
    }
    add_open_wait();
    return std::move(outages_);
  }

 private:
  void keep_or_replace(pb::Outage outage) {
    if (!is_same_guest(outage.guest(), measured_.guest()))
      return outages_.push_back(std::move(outage));
    const pb::Outage* unended = unended_pause(measured_);
    // A guest that is saved and restored on its node keeps its ID.
    const bool was_saved =
        outage.cause() == pb::Outage::OFFLINE_MOVE || outage.cause() == pb::Outage::RESTART;
    const bool was_lost = (!outage.resumed_in_place() || was_saved) &&
                          (outage.is_estimate() ||
                           (!outage.is_measured() && outage.cause() != pb::Outage::LIVE_MIGRATION));
    bool is_replaced = false;
    if (was_lost && measured_.last_write_ns() != 0 && unended == nullptr) {
      is_replaced = correct_by_last_write(state_, vm_, outage, measured_, shutdown_in(outage));
    } else if (outage.is_estimate()) {
      is_replaced = correct_estimate(outage, measured_);
    } else if (is_unconfirmed(outage)) {
      is_replaced = was_never_held(outage, measured_);
      // A guest that is lost while it is held never reports when it obeyed.
      const std::int64_t wrote = measured_.last_write_ns();
      if (wrote > outage.start_ns() + kOrderDelay && wrote < outage.end_ns())
        outage.set_start_ns(wrote);
    } else if (unended != nullptr && outage.restarted()) {
      correct_cause(outage, *unended);
      // The node has performed the order that began the outage late, or never.
      if (was_lost && unended->start_ns() > outage.start_ns() + shutdown_in(outage) + kOrderDelay)
        outage.set_start_ns(std::min(unended->start_ns(), outage.end_ns()));
    }
    if (is_replaced) return replaced_.push_back(std::move(outage));
    insert_outage(outages_, std::move(outage));
  }

  Duration shutdown_in(const pb::Outage& outage) const {
    const bool was_saved = outage.cause() == pb::Outage::OFFLINE_MOVE && !outage.restarted();
    return outage.cause() == pb::Outage::HOST_LOST || was_saved ? 0 : shutdown_time_of(state_, vm_);
  }

  pb::Outage as_outage(pb::Outage pause) const {
    *pause.mutable_guest() = measured_.guest();
    pause.set_job(migration_between(state_, vm_, pause.start_ns(), pause.start_ns() + kOrderDelay));
    pause.set_is_measured(true);
    return pause;
  }

  void add(pb::Outage pause) {
    *pause.mutable_guest() = measured_.guest();
    if (pause.end_ns() == 0) pause.set_end_ns(end_by_blackout(outages_, pause));
    limit_to_service(pause);
    if (pause.end_ns() == 0 || is_gone(pause) || is_dated_by_entries(outages_, pause)) return;
    if (overlaps_undated_hold(pause)) return;
    pb::Outage outage = as_outage(pause);
    outage.set_resumed_in_place(true);
    for (const pb::Outage& estimate : replaced_) {
      if (estimate.job() != 0 && outages_overlap(estimate, outage)) outage.set_job(estimate.job());
    }
    insert_outage(outages_, std::move(outage));
  }

  // The guest's own pause for that hold has not ended yet. The next report has both pauses.
  bool overlaps_undated_hold(const pb::Outage& pause) const {
    const pb::Outage* unended = unended_pause(measured_);
    return unended != nullptr && std::ranges::any_of(outages_, [&](const pb::Outage& hold) {
             return is_held_by_cluster(hold) && !hold.is_measured() &&
                    hold.cause() == unended->cause() && outages_overlap(hold, pause);
           });
  }

  // A pause means nothing once another guest has taken over, or while the VM is not in service. It
  // is left without an end if nothing remains of it.
  void limit_to_service(pb::Outage& pause) const {
    const auto loss = std::ranges::find_if(outages_, [&pause](const pb::Outage& outage) {
      return is_same_guest(outage.guest(), pause.guest()) && !outage.resumed_in_place();
    });
    const std::int64_t stopped = vm_.out_of_service_ns();
    const bool was_stopped_next =
        pause.start_ns() < stopped &&
        (vm_.in_service_ns() > stopped || vm_.in_service_ns() <= pause.start_ns());
    const bool is_after_stop = pause.start_ns() >= stopped;
    const bool was_only_starting =
        (is_after_stop || pause.end_ns() == 0) && !is_same_guest(pause.guest(), guest_id_of(vm_)) &&
        std::ranges::any_of(outages_, [&pause](const pb::Outage& outage) {
          return !outage.resumed_in_place() && outage.start_ns() <= pause.start_ns() &&
                 pause.start_ns() < outage.end_ns();
        });
    // A node that is out of reach learns of a stop late.
    const bool ends_while_stopped =
        pause.end_ns() > stopped &&
        (vm_.in_service_ns() < stopped || pause.end_ns() <= vm_.in_service_ns());
    if (loss != outages_.end()) {
      if (pause.end_ns() >= loss->end_ns()) pause.set_end_ns(loss->end_ns() - 1);
    } else if ((pause.end_ns() == 0 || ends_while_stopped) &&
               pause.cause() != pb::Outage::LIVE_MIGRATION && was_stopped_next &&
               !was_only_starting) {
      pause.set_end_ns(stopped);
    } else if (is_after_stop && pause.start_ns() < vm_.in_service_ns()) {
      pause.set_start_ns(vm_.in_service_ns());
      if (!is_same_guest(pause.guest(), guest_id_of(vm_))) pause.clear_end_ns();
    } else if (was_only_starting ||
               (is_after_stop && !is_in_service(vm_) && open_outage(vm_) == nullptr)) {
      pause.clear_end_ns();
    }
    if (pause.end_ns() < pause.start_ns()) pause.clear_end_ns();
  }

  // A journal can be older than the outages that the VM keeps, and older than the VM itself.
  bool is_gone(const pb::Outage& pause) const {
    return pause.end_ns() < vm_.created_wall_ns() ||
           (vm_.outages_size() >= kOutagesKept && pause.end_ns() < vm_.outages(0).start_ns());
  }

  void add_open_wait() {
    const pb::Outage* pause = unended_pause(measured_);
    if (pause == nullptr || !pause->is_wait() || !is_in_service(vm_) ||
        !is_same_guest(measured_.guest(), guest_id_of(vm_))) {
      return;
    }
    pb::Outage wait = as_outage(*pause);
    if (!outages_.empty())
      wait.set_start_ns(std::max(wait.start_ns(), outages_.back().end_ns() + 1));
    outages_.push_back(std::move(wait));
  }

  const ClusterState& state_;
  const pb::Vm& vm_;
  const pb::GuestPauses& measured_;
  Outages outages_;
  Outages replaced_;
};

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

bool is_in_service(const pb::Vm& vm) {
  const bool runs = state_of(vm) == VmState::kRunning && vm.want() == pb::GUEST_RUNNING;
  return runs || awaits_stop(vm);
}

std::optional<pb::Outage::Cause> interruption_of(const ClusterState& state, const pb::Vm& vm) {
  if (const auto cause = interruption_in_rows(state, vm)) return cause;
  const pb::Outage* wait = open_wait(vm);
  if (wait == nullptr || !is_in_service(vm)) return std::nullopt;
  return wait->cause();
}

const pb::Outage* open_outage(const pb::Vm& vm) {
  if (vm.outages().empty() || vm.outages().rbegin()->end_ns() != 0) return nullptr;
  return &*vm.outages().rbegin();
}

const pb::Outage* open_wait(const pb::Vm& vm) {
  const pb::Outage* open = open_outage(vm);
  return open != nullptr && open->is_wait() && is_same_guest(open->guest(), guest_id_of(vm))
             ? open
             : nullptr;
}

Duration time_skipped_by(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "time-advanced")) return 0;
  return static_cast<Duration>(event_field(event, "by_ms").number()) * kMillisecond;
}

std::int64_t time_before(const ClusterState& state, std::int64_t end, Duration length) {
  std::int64_t start = end - length;
  if (state.cluster().passed_ns() == 0) return start;
  for (const auto& [number, event] : std::views::reverse(state.events())) {
    if (event->wall_time_ns() <= start) break;
    if (event->wall_time_ns() <= end) start -= time_skipped_by(*event);
  }
  return start;
}

std::int64_t with_all_advances(const ClusterState& state, std::int64_t time) {
  if (time == 0 || state.cluster().passed_ns() == 0) return time;
  auto event = state.events().end();
  while (event != state.events().begin() && std::prev(event)->second->wall_time_ns() > time)
    --event;
  for (; event != state.events().end(); ++event) {
    const Duration skipped = time_skipped_by(*event->second);
    const std::int64_t end = event->second->wall_time_ns();
    if (end - skipped < time && time < end) time += skipped;
  }
  return time;
}

bool is_unconfirmed(const pb::Outage& outage) {
  return outage.is_estimate() || (is_held_by_cluster(outage) && !outage.is_measured());
}

bool is_downtime_of_job(const pb::Outage& outage) {
  return outage.cause() != pb::Outage::PAGE_WAIT || outage.restarted();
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

void assign_jobs(const ClusterState& state, const pb::Vm& vm, Outages& outages) {
  const pb::Outage* previous = nullptr;
  for (pb::Outage& outage : outages) {
    // The outage of a lost guest begins at its last write, which may be a second before its end.
    const Duration slack = outage.restarted() ? kSecond + kOrderDelay : kOrderDelay;
    const pb::Task* task = state.task(outage.job());
    if (previous != nullptr && previous->cause() == outage.cause() && !previous->restarted() &&
        outage.cause() == pb::Outage::GUEST_FAILURE &&
        outage.start_ns() <= previous->end_ns() + kOrderDelay) {
      outage.set_job(previous->job());  // A guest that hangs has migrated.
    } else if (task != nullptr && !outage.is_estimate() &&
               outage.start_ns() + slack < task->created_wall_ns()) {
      outage.clear_job();
    } else if (outage.job() == 0 && outage.restarted() && outage.cause() != pb::Outage::RESTART) {
      outage.set_job(
          migration_between(state, vm, outage.start_ns(), outage.start_ns() + kOrderDelay));
    }
    previous = &outage;
  }
}

void insert_outage(Outages& outages, pb::Outage added) {
  Outages apart;
  for (pb::Outage& known : outages) {
    if (!outages_overlap(known, added) || separate(known, added) || separate(added, known)) {
      apart.push_back(std::move(known));
      continue;
    }
    // The outage that ends last says what became of the guest, and the first one has the cause.
    const pb::Outage& first = known.start_ns() <= added.start_ns() ? known : added;
    pb::Outage both = known.end_ns() >= added.end_ns() ? known : added;
    both.set_start_ns(first.start_ns());
    both.set_cause(first.cause());
    both.set_volume(first.volume());
    both.set_is_wait(first.is_wait());
    both.set_is_measured(known.is_measured() || added.is_measured());
    // An estimated end stays an estimate, so that a later measurement of the guest can replace it.
    const bool has_survived = both.resumed_in_place() || (added.is_measured() && !both.restarted());
    both.set_is_estimate(first.is_estimate() || (both.is_estimate() && has_survived &&
                                                 is_same_guest(both.guest(), first.guest())));
    both.set_spans_other_guest(known.spans_other_guest() || added.spans_other_guest());
    if (both.spans_other_guest()) both.set_is_estimate(true);
    // Only the guest that stopped first may date the start, even if another one has taken over.
    if (!first.resumed_in_place()) {
      *both.mutable_guest() = first.guest();
      both.clear_resumed_in_place();
    }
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
  if (vm == nullptr) return std::nullopt;
  // An open wait is only an earlier report of the same hypervisor, which this one replaces.
  const bool replaces_wait = open_wait(*vm) != nullptr && !measured.pauses().empty() &&
                             is_same_guest(measured.guest(), guest_id_of(*vm)) &&
                             !interruption_in_rows(state, *vm);
  if (open_outage(*vm) != nullptr && !replaces_wait) return std::nullopt;
  Outages outages = Correction(state, *vm, redated(state, measured)).outages();
  const auto kept = std::span(outages).last(std::min<std::size_t>(outages.size(), kOutagesKept));
  const auto is_same = [](const pb::Outage& one, const pb::Outage& other) {
    return has_same_times(one, other) && one.cause() == other.cause() &&
           is_unconfirmed(one) == is_unconfirmed(other);
  };
  if (std::ranges::equal(kept, vm->outages(), is_same)) return std::nullopt;
  return outages;
}

}  // namespace failsim
