// Gives each stored outage to an incident. Its times stay as they are stored, so that every view
// shows the same length.
#include <algorithm>
#include <iterator>

#include "cluster/event/reasons.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/state/leases.h"
#include "cluster/state/outages.h"
#include "cluster/state/resource_view.h"
#include "node/incident/inquiry.h"

namespace failsim::incident {

void Inquiry::follow_outage(const Role& vm, const pb::Outage& outage) {
  Draft& origin = cause_of(vm, outage);
  Draft* const failure = origin.is_planned ? failure_during(vm, outage) : nullptr;
  Draft& draft = failure != nullptr ? *failure : origin;
  const std::int64_t start = std::min(outage.start_ns(), end_of(outage));
  outages_[&vm][start] = {start, outage.end_ns() != 0 ? outage.end_ns() : kNever, &draft};
  Interruption interruption{vm.name,
                            true,
                            outage.cause(),
                            start,
                            outage.end_ns(),
                            outage.restarted(),
                            outage.is_estimate()};
  interruption.job = outage.job();
  interruption.from = name_of(outage.guest().node());
  if (outage.resumed_in_place()) interruption.to = interruption.from;
  for (const Record* event : between(vm.events, start, outage.end_ns())) {
    if (is(*event, "owner") || (is(*event, "vm-state") && field(*event, "to") == "Running"))
      interruption.to = name_of(event->node());
  }
  if (const auto job = jobs_.find(outage.job()); job != jobs_.end() && interruption.to.empty() &&
                                                 outage.end_ns() != 0 &&
                                                 job->second.failure == nullptr) {
    interruption.to = name_of(job->second.link.second);
  }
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
      if (outage.is_wait()) {
        const auto* silence = silences_.first_within(object_of(node), start, end_of(outage));
        return silence != nullptr ? *silence->draft : cause_of_silence(node, start, end_of(outage));
      }
      if (outage.volume().empty()) return cause_of_lost_lease(node, start);
      if (Draft* draft = volumes_.at(outage.volume(), start)) return *draft;
      return draft_for(Verdict(), outage.volume() + " became unusable.", start);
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

Draft& Inquiry::cause_of_lost_host(const Role& vm, const pb::Outage& outage) {
  const NodeId node = outage.guest().node();
  const std::int64_t start = outage.start_ns();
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
  const bool is_unclustered = vm.row != nullptr && vm.row->is_unclustered();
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
      task == nullptr || length <= settings_of(task->job().parameters()).downtime_limit;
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
  if (!during.empty() && during.front()->wall_time_ns() == start &&
      during.front()->context().is_requested() &&
      blame_.for_harm(Harm::kCrashesGuest, kNoNode, &vm, start, start).is_empty()) {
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
  const std::int64_t from =
      outage.is_estimate() ? blame_.before(start, delay + 2 * detection + kSecond) : start;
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
  return draft_for(blame_.for_exit(node, start, start), "VMs were stopped.", start);
}

}  // namespace failsim::incident
