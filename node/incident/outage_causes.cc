// Gives each stored outage to an incident. Its times stay as they are stored, so that every view
// shows the same length.
#include <algorithm>
#include <iterator>
#include <ranges>

#include "cluster/event/reasons.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/state/leases.h"
#include "cluster/state/outages.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"
#include "node/incident/inquiry.h"

namespace failsim::incident {
namespace {

// The target node of a migration takes a guest over within this time.
constexpr Duration kHandover = 100 * kMillisecond;

bool enters(const Record& event, std::string_view state) {
  return is(event, "vm-state") && field(event, "to") == state;
}

bool was_unclustered(const Role& vm, std::int64_t time) {
  for (const Record* event : between(vm.events, time + 1, kNever)) {
    if (is(*event, "vm-clustered")) return field(*event, "is_clustered") == "true";
  }
  return vm.row != nullptr && vm.row->is_unclustered();
}

enum class Ending : std::uint8_t { kRunning, kUnknown, kOff };

// A guest that is being started runs before an event says so, if its start succeeds.
Ending ending_of(const Role& vm, const pb::Outage& outage) {
  std::string state;
  std::string next;
  bool starts_at_end = false;
  for (const Record* event : vm.events) {
    if (!is(*event, "vm-state")) continue;
    // The VM was turned off as the outage ended, or its node said at once that its guest was gone.
    const Duration after_end = event->wall_time_ns() - outage.end_ns();
    if (enters(*event, "TurnedOff") && after_end >= 0 && after_end <= kHandover &&
        (after_end == 0 || field(*event, "from") == "Running"))
      return Ending::kOff;
    if (after_end == 0 && enters(*event, "TurningOn")) starts_at_end = true;
    if (after_end <= 0) {
      state = field(*event, "to");
    } else if (next.empty()) {
      next = field(*event, "to");
      if (state.empty()) state = field(*event, "from");
    }
  }
  if (state.empty() || state == "Running") return Ending::kRunning;
  // A start that only begins as the outage ends follows an operator's stop.
  if (starts_at_end || (state != "TurningOn" && state != "Restoring")) return Ending::kOff;
  return next == "Running" && (outage.restarted() || state == "Restoring") ? Ending::kRunning
                                                                           : Ending::kUnknown;
}

// The outage of a post-copy ends when the owner changes. Only the target node's measurement shows
// that the guest has resumed by then.
bool is_resumption_measured(const Job& job, const pb::Outage& outage) {
  constexpr Duration kSlack = 20 * kMillisecond;
  return std::ranges::any_of(job.events, [&outage](const Record* event) {
    const auto blackout =
        static_cast<Duration>(event_field(*event, "downtime_us").number()) * kMicrosecond;
    return is(*event, "migrated") && blackout != 0 && blackout <= length_of(outage, 0) + kSlack;
  });
}

// An outage names the VM's new owner if it joins those of two guests, or if the target node of a
// post-copy was lost before its guest began.
std::string first_host_of(const Role& vm, const pb::Outage& outage, std::string named) {
  for (const Record* event : between(vm.events, outage.start_ns() - kHandover, outage.start_ns())) {
    if (is(*event, "post-copy") && outage.cause() == pb::Outage::HOST_LOST)
      return field(*event, "from");
  }
  for (const Record* event : between(vm.events, outage.start_ns() + 1, outage.end_ns())) {
    if (is(*event, "owner")) return field(*event, "from");
  }
  return named;
}

// Returns true if nobody has asked for the VM to stop, or has done anything to it since it has.
bool is_left_off_unasked(const Role& vm, const pb::Outage& outage) {
  if (vm.row == nullptr || holds_memory(*vm.row) || vm.row->has_operation() ||
      &outage != &vm.outages.back())
    return false;
  for (const Record* event : std::views::reverse(vm.events)) {
    const bool is_later = event->wall_time_ns() >= outage.end_ns();
    if (enters(*event, "Running")) return !is_later;
    const bool is_setting = is(*event, "property") || is(*event, "migration-state");
    if (event->context().is_requested() && (is_later ? !is_setting : is(*event, "vm-state")))
      return false;
  }
  return true;
}

}  // namespace

// A guest that is held, for example because it hangs, begins another outage when it migrates.
bool Inquiry::extend_previous(const Role& vm, const pb::Outage& outage) {
  if (&outage == &vm.outages.front()) return false;
  const pb::Outage& previous = *std::prev(&outage);
  if (previous.cause() != outage.cause() || outage.cause() != pb::Outage::GUEST_FAILURE ||
      previous.guest().boot_id() != outage.guest().boot_id() ||
      previous.guest().node() == outage.guest().node() ||
      outage.start_ns() > previous.end_ns() + kHandover)
    return false;
  Episodes::Episode& episode = outages_[&vm].rbegin()->second;
  std::vector<Interruption>& affected = episode.draft->incident.affected;
  const auto known = std::ranges::find(std::views::reverse(affected), vm.name, &Interruption::name);
  Interruption whole = *known;
  affected.erase(std::prev(known.base()));
  episode.to = outage.end_ns() != 0 ? outage.end_ns() : kNever;
  describe_end(*episode.draft, vm, outage, whole);
  add_interruption(*episode.draft, vm, std::move(whole));
  return true;
}

void Inquiry::describe_end(Draft& draft, const Role& vm, const pb::Outage& outage,
                           Interruption& one) const {
  one.end_ns = outage.end_ns();
  const bool is_known = one.end_ns != 0 && !evidence_.mistakes.has(Mistake::kClaimResumption);
  const Ending ending = is_known ? ending_of(vm, outage) : Ending::kRunning;
  one.is_left_off = ending == Ending::kOff;
  one.restarted = outage.restarted() && one.end_ns != 0 && ending == Ending::kRunning;
  one.to.clear();
  if (one.is_left_off && !draft.is_planned && is_left_off_unasked(vm, outage))
    one.why_still_down = "The cluster does not start it by itself.";
  if (ending != Ending::kRunning) return;
  if (outage.resumed_in_place()) one.to = name_of(outage.guest().node());
  for (const Record* event : between(vm.events, one.start_ns, one.end_ns)) {
    if (is(*event, "owner") || enters(*event, "Running")) one.to = name_of(event->node());
  }
  if (const auto job = jobs_.find(outage.job()); job != jobs_.end() && one.end_ns != 0) {
    const std::string target = name_of(job->second.link.second);
    if (one.to.empty() && !one.restarted && job->second.failure == nullptr) one.to = target;
    if (one.to == target && one.from != target && !one.restarted &&
        !is_resumption_measured(job->second, outage))
      one.to.clear();
  }
  // The cluster may let a guest continue that is lost unnoticed, so only its node can confirm that.
  const bool stops_again =
      &outage != &vm.outages.back() && std::next(&outage)->start_ns() <= outage.end_ns() + 1;
  if (outage.resumed_in_place() && (!outage.is_measured() || stops_again)) one.to.clear();
  for (const Record* event : between(vm.events, one.end_ns, one.end_ns)) {
    if (is(*event, "post-copy")) one.to.clear();
  }
  if (!one.to.empty() && evidence_.mistakes.has(Mistake::kNameFormerHost)) one.to = one.from;
}

void Inquiry::follow_outage(const Role& vm, const pb::Outage& outage) {
  if (extend_previous(vm, outage)) return;
  Draft& origin = cause_of(vm, outage);
  Draft* const failure = origin.is_planned ? failure_during(vm, outage) : nullptr;
  Draft& draft = failure != nullptr ? *failure : origin;
  const std::int64_t start = std::min(outage.start_ns(), end_of(outage));
  outages_[&vm][start] = {start, outage.end_ns() != 0 ? outage.end_ns() : kNever, &draft};
  Interruption interruption{.name = vm.name,
                            .cause = outage.cause(),
                            .start_ns = start,
                            .is_estimate = outage.is_estimate(),
                            .from = first_host_of(vm, outage, name_of(outage.guest().node())),
                            .job = outage.job()};
  describe_end(draft, vm, outage, interruption);
  if (outage.cause() == pb::Outage::LEASE_EXPIRED) {
    remark(draft, start,
           {"@ stopped running, because the lease of # expired.", vm.object(),
            lease_settings(start), interruption.from});
  } else if (outage.is_wait()) {
    remark(draft, start,
           {outage.cause() == pb::Outage::PAGE_WAIT ? "@ began to wait for pages on #."
                                                    : "@ began to wait for disk writes on #.",
            vm.object(),
            {},
            interruption.from});
  } else if (outage.cause() == pb::Outage::STORAGE && outage.volume().empty()) {
    remark(draft, start,
           {"@ [was|were] paused, because # lost access to shared storage.",
            vm.object(),
            {},
            interruption.from});
  } else if (outage.cause() == pb::Outage::STORAGE) {
    remark(origin, start, {"@ [was|were] paused to wait for #.", vm.object(), {}, outage.volume()});
  }
  // A lasting fault may also have caused the outages that are gone. One upper bound stands for
  // them.
  const Suspect* suspect = draft.suspect;
  if (&outage == &vm.outages.front() && vm.has_lost_outages() && suspect != nullptr &&
      (suspect->repeats() || suspect->harm == Harm::kSlows) &&
      history_.event_time(suspect->start) < start) {
    Interruption earlier = interruption;
    earlier.start_ns = history_.event_time(suspect->start);
    earlier.end_ns = start;
    earlier.is_estimate = true;
    earlier.job = 0;
    earlier.why_still_down.clear();
    add_interruption(draft, vm, std::move(earlier));
  }
  const std::int64_t stops =
      blame_.after(end_of_lease(draft.incident.start_ns), time_beyond_lease(vm, start));
  if (now_ < stops && may_still_run(vm, outage)) interruption.why_still_down = kMayStillRun;
  add_interruption(draft, vm, std::move(interruption));
}

Draft* Inquiry::failure_during(const Role& vm, const pb::Outage& outage) {
  const bool stays = outage.cause() == pb::Outage::STORAGE || outage.cause() == pb::Outage::RESTART;
  if (!stays && outage.cause() != pb::Outage::OFFLINE_MOVE) return nullptr;
  const std::int64_t start = outage.start_ns();
  const std::int64_t end = end_of(outage);
  const Episodes::Episode* absence =
      stays ? absences_.first_within(object_of(outage.guest().node()), start, end) : nullptr;
  for (const Record* event : between(vm.events, start, end)) {
    if (is(*event, "owner") && reason_code(*event) == Why::OWNER_GONE)
      absence = absence_behind(*event);
  }
  if (absence != nullptr && !absence->draft->is_planned) return absence->draft;
  for (const Suspect* suspect : blame_.active(start, end)) {
    const std::int64_t struck = history_.event_time(suspect->start);
    if (suspect->is_graceful || struck < start || struck >= end) continue;
    if (const Verdict quorum = blame_.for_lost_quorum(struck); !quorum.is_empty())
      return &draft_for(quorum, "", struck);
  }
  return nullptr;
}

bool Inquiry::may_still_run(const Role& vm, const pb::Outage& outage) const {
  if (outage.end_ns() != 0 || !outage.is_estimate() || outage.cause() != pb::Outage::HOST_LOST)
    return false;
  const pb::Node* node = state_.node(outage.guest().node());
  return node != nullptr && node->isolated() && vm.row != nullptr &&
         vm.row->owner() == node->id() && evidence_.condition != Condition::kStopped &&

         std::ranges::count(evidence_.dead_nodes, node->id()) == 0 &&
         blame_.for_exit(node->id(), outage.start_ns(), now_).is_empty();
}

Draft* Inquiry::outage_at(const Role* vm, std::int64_t time) {
  const auto& outages = outages_[vm];
  const auto later = outages.upper_bound(time);
  return later != outages.begin() && time <= std::prev(later)->second.to
             ? std::prev(later)->second.draft
             : nullptr;
}

Draft& Inquiry::cause_of(const Role& vm, const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  switch (outage.cause()) {
    case pb::Outage::HOST_LOST:
      return cause_of_lost_host(vm, outage);
    case pb::Outage::HOST_FROZEN:
      return cause_of_freeze(outage);
    case pb::Outage::PAGE_WAIT:
      return cause_of_page_wait(vm, outage);
    case pb::Outage::STORAGE:
      return cause_of_storage_pause(outage);
    case pb::Outage::LEASE_EXPIRED:
      return cause_of_lost_lease(node, start);
    case pb::Outage::LIVE_MIGRATION:
      return cause_of_blackout(vm, outage);
    case pb::Outage::GUEST_FAILURE:
      return cause_of_guest_failure(vm, outage);
    default:
      return cause_of_stop(vm, outage);
  }
}

Draft& Inquiry::cause_of_storage_pause(const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  if (!outage.is_wait() && !outage.volume().empty()) {
    Draft* draft = volumes_.at(outage.volume(), start);
    return draft != nullptr ? *draft
                            : draft_for(Verdict(), outage.volume() + " became unusable.", start);
  }
  // A node pauses its guests if it is isolated, or if storage does not answer it.
  const std::int64_t until = outage.is_wait() ? end_of(outage) : start;
  const bool is_cut_off =
      absences_.at(object_of(node), start) != nullptr || !blame_.for_lost_quorum(start).is_empty();
  if (outage.is_wait() || !is_cut_off) {
    if (const auto* silence = silences_.first_within(object_of(node), start, until))
      return *silence->draft;
    if (outage.is_wait() ||
        !blame_.for_harm(Harm::kStallsVolume, node, nullptr, start, until).is_empty())
      return cause_of_silence(node, start, until);
  }
  return cause_of_lost_lease(node, start, "Nodes lost access to shared storage.");
}

std::int64_t Inquiry::end_of_lease(std::int64_t time) const {
  const Duration length = history_.role_lease_length(time);
  // The last renewal may be one heartbeat old, and a node shortens its lease to allow for clock
  // drift.
  const Duration margin =
      history_.cluster_value("SameSubnetDelay", time) * kMillisecond + length / 1000;
  return history_.event_time(history_.plain_time(time) + length - margin);
}

Duration Inquiry::time_beyond_lease(const Role& vm, std::int64_t time) const {
  if (!vm.is_vm || vm.row == nullptr || pauses_when_isolated(state_, *vm.row)) return 0;
  return history_.lease_length(time) - history_.role_lease_length(time);
}

Draft& Inquiry::cause_of_freeze(const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  Verdict verdict = blame_.for_freeze(node, start, end_of(outage));
  // A guest that its node ended after the freeze is dated by its last write, which is earlier.
  if (verdict.is_empty() && !outage.resumed_in_place()) {
    verdict = blame_.for_harm(Harm::kFreezes, node, nullptr, start,
                              blame_.after(start, history_.role_lease_length(start)));
  }
  return draft_for(verdict, name_of(node) + " did not run its guests for a while.", start);
}

// A node that is cut off still runs its guests, so an earlier fault may not have stopped them. The
// outage begins at the guest's last write, which may be a second before its end.
const Suspect* Inquiry::killer_of(const Role& vm, const pb::Outage& outage) const {
  constexpr Duration kLongestWriteInterval = 1100 * kMillisecond;
  const std::int64_t start = history_.plain_time(outage.start_ns());
  const bool is_unclustered = was_unclustered(vm, outage.start_ns());
  const NodeId node =
      state_.names().find_node(first_host_of(vm, outage, name_of(outage.guest().node())));
  const Suspects suspects =
      blame_.active(outage.start_ns(), blame_.after(outage.start_ns(), kLongestWriteInterval));
  const auto killer = std::ranges::find_if(suspects, [&](const Suspect* one) {
    return one->harm == Harm::kEndsProcess && one->stops_guests() &&
           one->affects(node, start + 1) && !(one->spares_computer && is_unclustered);
  });
  if (outage.resumed_in_place() || killer == suspects.end()) return nullptr;
  // A freeze that the guest has outlived was that of an earlier process.
  const bool was_frozen = std::ranges::any_of(suspects, [&](const Suspect* one) {
    return one->harm == Harm::kFreezes && one->stops_guests() && start <= one->start + kHandover &&
           one->start + kHandover <= (*killer)->start && one->affects(node, (*killer)->start);
  });
  return was_frozen ? nullptr : *killer;
}

Draft& Inquiry::cause_of_lost_host(const Role& vm, const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  if (evidence_.mistakes.has(Mistake::kOverlookLostHost))
    return draft_for(Verdict(), name_of(node) + " became unreachable.", start);
  if (const Suspect* killer = killer_of(vm, outage)) return draft_of(*killer);
  const Episodes::Episode* absence =
      absences_.first_within(object_of(node), start - 1, end_of(outage));
  // The guest ran until it was migrated, which was just after its node had returned.
  if (absence == nullptr && !outage.restarted()) {
    for (const Record* event : between(vm.events, start, end_of(outage))) {
      if (!is(*event, "migrated")) continue;
      pb::Outage blackout = outage;
      blackout.set_job(event_field(*event, "job_id").number());
      return cause_of_blackout(vm, blackout);
    }
  }
  Draft& draft = absence != nullptr ? *absence->draft
                                    : draft_for(blame_.for_silence(node, start, end_of(outage)),
                                                name_of(node) + " became unreachable.", start);
  const Suspect* suspect = draft.suspect;
  const bool is_unclustered = was_unclustered(vm, outage.start_ns());
  if (suspect == nullptr || (suspect->spares_computer && is_unclustered)) return draft;
  const std::int64_t struck = history_.event_time(suspect->start);
  // The guest may have stopped earlier, and its node's measurement of that died with the node.
  if (const Verdict quorum = blame_.for_lost_quorum(struck - 1);
      !quorum.causes.empty() && !is_unclustered) {
    const std::int64_t lost = history_.event_time(quorum.causes.back()->start);
    const std::int64_t stopped = blame_.after(end_of_lease(lost), time_beyond_lease(vm, lost));
    if (stopped < struck) return draft_for(quorum, "", stopped);
  }
  for (const Suspect* other : blame_.active(struck, struck)) {
    if (other->start >= suspect->start || !other->affects(node, suspect->start)) continue;
    if (other->harm == Harm::kDisconnects) return draft;
    if (other->harm == Harm::kFreezes && other->stops_guests()) return draft_of(*other);
  }
  return draft;
}

Draft& Inquiry::cause_of_page_wait(const Role& vm, const pb::Outage& outage) {
  const std::int64_t start = outage.start_ns();
  const auto found = jobs_.find(outage.job());
  if (found == jobs_.end()) return cause_of_blackout(vm, outage);
  const Job& job = found->second;
  if (job.failure != nullptr) return *job.failure;
  const Verdict verdict = blame_.for_transfer(job.link, vm, true, start, end_of(outage));
  if (!verdict.is_empty()) return draft_for(verdict, "The pages of a post-copy were late.", start);
  job.origin->has_failure = true;
  return *job.origin;
}

Draft& Inquiry::cause_of_blackout(const Role& vm, const pb::Outage& outage) {
  const std::int64_t start = outage.start_ns();
  TaskId id = outage.job();
  // A source node may pause the guest before it learns that the job has ended.
  for (const Record* event : between(vm.events, 0, id == 0 ? start : 0)) {
    if (is(*event, "migration-state")) id = event_field(*event, "job_id").number();
  }
  const auto found = jobs_.find(id);
  if (found == jobs_.end())
    return planned(Cause::Kind::kUnknown, "VMs were migrated. The events that say why are gone.",
                   start);
  const Job& job = found->second;
  if (job.failure != nullptr) return *job.failure;
  // A blackout within the job's limit is the normal cost of the move, whatever else went on.
  const pb::Task* task = state_.task(outage.job());
  const Duration length = history_.plain_time(end_of(outage)) - history_.plain_time(start);
  const bool is_normal =
      task == nullptr || length <= settings_of(task->job().parameters()).expected_pause();
  if (is_normal && !outage.restarted()) return *job.origin;
  for (const NodeId node : {job.link.second, job.link.first}) {
    if (const auto* absence = absences_.first_within(object_of(node), start, end_of(outage)))
      return *absence->draft;
  }
  const bool was_forced = task != nullptr && task->job().statistics().forced_switch();
  Verdict verdict = blame_.for_transfer(job.link, vm, true, start, end_of(outage));
  if (verdict.is_empty() && !was_forced)
    verdict = blame_.for_lost_lease(job.link.second, start + (end_of(outage) - start) / 2);
  return verdict.is_empty()
             ? *job.origin
             : draft_for(verdict, "The blackout of a live migration exceeded its limit.", start);
}

Draft& Inquiry::cause_of_guest_failure(const Role& vm, const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  const Duration detection = history_.detection_time(start);
  const auto during = between(vm.events, start, end_of(outage));
  const auto report_of = [&during](Why::Code code) -> const Record* {
    const auto found = std::ranges::find_if(
        during, [code](const Record* event) { return reason_code(*event) == code; });
    return found == during.end() ? nullptr : *found;
  };
  if (const Verdict crash = blame_.for_harm(Harm::kCrashesGuest, kNoNode, &vm, start, start);
      !crash.causes.empty())
    return draft_of(*crash.causes.front());
  if (!during.empty() && during.front()->wall_time_ns() == start &&
      during.front()->context().is_requested()) {
    const Record& event = *during.front();
    return is(event, "guest") ? requested_as(event, sentence(event))
                              : requested(event, " made " + vm.name + " fail.");
  }
  if (report_of(Why::APPLICATION_FAILED) != nullptr) {
    const auto earlier = between(vm.events, 0, start);
    const auto failed = std::find_if(earlier.rbegin(), earlier.rend(), [](const Record* event) {
      return field(*event, "does") == "fail-application";
    });
    if (failed != earlier.rend()) {
      Draft* const program = program_failure_before(vm, (*failed)->wall_time_ns());
      return program != nullptr ? *program : requested_as(**failed, sentence(**failed));
    }
  }
  if (const Record* report = report_of(Why::GUEST_LOST_QUORUM);
      outage.is_estimate() && report != nullptr) {
    // The cluster learns of this only when quorum returns, and the node measures it even later.
    return cause_of_lost_lease(
        node,
        blame_.before(report->wall_time_ns(), history_.lease_length(start) / 2 + detection / 2));
  }
  // An estimate may begin as late as the end of the restart delay.
  const auto delay =
      static_cast<Duration>(
          history_.value({ObjectKind::kResource, vm_resource(vm.name)}, "RestartDelay", start)
              .value_or(0)) *
      kMillisecond;
  std::int64_t from =
      outage.is_estimate() ? blame_.before(start, delay + 2 * detection + kSecond) : start;
  // The guest may have crashed before its start was reported, or during the previous outage.
  if (start == outage.not_before_ns()) from = std::min(from, blame_.before(start, detection));
  if (&outage != &vm.outages.front() && std::prev(&outage)->end_ns() + 1 >= start &&
      !std::prev(&outage)->restarted())
    from = std::min(from, std::prev(&outage)->start_ns());
  const Verdict crash = blame_.for_harm(Harm::kCrashesGuest, kNoNode, &vm, from,
                                        std::min(blame_.after(start, kSecond), end_of(outage)));
  if (!crash.causes.empty()) return draft_of(*crash.causes.front());
  if (const auto job = jobs_.find(outage.job());
      job != jobs_.end() && job->second.failure != nullptr)
    return *job->second.failure;
  if (Draft* draft = failed_resources_.at(vm.object(), start)) return *draft;
  return draft_for(Verdict(), "The guest of " + vm.name + " failed.", start);
}

// The cluster itself stopped the guest, so the events of that moment say why.
Draft& Inquiry::cause_of_stop(const Role& vm, const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
  for (const Record* event : between(vm.events, start, start)) {
    if (is(*event, "vm-moves")) return origin_of_move(vm, *event);
    if (is(*event, "vm-preempted")) {
      if (Draft* draft = outage_at(history_.role_named(field(*event, "by"), start), start))
        return *draft;
      return draft_for({Cause::Kind::kCluster,
                        field(*event, "by") + " needed the memory of VMs with a lower priority."},
                       start);
    }
    if (is(*event, "group-cannot-leave")) {
      if (Draft* draft = drains_.at(object_of(node), start)) return *draft;
    }
    if (!event->context().is_requested()) continue;
    if (outage.cause() == pb::Outage::OFFLINE_MOVE) return origin_of_move(vm, *event);
    if (blame_.for_exit(node, start, start).causes.empty())
      return planned(*event, " restarted " + vm.name + ".");
  }
  // A measurement may have moved the start away from those events. A VM that a drain takes offline
  // has no event that names the drain.
  const Verdict exit = blame_.for_exit(node, start, start);
  const auto* drain =
      exit.causes.empty() ? drains_.first_within(object_of(node), start, end_of(outage)) : nullptr;
  return drain != nullptr ? *drain->draft : draft_for(exit, "VMs were stopped.", start);
}

}  // namespace failsim::incident
